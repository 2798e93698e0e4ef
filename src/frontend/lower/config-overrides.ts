import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { type Config, stringOrderEntry } from "../config/config.ts";
import type { Name } from "../syntax/tree.ts";
import type { Value } from "../../core/value/value.ts";
import { makeSet } from "../../core/value/construct.ts";
import type { Scopes } from "./build-scope.ts";
import { lowerDiagnostic, withHint, withNearest } from "./catalogue.ts";
import { exported, isClosed, type ModuleScope } from "./module-scope.ts";
import { nearest } from "../../base/nearest.ts";
import { canonicalName } from "./operator-names.ts";
import { ConstantOverrides, type Override } from "./overrides.ts";
import { innermost, type InstanceSite, type ModuleSymbol, signatureOf } from "./symbol.ts";
import { atomsIn } from "../../core/value/apply.ts";

type Assignments = Pick<Config, "constants" | "replacements">;
type Case = Extract<Override, { kind: "value" }>["cases"][number];

/** Values that TLC accepts after `<-`, for an operator with any number of arguments. */
const namedValues: ReadonlyMap<string, Value> = new Map<string, Value>([
  ["TRUE", true],
  ["FALSE", false],
  ["BOOLEAN", makeSet([false, true])],
]);

/** TLC always loads these modules, so their operators may follow `<-` without EXTENDS. */
const preloaded: readonly string[] = ["Integers", "Sequences", "FiniteSets", "TLC"];

/** What the config puts in place of constants and definitions. A name without a module is looked up in the root module,
 *  `[M]` in M; a path `A!B!c` follows instances. Reports E391 to E397; like TLC, a value for a
 *  name that does not exist is only worth a warning (W391). */
export function configOverrides(
  scopes: Scopes,
  root: ModuleScope,
  config: Assignments,
): { readonly overrides: ConstantOverrides; readonly diagnostics: readonly Diagnostic[] } {
  const overrides = new ConstantOverrides();
  const diagnostics: Diagnostic[] = [];
  const replaced = new Set(config.replacements.filter(({ module }) => module === null).map(({ name }) => name.text));
  for (const group of grouped(config.constants)) {
    const [first] = group;
    if (first === undefined) continue;
    const { name, module, span } = first;
    const cases = group.map((assignment): Case => ({ arguments: assignment.arguments, value: assignment.value }));
    // `r1 = r1` only makes a model value
    const isModelValue = cases.every(
      ({ arguments: args, value }) =>
        args === null && typeof value === "object" && value.kind === "model" && value.name === name.text,
    );
    const mayBeUndeclared = isModelValue || name.text === stringOrderEntry;
    for (const symbol of symbolsOf(scopes, root, name, module, "W391", mayBeUndeclared ? null : diagnostics)) {
      const takes = signatureOf(symbol)?.length ?? 0;
      if (symbol.kind === "variable") diagnostics.push(lowerDiagnostic("E396", { name: name.text }, name.span));
      else if (cases.some((entry) => entry.arguments !== null && entry.arguments.length !== takes))
        diagnostics.push(lowerDiagnostic("E395", { name: name.text }, name.span));
      else
        overrides.set(symbol, {
          kind: "value",
          cases,
          everywhere: module !== null,
          path: follow(root, name).path,
          span,
        });
    }
  }
  for (const { name, module, target, span } of config.replacements) {
    const value = namedValues.get(target.text);
    const goal = value === undefined ? replacementFor(scopes, root, target) : null;
    if (value === undefined && goal === null) {
      const [near] = nearest(target.text, root.entries.keys());
      diagnostics.push(
        withNearest(lowerDiagnostic("E393", { name: name.text, target: target.text }, target.span), near),
      );
      continue;
    }
    if (module === null && replaced.has(target.text)) {
      diagnostics.push(lowerDiagnostic("E397", { name: name.text }, target.span));
      continue;
    }
    const common = { everywhere: module !== null, path: follow(root, name).path, span };
    for (const symbol of symbolsOf(scopes, root, name, module, "E391", diagnostics)) {
      if (symbol.kind === "variable") diagnostics.push(lowerDiagnostic("E396", { name: name.text }, name.span));
      else if (value !== undefined)
        overrides.set(symbol, { kind: "value", cases: [{ arguments: null, value }], isReplacement: true, ...common });
      else if (goal !== null && signatureOf(symbol)?.join() === signatureOf(goal)?.join())
        overrides.set(symbol, { kind: "redirect", target: goal, ...common });
      else diagnostics.push(lowerDiagnostic("E394", { name: name.text, target: target.text }, target.span));
    }
  }
  return { overrides, diagnostics };
}

