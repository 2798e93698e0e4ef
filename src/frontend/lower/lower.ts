import type { Config } from "../config/config.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Definition, Expr, Level, NamedExpr, Program } from "../../core/ir/ir.ts";
import type { LoadedModules } from "../module/loaded.ts";
import { alwaysTrue, theoremNames } from "./always-true.ts";
import { Scopes } from "./build-scope.ts";
import { checkEverything } from "./check-everything.ts";
import { configOverrides, modelValuesOf } from "./config-overrides.ts";
import type { InstanceContext } from "./context.ts";
import { lowerDiagnostic } from "./catalogue.ts";
import { instanceAssumptions, uncheckedAssumptions } from "./instance-assumptions.ts";
import { overriddenDefinitions } from "./overridden-definitions.ts";
import { joinUnknownNames } from "./join-unknown-names.ts";
import type { LevelAnalysis } from "./level-analysis.ts";
import { levelDiagnostic, levelName } from "./level-catalogue.ts";
import { analyseLevels, rememberLevels } from "./levels.ts";
import { lowerExpr } from "./lower-expr.ts";
import type { Lowered, UnassignedConstant } from "./lowered.ts";
import { type Entry, Lowering } from "./lowering.ts";
import type { Formula, ModuleScope } from "./module-scope.ts";
import { namespaceOf } from "./namespace.ts";
import { ConstantOverrides } from "./overrides.ts";
import { definePrimedAts, reboundAts } from "./primed-at.ts";
import { resolveSymbol } from "./resolve.ts";

/** Resolves and expands a spec. Every definition of the user's modules is looked at, used or not; library definitions
 *  only when used. `config` null leaves constants unassigned. `lowered` is null when there is an error. Raises E2xx,
 *  E39x, E4xx. */
export function lower(
  loaded: LoadedModules,
  config: Pick<Config, "constants" | "replacements"> | null,
): { readonly lowered: Lowered | null; readonly diagnostics: readonly Diagnostic[] } {
  const scopes = new Scopes(loaded);
  const root = scopes.rootScope();
  const given =
    config === null ? { overrides: new ConstantOverrides(), diagnostics: [] } : configOverrides(scopes, root, config);
  const lowering = new Lowering(scopes, root, given.overrides, loaded.placeholders);
  for (const declared of root.declarations) if (declared.kind === "variable") lowering.variableFor(declared);
  for (const declared of root.declarations)
    if (declared.kind === "constant") resolveSymbol(lowering, declared, lowering.root);
  const named = new Map<string, Entry>();
  nameDefinitions(lowering, root, lowering.root, "", named);
  const assumptions = root.assumptions.map((formula, i) => lowerAssumption(lowering, formula, i));
  lowering.finish();
  const size = { definitions: lowering.entries.length, variables: lowering.variables.length };
  const unassigned = unassignedConstants(lowering);
  const overridden = overriddenDefinitions(lowering, config, named);
  const assumed = instanceAssumptions(lowering);
  const unchecked = uncheckedAssumptions(lowering);
  lowering.finish();
  const withAssumed = lowering.entries.length;
  const late = checkEverything(lowering, loaded);
  const { analysis, recursive, primesAt, found } = finalLevels(lowering);
  const report = (diagnostic: Diagnostic): void => void found.push(diagnostic);
  for (const { id, context, parameters, span, announced } of lowering.entries) {
    const summary = recursive[id] === true || announced ? analysis.summaryOf(id) : null;
    if (summary !== null)
      analysis.reportPrimedParameters(summary, parameters.slice(context.captured.length), span, report);
  }
  for (const { expr, span } of assumptions) {
    const { level } = analysis.levelOf(expr, report);
    if (level > 0) report(levelDiagnostic("E404", { level: levelName(level) }, span));
  }
  late(analysis, report);
  // Levels are a property of the spec as written: what the config puts in place of a constant may be of a higher one.
  const asWritten =
    found.length > 0 && config !== null && config.replacements.length > 0
      ? lower(loaded, null).diagnostics.filter(({ code }) => code.startsWith("E4"))
      : found;
  for (const diagnostic of asWritten) lowering.report(diagnostic);
  checkReplacedConstants(lowering, analysis, named);
  const all = lowering.entries
    .slice(0, withAssumed)
    .map((entry) => definitionOf(entry, recursive[entry.id] === true, analysis.summaryOf(entry.id)?.body.level ?? 0))
    .map((definition) => (loaded.outside.write === undefined ? withoutWrite(definition) : definition));
  const definitions = all.slice(0, size.definitions);
  const instances = { assumptions: assumed, unchecked, definitions: all.slice(size.definitions) };
  rememberLevels(definitions, analysis);
  const diagnostics = inOrder([...scopes.diagnostics, ...given.diagnostics, ...lowering.diagnostics]);
  if (diagnostics.some(({ severity }) => severity === "error")) return { lowered: null, diagnostics };
  const program: Program = {
    name: root.name,
    variables: lowering.variables.slice(0, size.variables),
    unknowns: lowering.unknowns,
    definitions,
    assumptions: assumptions.filter((_, i) => !root.assumptions[i].isAxiom),
    modelValues: config === null ? [] : modelValuesOf(config),
    outside: loaded.outside,
    namespace: namespaceOf(lowering, size.definitions, config),
  };
  const find = (name: string): Definition | null => definitions[named.get(name)?.id ?? -1] ?? null;
  return {
    lowered: {
      program,
      find,
      names: [...named.keys()],
      localNames: new Set([...root.entries].flatMap(([name, { local }]) => (local ? [name] : []))),
      theorems: alwaysTrue(loaded),
      theoremNames: theoremNames(loaded),
      unassignedConstants: unassigned,
      constants: lowering.constants,
      labels: [...lowering.labels.values()],
      overridden,
      primesAt,
      instances,
    },
    diagnostics,
  };
}

