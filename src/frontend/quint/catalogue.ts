import { noSpan } from "../../base/span.ts";
import { type Catalogue, type Diagnostic, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Diagnostics about Quint specs. */
export const quintCatalogue = {
  E290: { text: (p: { output: string }) => `Quint rejects the spec:\n${p.output}` },
  E291: {
    text: (p: { name: string }) => `cannot tell through which import '${p.name}' is visible`,
    hint: "import its module directly, and give no import the name of another module",
  },
  E292: {
    text: (p: { module: string; kind: string; name: string }) =>
      `the module ${p.module} has no ${p.kind} '${p.name}' without parameters`,
    hint: "--main selects the module, and --init and --next its actions",
  },
  E293: {
    text: (p: { name: string; modules: readonly string[] }) =>
      `the Quint spec has no module '${p.name}'; its modules are ${p.modules.join(", ")}`,
    hint: "--main selects the module",
  },
  W289: {
    kind: "advice",
    text: (p: { name: string }) =>
      `'${p.name}' comes from an instance that is exported, or whose enclosing module is instantiated twice, and its value may then differ from that of \`quint run\``,
    hint: "`quint run` loses or shares the constants and variables of such an instance; declare it in the module that uses it",
  },
  W290: {
    kind: "advice",
    text: (p: { name: string; constant: string }) =>
      `the assumption '${p.name}' is not checked: the constant '${p.constant}' has no value`,
    hint: "a run without errors is `unknown` until the constant has a value, by an instance or with --const",
  },
  W291: {
    kind: "advice",
    text: (p: { path: string }) =>
      `'${p.path}' is checked as given: \`quint compile\` may have merged declarations of the same name, and dropped assumptions`,
    hint: "check the .qnt file instead",
  },
  W293: {
    kind: "advice",
    text: () => "this fold may depend on the order of the set, and its result may then differ from that of `quint run`",
    hint: "a run without errors is `unknown` unless Talus can show that for every order; foldl over a list has one order",
  },
  W294: {
    kind: "advice",
    text: (p: { name: string }) =>
      `the operator passed to '${p.name}' calls a definition that is still running, or another instance of its module, and the result may then differ from that of \`quint run\``,
    hint: "Talus follows the language; `quint run` continues the outer call with the arguments or constants of the inner one",
  },
  W295: {
    kind: "advice",
    text: (p: { name: string }) =>
      `several actions passed to '${p.name}' assign the same variable, and the result may then differ from that of \`quint run\``,
    hint: "Talus takes only the actions that the call selects; `quint run` runs all arguments first, and keeps the last assignment",
  },
  W296: {
    kind: "advice",
    text: () => "this nondet is used as a condition, and its value may then differ from that of `quint run`",
    hint: "Talus reads it as `exists`, like `quint verify`; `quint run` may try only one element",
  },
  W297: {
    kind: "advice",
    text: () =>
      "the second action of this 'then' may be disabled, and the result may then differ from that of `quint run`",
    hint: "Talus disables the whole step; `quint run` tries the next alternative in the state after the first action",
  },
  W298: {
    kind: "advice",
    text: () =>
      "this argument may have an undefined value where the action does not use it, which is an error in `quint run`",
    hint: "Talus runs an action only where the callee uses it; pass a lambda, as in `_ => act`, to get that in `quint run` too",
  },
  W299: {
    kind: "advice",
    text: (p: { name: string }) => `the initial action reads '${p.name}', which is an error in \`quint run\``,
    hint: "Talus reads its initial value, like `quint verify`; for `quint run`, name that value with `val` or `nondet`",
  },
  E690: {
    text: (p: { construct: string }) => `the Quint spec uses ${p.construct}, which Talus does not translate`,
  },
  E790: {
    text: (p: { reason: string }) => `cannot run Quint's compiler: ${p.reason}`,
    hint: "install it with `npm install -g @informalsystems/quint`, or give the output of `quint compile` as the spec",
  },
  E791: {
    text: (p: { path: string; problem: string }) => `cannot read the Quint spec '${p.path}': ${p.problem}`,
  },
  E792: {
    text: (p: { name: string }) => `the compiled Quint spec has no definition '${p.name}' without parameters`,
    hint: "give the name or expression to `quint compile`, or give the .qnt file as the spec",
  },
  E793: { text: (p: { feature: string }) => `${p.feature} cannot be used with a Quint spec` },
  E794: {
    text: (p: { path: string }) => `'${p.path}' exists, and is not an unedited translation of a Quint spec`,
    hint: "--force replaces it, and keeps a backup",
  },
} as const satisfies Catalogue;

export const quintDiagnostic = diagnosticsOf(quintCatalogue);

/** Ends a translation; `translateSpec` returns the diagnostic. */
export class Rejection extends Error {
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
  }
}

/** Returns the rejection of a spec that cannot be read (E791). */
export const unreadable = (path: string, problem: string): Rejection =>
  new Rejection(quintDiagnostic("E791", { path, problem }, noSpan));