/** The operator that a name after `<-` means: one of the root module, else a standard one. */
function replacementFor(scopes: Scopes, root: ModuleScope, target: Name): ModuleSymbol | null {
  const [own] = symbolsOf(scopes, root, target, null, "E391", null);
  const standard = preloaded.map((module) => scopes.scopeOf(module)?.entries.get(canonicalName(target.text))?.symbol);
  return own ?? standard.find((symbol) => symbol?.kind === "builtin") ?? null;
}

/** The symbol that `I!J!Op` names in `scope`, and the instances on the way. */
export function follow(
  scope: ModuleScope,
  name: Name,
): { readonly symbol: ModuleSymbol | null; readonly path: readonly InstanceSite[] } {
  const [first, ...rest] = name.text.split("!");
  const path: InstanceSite[] = [];
  let symbol = scope.entries.get(canonicalName(first ?? ""))?.symbol ?? null;
  for (const step of rest) {
    const instance = symbol === null ? null : innermost(symbol);
    if (instance?.kind !== "instance") return { symbol: null, path };
    // an instance that is declared in a module without parameters is the same however it is reached
    if (isClosed(instance.site.home)) path.length = 0;
    path.push(instance.site);
    symbol = exported(instance.site.target, canonicalName(step));
  }
  return { symbol, path };
}

/** The model values that occur in the config, in order of appearance. */
export function modelValuesOf(config: Assignments): readonly string[] {
  const atoms = config.constants.flatMap(({ arguments: args, value }) => [...(args ?? []), value]).flatMap(atomsIn);
  return [...new Set(atoms.flatMap((atom) => (typeof atom === "object" ? [atom.name] : [])))];
}

/** Assignments to one constant together: `Op(a) = 1` and `Op(b) = 2` are one table. */
function grouped(constants: Assignments["constants"]): Iterable<Assignments["constants"]> {
  return Map.groupBy(constants, ({ module, name }) => `${module?.text ?? ""} ${name.text}`).values();
}

/** The symbols that the config means: several where extended modules declare one constant each under the same name. */
function symbolsOf(
  scopes: Scopes,
  root: ModuleScope,
  name: Name,
  module: Name | null,
  unknown: "E391" | "W391",
  diagnostics: Diagnostic[] | null,
): readonly ModuleSymbol[] {
  const scope = module === null ? root : scopes.scopeOf(module.text);
  if (scope === null) {
    diagnostics?.push(
      lowerDiagnostic("E392", { name: name.text, module: module?.text ?? "" }, module?.span ?? name.span),
    );
    return [];
  }
  const { symbol, path } = follow(scope, name);
  if (symbol === null || symbol.kind === "instance") {
    const [near] = nearest(name.text, scope.entries.keys());
    diagnostics?.push(withNearest(lowerDiagnostic(unknown, { name: name.text }, name.span), near));
    return [];
  }
  if (symbol.kind !== "constant") return module === null ? [symbol] : [innermost(symbol)];
  if (path.length > 0) {
    const hint = "the INSTANCE gives this parameter its value: change it there, after WITH";
    diagnostics?.push(withHint(lowerDiagnostic(unknown, { name: name.text }, name.span), hint));
    return [];
  }
  const key = canonicalName(name.text);
  return scope.declarations.filter(
    (declared) => declared.kind === "constant" && canonicalName(declared.name.text) === key,
  );
}
