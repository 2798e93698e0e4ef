import { basename } from "node:path";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { ModelRequest } from "../model/model.ts";
import type { FileHost } from "../module/loaded.ts";
import { quintDiagnostic, Rejection, unreadable } from "./catalogue.ts";
import { Instantiation } from "./instantiate.ts";
import { app } from "./make-expression.ts";
import { bodyOf, type Declaration, declarationsOf, importsOf, lastSegment, noId, parseOutput } from "./quint-ir.ts";
import type { QuintExpr, QuintModule, QuintOutput } from "./quint-ir.ts";
import { reach } from "./reach.ts";
import { runCompiler } from "./run-compiler.node.ts";
import { noLocations, type SourceLocations, sourcePlaces } from "./source-places.ts";
import { moduleScopes } from "./module-scopes.ts";

/** A flat Quint module, and the formulas of it that the run needs. */
export interface Compiled {
  /** Has one module. */
  readonly output: QuintOutput;
  readonly places: SourceLocations;
  readonly init: QuintExpr;
  readonly next: QuintExpr;
  readonly invariants: readonly QuintExpr[];
  readonly properties: readonly QuintExpr[];
  readonly further: readonly QuintExpr[];
  /** The names of the variables that the main module sees. */
  readonly visibleVariables?: readonly string[];
  /** The names of the assumptions that the module lacks (W290). */
  readonly uncheckedAssumptions: readonly string[];
  /** The instances that Quint's simulator may confuse (W289). */
  readonly differences: readonly Diagnostic[];
  readonly warnings: readonly Diagnostic[];
}

/** The compiler's output for a spec, from which several runs can select their formulas. */
export interface Compilation {
  readonly output: QuintOutput;
  readonly places: SourceLocations;
  /** The main module. */
  readonly module: QuintModule;
  /** The given formulas that are not names, by their text. */
  readonly expressions: ReadonlyMap<string, QuintExpr>;
  /** Looks up the names of the main module. */
  readonly scope: Pick<Instantiation, "declared" | "declarationOf">;
}

/** The formulas of a run: names, or expressions of the compilation. */
export interface Selection extends Pick<ModelRequest, "init" | "next" | "invariants" | "properties" | "constants"> {
  /** State predicates whose conjunction replaces `init`. */
  readonly initialStates?: readonly string[];
  /** State predicates that init and step must establish, so that no behaviour has a state outside them. */
  readonly within?: readonly string[];
  /** The assumptions to keep: those of all modules (the default), or of the main one. */
  readonly assumptions?: "all" | "main";
}

/** Whether a formula is just a name, possibly qualified. */
export const isName = (text: string): boolean =>
  /^[a-z_]\w*(?:::\w+)*$/i.test(text) && text !== "true" && text !== "false";

const compileCommand = ["compile", "--target=json", "--flatten=false"];

/** Compiles a `.qnt` file with the user's `quint`. Only formulas that are not names go to the compiler, so runs that
 *  select other modules or definitions share its output. `onStart` is called unless that output is cached. */
export async function compileSpec(
  request: ModelRequest,
  host: FileHost,
  further: readonly string[],
  onStart: () => void,
): Promise<Compilation> {
  const { spec, main, init = "init", next = "step", invariants = [], properties = [] } = request;
  // the compiler reads the disk, whatever the host holds or forbids
  if (host.shared?.disk !== true || host.shared.texts.has(spec) || host.restriction !== undefined)
    throw new Rejection(
      quintDiagnostic("E790", { reason: "it reads the disk, and this client restricts or replaces that" }, noSpan),
    );
  const expressions = [...new Set([init, next, ...invariants, ...properties, ...further])].filter((e) => !isName(e));
  // --temporal takes a list of formulas of any mode
  const flags = [
    `--temporal=${expressions.map((text) => `(${text})`)}`,
    ...(main === undefined ? [] : [`--main=${main}`]),
  ];
  // Only `typecheck` writes every module. `compile` adds the formulas, and numbers the nodes of the files alike.
  const commands = [["typecheck"], ...(expressions.length === 0 ? [] : [[...compileCommand, ...flags]])];
  let starts = 0;
  const onFirstStart = (): void => {
    if (++starts === 1) onStart();
  };
  const runs = commands.map((command) => runCompiler(spec, command, onFirstStart));
  await Promise.allSettled(runs); // so that no process outlives a failure of the other
  const [files, extended] = await Promise.all(runs);
  const checked = parseOutput(files.compiled, spec);
  const withFormulas = extended === undefined ? checked : parseOutput(extended.compiled, spec);
  const output = { ...withFormulas, modules: checked.modules };
  const places = sourcePlaces(files.sourceMap, spec, host);
  const module = mainModule(output, request, places);
  const parsed = withFormulas.modules.flatMap((one) => operandsOf(entryPoint(one, "q::temporalProps")));
  if (parsed.length !== expressions.length) throw unreadable(spec, "each given formula must be one expression");
  const scope = new Instantiation(output, module, places);
  return { output, places, module, scope, expressions: new Map(expressions.map((text, i) => [text, parsed[i]])) };
}

