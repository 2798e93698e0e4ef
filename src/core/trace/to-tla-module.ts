import { visible } from "../diagnostic/index.ts";
import { atomsIn, printValue } from "../value/index.ts";
import type { Value } from "../value/value.ts";
import { isIdentifier } from "./identifier.ts";
import { layoutValue } from "./layout.ts";
import { actionText } from "./print-trace.ts";
import type { Trace } from "./trace.ts";
import { freshNames } from "./fresh-names.ts";

export interface TlaModuleOptions {
  /** The module to extend: the root of the checked spec. */
  readonly specName: string;
  /** The name of the new module; its file must be called after it. */
  readonly moduleName: string;
  /** Init and Next in the scope of the spec, each on one line; null where they cannot be written there. */
  readonly init: string | null;
  readonly next: string | null;
  /** Names that the spec defines or declares; other model values become constants of the new module. */
  readonly declared: ReadonlySet<string>;
  /** Standard modules that cannot be extended, because the spec uses one of their names for something else. */
  readonly shadowed?: readonly string[];
  /** Lines of more definitions, which `init`, `next` and the configuration may name. */
  readonly definitions?: readonly string[];
  /** What the last state violates, for the head comment. */
  readonly finding: string;
}

/** A module that states the trace as a sequence of records, `TraceStates`, and says with `TraceInit` and `TraceNext`
 *  that a behaviour is this one, so that TLC confirms it: INIT TraceInit, NEXT TraceNext, VIEW TraceView with the
 *  constants and invariants of the spec, one worker. `TraceNext` evaluates Next before it compares, so that no values
 *  of different kinds meet. Model values that the spec does not declare are declared as constants here and have to be
 *  set to themselves. */
export function toTlaModule(trace: Trace, options: TlaModuleOptions): string {
  const constants = undeclaredModelValues(trace, options.declared);
  const states = stateSequence(trace);
  const { own, imports, length, level } = moduleScope(trace, options, states);
  const title = ` MODULE ${options.moduleName} `;
  return [
    `${"-".repeat(20)}${title}${"-".repeat(20)}`,
    `(* ${commentText(options.finding)}`,
    `   TLC replays the ${trace.states.length} ${trace.states.length === 1 ? "state" : "states"} of ${options.specName} below with`,
    `     INIT ${own("TraceInit")}   NEXT ${own("TraceNext")}   VIEW ${own("TraceView")}   CHECK_DEADLOCK FALSE`,
    `   in place of the INIT, NEXT or SPECIFICATION of the model, and one worker. *)`,
    ...imports,
    "",
    ...definitionLines(options.definitions),
    ...(constants.length === 0 ? [] : [`CONSTANTS ${constants.join(", ")} \\* model values: set each to itself`, ""]),
    `${own("TraceStates")} ==`,
    ...states,
    "",
    "(* The values of step i; unprimed, then primed. *)",
    `${own("TraceAt")}(${own("i")}) ==`,
    ...trace.variables.map((name) => `  /\\ ${name} = ${own("TraceStates")}[${own("i")}].${name}`),
    `${own("TraceAtNext")}(${own("i")}) ==`,
    ...trace.variables.map((name) => `  /\\ ${name}' = ${own("TraceStates")}[${own("i")}].${name}`),
    "",
    `${own("TraceInit")} ==`,
    ...(options.init === null ? [] : [`  /\\ ${options.init}`]),
    `  /\\ ${own("TraceAt")}(1)`,
    `${own("TraceNext")} ==`,
    `  /\\ ${level} < ${length}`,
    ...(options.next === null ? [] : [`  /\\ ${options.next}`]),
    `  /\\ ${own("TraceAtNext")}(${level} + 1)`,
    "",
    `${own("TraceView")} == <<${[...trace.variables, level].join(", ")}>>`,
    "=".repeat(40 + title.length),
    "",
  ].join("\n");
}

/** The names and imports of a trace module, chosen so that none clashes with the spec. */
interface ModuleScope {
  readonly own: (usual: string) => string;
  readonly imports: readonly string[];
  /** Expressions for the number of states and for TLCGet("level"). */
  readonly length: string;
  readonly level: string;
}

/** Returns the scope of the module with these lines of `stateSequence`. */
export function moduleScope(trace: Trace, options: TlaModuleOptions, states: readonly string[]): ModuleScope {
  const { specName, declared, shadowed = [] } = options;
  const own = freshNames(trace, [...declared, ...undeclaredModelValues(trace, declared)]);
  const numbers = shadowed.includes("Integers") ? "Naturals" : "Integers";
  const wanted = ["TLC", numbers, "Sequences", ...(readsEnvironment(states) ? ["IOUtils"] : [])];
  const imports = [`EXTENDS ${[specName, ...wanted.filter((name) => !shadowed.includes(name))].join(", ")}`];
  const length = shadowed.includes("Sequences") ? `${trace.states.length}` : `Len(${own("TraceStates")})`;
  if (!shadowed.includes("TLC")) return { own, imports, length, level: 'TLCGet("level")' };
  const [tlc, a, b] = ["TraceTLC", "a", "b"].map(own);
  imports.push(`${tlc} == INSTANCE TLC`);
  for (const infix of [":>", "@@"])
    if (!declared.has(infix)) imports.push(`${a} ${infix} ${b} == ${tlc}!${infix}(${a}, ${b})`);
  return { own, imports, length, level: `${tlc}!TLCGet("level")` };
}

/** Definitions with an empty line below, if there are any. */
export function definitionLines(definitions: readonly string[] = []): readonly string[] {
  return definitions.length === 0 ? [] : [...definitions, ""];
}

/** Whether a state names what comes from the environment, see `withhold`. */
function readsEnvironment(states: readonly string[]): boolean {
  return states.some((line) => /\bIOEnv\b/.test(line));
}

/** The elements of `TraceStates`, one record a state. */
export function stateSequence(trace: Trace): readonly string[] {
  return trace.states.flatMap((state, i) => {
    const first = trace.hypothesis === undefined ? "initial state" : "assumed state";
    const label = state.action === null ? first : actionText(state.action);
    const fields = trace.variables.flatMap((name, v) => {
      const head = `${v === 0 ? "[ " : "  "}${name} |-> `;
      const end = v + 1 < trace.variables.length ? "," : ` ]${i + 1 < trace.states.length ? "," : " >>"}`;
      const value = layoutValue(state.values[v], 96 - head.length);
      return value.map(
        (line, j) => `     ${j === 0 ? head : " ".repeat(head.length)}${line}${j === value.length - 1 ? end : ""}`,
      );
    });
    return [`  ${i === 0 ? "<<" : "  "} \\* ${i + 1}: ${commentText(oneLine(label))}`, ...fields];
  });
}

/** Text of a spec as part of a comment: on one line, and without what begins or ends one. */
export function commentText(text: string): string {
  return visible(
    text
      .replaceAll(/\s*\n\s*/g, " ")
      .replaceAll("(*", "( *")
      .replaceAll("*)", "* )"),
  );
}

/** Comments to the end of the line must not be longer than it. */
function oneLine(text: string): string {
  return text.length <= 80 ? text : `${text.slice(0, 77)}...`;
}

/** The model values of the trace that the spec does not declare, sorted. */
export function undeclaredModelValues(trace: Trace, declared: ReadonlySet<string>): readonly string[] {
  const models = (value: Value): readonly Value[] => atomsIn(value).filter((atom) => typeof atom === "object");
  const found = new Set(trace.states.flatMap(({ values }) => values.flatMap(models)).map((model) => printValue(model)));
  return [...found].filter((name) => isIdentifier(name) && !declared.has(name)).sort();
}