type Levels = ReturnType<typeof analyseLevels> & { readonly found: Diagnostic[]; readonly primesAt: boolean };

/** Computes the levels of all definitions, and their errors. That finds each primed `@`, which is then rewritten. */
function finalLevels(lowering: Lowering, primesAt = false): Levels {
  const found: Diagnostic[] = [];
  const levels = analyseLevels(lowering.entries.map(bodied), (diagnostic) => found.push(diagnostic));
  const primedAts = levels.analysis.primedAts.union(reboundAts(lowering.entries.flatMap(({ body }) => body ?? [])));
  if (primedAts.size === 0) return { ...levels, found, primesAt };
  for (const entry of lowering.entries)
    entry.body &&= definePrimedAts(entry.body, primedAts, () => lowering.freshLocal());
  return finalLevels(lowering, true);
}

function unassignedConstants({ unassigned }: Lowering): readonly UnassignedConstant[] {
  return unassigned.map(({ entry, symbol }) => ({
    definition: entry.id,
    name: symbol.name.text,
    arity: symbol.signature.length,
    span: symbol.name.span,
  }));
}

/** Reports E398 for a constant whose replacement depends on the state. */
function checkReplacedConstants(lowering: Lowering, analysis: LevelAnalysis, named: ReadonlyMap<string, Entry>): void {
  for (const declared of lowering.root.scope.declarations) {
    const override =
      declared.kind === "constant" && declared.signature.length === 0
        ? lowering.overrides.get(declared, lowering.root)
        : null;
    const level = override?.kind === "redirect" ? levelOfEntry(analysis, named.get(declared.name.text)) : 0;
    if (override !== null && level > 0)
      lowering.report(lowerDiagnostic("E398", { name: declared.name.text, level: levelName(level) }, override.span));
  }
}

function definitionOf(entry: Entry, recursive: boolean, level: Level): Definition {
  const { id, name, parameters, context, local, instance, span } = entry;
  const { body } = bodied(entry);
  const captured = context.captured.length;
  return {
    id,
    name,
    parameters,
    captured,
    body,
    recursive,
    ...(local ? { local: true } : {}),
    ...(entry.isTheorem ? { isTheorem: true } : {}),
    ...(instance && { instance }),
    level,
    span,
  };
}

/** Asks for every definition that has a name in the root module, also through named instances of the user's modules. */
function nameDefinitions(
  lowering: Lowering,
  scope: ModuleScope,
  context: InstanceContext,
  prefix: string,
  named: Map<string, Entry>,
): void {
  for (const [name, { symbol, local }] of scope.entries) {
    if (
      (prefix !== "" && (local || symbol.kind === "constant" || symbol.kind === "variable")) ||
      symbol.kind === "builtin"
    )
      continue;
    if (symbol.kind === "definition" && (symbol.home.library || symbol.node.kind === "statement")) continue;
    const target = resolveSymbol(lowering, symbol, context, prefix !== "");
    if (target?.kind === "definition" && target.entry.context.captured.length === 0)
      named.set(prefix + name, target.entry);
    if (target?.kind === "instance" && target.parameters.length === 0 && !target.context.scope.library) {
      nameDefinitions(lowering, target.context.scope, target.context, `${prefix}${name}!`, named);
    }
  }
}

function lowerAssumption(lowering: Lowering, formula: Formula, index: number): NamedExpr {
  const frame = {
    context: lowering.root,
    scope: formula.home,
    position: formula.position,
    environment: null,
    renaming: new Map(),
  };
  const expr = lowering.guardDepth(formula.body.span, () => lowerExpr(lowering, frame, formula.body));
  return { name: formula.name?.text ?? `assumption ${index + 1}`, expr, span: formula.body.span };
}

function levelOfEntry(analysis: LevelAnalysis, entry: Entry | undefined): Level {
  return entry === undefined ? 0 : (analysis.summaryOf(entry.id)?.body.level ?? 0);
}

function bodied(entry: Entry): Entry & { readonly body: Expr } {
  return { ...entry, body: entry.body ?? { kind: "literal", value: false, span: entry.span } };
}

/** The findings in the order of the text, each unknown name once. */
function inOrder(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return joinUnknownNames([...diagnostics].sort(byPlace));
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  if (a.span.file !== b.span.file) return a.span.file < b.span.file ? -1 : 1;
  return a.span.start - b.span.start || a.span.end - b.span.end || (a.code < b.code ? -1 : a.code > b.code ? 1 : 0);
}

/** Replaces the body WriteFile(name, arguments, e) by e, so that no engine sees an effect or evaluates the arguments. */
function withoutWrite(definition: Definition): Definition {
  const { body } = definition;
  const otherwise = body.kind === "builtin" && body.operator === "WriteFile" ? body.arguments[2] : null;
  return otherwise?.kind === "literal" ? { ...definition, body: otherwise } : definition;
}