/** Flattens what the selected formulas reach. The declared invariants are not a default here. Rejects with E291 and E292. */
export function selectFormulas(compilation: Compilation, selection: Selection, further: readonly string[]): Compiled {
  const { output, places, module, expressions } = compilation;
  const { init = "init", next = "step", invariants = [], properties = [], constants = [], initialStates } = selection;
  const instantiation = new Instantiation(output, module, places);
  const formula = (text: string, kind: "action" | "definition" = "definition"): QuintExpr => {
    const expression = expressions.get(text);
    if (expression !== undefined) return instantiation.formula(expression);
    const found = instantiation.declarationOf(text);
    const isAction = found?.kind === "def" && found.qualifier === "action";
    if (found === undefined || hasParameters(found) || (kind === "action" && !isAction))
      throw new Rejection(quintDiagnostic("E292", { module: module.name, kind, name: text }, noSpan));
    return instantiation.formula({ id: noId, kind: "name", name: text });
  };
  const { within = [] } = selection;
  const restricted = (action: QuintExpr, after: (test: QuintExpr) => QuintExpr): QuintExpr =>
    within.length === 0 ? action : app("actionAll", action, ...within.map((text) => after(formula(text))));
  const first =
    initialStates === undefined ? formula(init, "action") : app("and", ...initialStates.map((text) => formula(text)));
  const formulas = {
    init: restricted(first, (test) => test),
    next: restricted(formula(next, "action"), (test) => app("next", test)),
    invariants: invariants.flatMap((text) => conjunctsOf(formula(text))),
    properties: properties.map((text) => formula(text)),
    further: further.map((text) => formula(text)),
  };
  const differences = instantiation.differences();
  const given = constants.map((text) => /\w+/.exec(text)?.[0] ?? "");
  const { flat, ...assumptions } = withCheckableAssumptions(
    instantiation.finish(selection.assumptions),
    Object.values(formulas).flat(),
    {
      isNeeded: ({ id, name }) =>
        given.includes(lastSegment(name)) || declarationsOf(module).some((own) => own.id === id),
      places,
    },
  );
  const visible = [...moduleScopes(output.modules)(module)];
  const visibleVariables = visible.flatMap(([name, { declaration }]) => (declaration.kind === "var" ? [name] : []));
  return { ...formulas, ...assumptions, visibleVariables, differences, output: { ...output, modules: [flat] }, places };
}

/** Returns the module of `--main`, or else as in Quint: the only one in the file, or the one named after the file. */
function mainModule({ modules }: QuintOutput, { spec, main }: ModelRequest, places: SourceLocations): QuintModule {
  const own = modules.filter(({ id }) => places.spans.get(id)?.file === spec).map(({ name }) => name);
  const name = main ?? (own.length === 1 ? own[0] : basename(spec, ".qnt"));
  const found = modules.find((module) => module.name === name);
  if (found === undefined) throw new Rejection(quintDiagnostic("E293", { name, modules: own.toSorted() }, noSpan));
  return found;
}

/**
 * Removes the assumptions about constants that the model does not have: a module may be imported for its definitions or
 * types alone, without values for its constants. Each gets W290, and prevents a success, unless it has no constant with
 * a value and an instance checks it. `isNeeded` selects the assumptions and constants that belong to the model even if
 * no formula reaches them.
 */
function withCheckableAssumptions(
  module: QuintModule,
  formulas: readonly QuintExpr[],
  { isNeeded, places }: { readonly isNeeded: (item: Declaration) => boolean; readonly places: SourceLocations },
): { readonly flat: QuintModule } & Pick<Compiled, "uncheckedAssumptions" | "warnings"> {
  const all = declarationsOf(module);
  const globals = new Map(all.filter(({ kind }) => kind !== "assume").map((item) => [item.name, item]));
  const bodiesOf = (items: readonly Declaration[]): readonly QuintExpr[] => items.flatMap((item) => bodyOf(item) ?? []);
  const assumptions = all.filter(({ kind }) => kind === "assume");
  const used = reach([...formulas, ...bodiesOf(assumptions.filter(isNeeded))], globals).declarations;
  const constantsOf = (assumption: Declaration): readonly Declaration[] =>
    [...reach(bodiesOf([assumption]), globals).declarations].filter(
      (item) => item.kind === "const" || (item.kind === "def" && item.qualifier === "override"),
    );
  const isUnset = (item: Declaration): boolean => item.kind === "const" && !used.has(item) && !isNeeded(item);
  const unsetIn = (assumption: Declaration): Declaration | undefined => constantsOf(assumption).find(isUnset);
  const removed = assumptions.filter((item) => unsetIn(item) !== undefined);
  const declarations = all.filter((item) => !removed.includes(item));
  const isCheckedElsewhere = (item: Declaration): boolean =>
    constantsOf(item).every(isUnset) && declarations.some(({ kind, id }) => kind === "assume" && id === item.id);
  const unchecked = removed.filter((item) => !isCheckedElsewhere(item));
  const warnings = unchecked.map((item) => {
    const parameters = { name: item.name, constant: lastSegment(unsetIn(item)?.name ?? "") };
    return quintDiagnostic("W290", parameters, places.spans.get(item.id) ?? noSpan);
  });
  return { flat: { ...module, declarations }, warnings, uncheckedAssumptions: unchecked.map(({ name }) => name) };
}

/** Reads a spec that is already the output of `quint compile`. The formulas of the request must be its names. */
export function readCompiled(
  { spec, main, init, next, invariants, properties }: ModelRequest,
  text: string,
  further: readonly string[],
): Compiled {
  const output = parseOutput(text, spec);
  const [module] = output.modules;
  if (output.modules.length !== 1 || importsOf(module).length > 0 || output.types === undefined)
    throw unreadable(spec, "it is not one flat module with types, as `quint compile` writes it");
  if (main !== undefined && main !== module.name) throw unreadable(spec, `its main module is '${module.name}'`);
  const definitions = declarationsOf(module).filter((item) => item.kind === "def" && !hasParameters(item));
  const named = (name: string): QuintExpr => {
    const exact = definitions.filter((item) => item.name === name);
    const found =
      exact.length > 0
        ? exact
        : definitions.filter((item) => item.name.endsWith(`::${name}`) && !item.name.startsWith("q::"));
    if (found.length !== 1) throw new Rejection(quintDiagnostic("E792", { name }, noSpan));
    return { id: noId, kind: "name", name: found[0].name };
  };
  const [ownInit, ownNext] = [entryPoint(module, "q::init"), entryPoint(module, "q::step")];
  if (ownInit === null || ownNext === null) throw unreadable(spec, "it names no init and step actions");
  return {
    output,
    places: noLocations,
    init: init === undefined ? ownInit : named(init),
    next: next === undefined ? ownNext : named(next),
    invariants: invariants?.map(named) ?? operandsOf(entryPoint(module, "q::inv")).flatMap(conjunctsOf),
    properties: properties?.map(named) ?? operandsOf(entryPoint(module, "q::temporalProps")),
    further: further.map(named),
    uncheckedAssumptions: [],
    differences: [],
    warnings: [quintDiagnostic("W291", { path: spec }, noSpan)],
  };
}

const hasParameters = (item: Declaration): boolean => item.kind === "def" && item.expr.kind === "lambda";

/** Returns a formula that the compiler has defined for one of its flags. */
function entryPoint(module: QuintModule, name: string): QuintExpr | null {
  const found = declarationsOf(module).find((item) => item.name === name);
  return found?.kind === "def" ? found.expr : null;
}

const isConjunction = (e: QuintExpr): e is QuintExpr & { kind: "app" } => e.kind === "app" && e.opcode === "and";
const conjunctsOf = (e: QuintExpr): readonly QuintExpr[] => (isConjunction(e) ? e.args.flatMap(conjunctsOf) : [e]);

function operandsOf(e: QuintExpr | null): readonly QuintExpr[] {
  if (e === null) return [];
  return isConjunction(e) ? e.args : [e];
}
