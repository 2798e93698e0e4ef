import { noSpan } from "../../base/span.ts";
import { assemble, formulasOf } from "../config/assemble.ts";
import { ineffectiveOverrides } from "../config/ineffective-overrides.ts";
import { withFreeConstants } from "../config/free-constants.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import {
  type Generated,
  shareDrawnSets,
  withChoose,
  withGenerators,
  withGuesses,
  type Annotations,
} from "../generate/index.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import { annotatedTypes } from "./annotated-types.ts";
import { modelDiagnostic } from "./catalogue.ts";
import { missingConfig } from "./find-model.ts";
import type { Model } from "./model.ts";
import { missingConfigCodes, overridesOf } from "./overrides-of.ts";
import { valueWarnings } from "./value-warnings.ts";
import { disputesIn, disputeWarnings } from "../value-flow/index.ts";
import { applyMutation, comparingSteps } from "../mutation/apply-mutation.ts";

/**
 * The optional features that a command supports: trace invariants, `Gen`, and further sections of the configuration.
 */
export interface Abilities {
  readonly traceInvariants?: boolean;
  readonly generators?: boolean;
  readonly checks?: readonly ("POSTCONDITION" | "_POSSIBLE" | "_PERIODIC")[];
  /** "skip" sets `skipsUndefined` in the problem's program. */
  readonly undefinedValues?: "error" | "skip" | undefined;
}

/** The problem that a model poses to a command. */
export interface Posed {
  /** Null where the model has errors. */
  readonly problem: Problem | null;
  /** The predicate that constrains the constants which the request leaves open. It holds in every state. */
  readonly constantInit: NamedExpr | null;
  /** The name of the specification that Init and Next come from, if any. */
  readonly specification?: string | null;
  /** Whether `Gen` was replaced by sets of small values, which the notes describe. */
  readonly generated: boolean;
  /** Cheaper problems, in which `Gen` makes only scalars that the spec mentions. */
  readonly near: Generated["near"];
  /** The same problem, except that it is an error to evaluate a `Gen` whose set may omit values. */
  readonly strict: Generated["strict"];
  /** The diagnostics of the model and of its configuration. */
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Builds the problem that a command checks. It assembles the formulas that the configuration and the request name, and
 * then rewrites them in this order: `Guess`, the mutation, open constants, and `Gen`.
 *
 * `can` lists the features that the command supports. `more` has the names and expressions that it evaluates in
 * addition, so that an override which only they use is not reported as unused.
 */
export function pose(model: Model, can: Abilities = {}, more: readonly string[] = []): Posed {
  const { lowered, config, request, host, files } = model;
  const failed = {
    problem: null,
    constantInit: null,
    generated: false,
    near: null,
    strict: null,
    diagnostics: model.diagnostics,
  };
  if (lowered === null || hasErrors(model.diagnostics)) return failed;
  if (model.problem !== undefined) return { ...failed, problem: withUndefinedValues(model.problem, can) };
  const sections = config !== null && request.omitsPossible === true ? { ...config, possible: [] } : config;
  const assembled = assemble(lowered, sections, {
    ...overridesOf(request),
    primedInit: request.primedInit,
    actionInvariants: model.quint !== undefined,
    ...can,
  });
  const constantInitErrors = resolve(lowered, "cinit", request.constantInit ?? null).diagnostics;
  const diagnostics = [...model.diagnostics, ...assembled.diagnostics, ...constantInitErrors];
  if (files.config === null && diagnostics.some((d) => missingConfigCodes.has(d.code)))
    diagnostics.push(missingConfig(files.spec, host));
  if (assembled.problem === null || hasErrors(diagnostics)) return { ...failed, diagnostics };
  diagnostics.push(...overrideWarnings(model, lowered, assembled.problem, more));

  const { mutation, comparesSteps } = request;
  const written = assembled.problem;
  const shared = shareDrawnSets(written);
  const { problem: unmutated, diagnostics: guessWarnings = [] } =
    request.deterministicGuess === true ? withChoose(shared) : { problem: withGuesses(shared) };
  diagnostics.push(...guessWarnings);
  const mutant = mutation === undefined ? unmutated : applyMutation(unmutated, mutation);
  if (mutant === null) return { ...failed, diagnostics: [modelDiagnostic("E795", { mutant: mutation ?? "" }, noSpan)] };
  const checked = comparesSteps === true ? comparingSteps(unmutated, mutant) : mutant;
  const { problem, constantInit } = withFreeConstants(checked, lowered, request.constantInit);
  const annotations = (): Annotations => {
    const { types, hasFixedType } = annotatedTypes(lowered, model.sources);
    return { types: model.quint?.types ?? types, hasFixedType };
  };
  const generated =
    can.generators === true
      ? withGenerators(problem, annotations, model.sources)
      : { problem, near: null, strict: null, diagnostics: [] };
  const { near, strict } = generated;

  return {
    problem: withUndefinedValues(generated.problem, can),
    constantInit,
    specification: assembled.specification,
    generated: generated.diagnostics.length > 0,
    near: near === null ? null : { ...near, problem: (ranges) => withUndefinedValues(near.problem(ranges), can) },
    strict: strict === null ? null : withUndefinedValues(strict, can),
    // on demand: workers and derived models need only the problem
    get diagnostics() {
      const disputes = mutation === undefined ? disputesIn(generated.problem) : [];
      return [...diagnostics, ...generated.diagnostics, ...valueWarnings(model, written), ...disputeWarnings(disputes)];
    },
  };
}

function withUndefinedValues(problem: Problem, { undefinedValues }: Abilities): Problem {
  return undefinedValues === "skip" ? { ...problem, program: { ...problem.program, skipsUndefined: true } } : problem;
}

/** Warns about overrides in the configuration that have no effect on the formulas that the run uses. */
function overrideWarnings(
  { config, request }: Model,
  lowered: Lowered,
  problem: Problem,
  more: readonly string[],
): readonly Diagnostic[] {
  // the problem has temporal formulas in parts, without the definitions that were unfolded to split them
  const temporal = [config?.specification, ...(config?.properties ?? [])].flatMap((name) => name?.text ?? []);
  const possible = config?.possible.map(({ text }) => text) ?? [];
  const periodic = problem.periodic === null ? [] : [problem.periodic];
  const named = [...temporal, ...possible, ...periodic, ...more].flatMap((name): Expr[] => {
    const found = lowered.find(name);
    return found === null ? [] : [{ kind: "apply", definition: found.id, arguments: [], span: found.span }];
  });
  const isWholeModel = Object.keys(overridesOf(request)).every((key) => key === "checkDeadlock");
  return ineffectiveOverrides(lowered, [...formulasOf(problem), ...named], isWholeModel);
}

/** Looks up the variable or parameterless definition that an option names. Raises E702 and E703. */
export function resolve(
  lowered: Lowered,
  option: string,
  name: string | null,
): { readonly expr: NamedExpr | null; readonly diagnostics: readonly Diagnostic[] } {
  if (name === null) return { expr: null, diagnostics: [] };
  const variable = lowered.program.variables.find((v) => v.name === name);
  if (variable !== undefined)
    return {
      expr: { name, expr: { kind: "variable", variable: variable.id, span: variable.span }, span: variable.span },
      diagnostics: [],
    };
  const definition = lowered.find(name);
  if (definition === null) return { expr: null, diagnostics: [modelDiagnostic("E702", { name, option }, noSpan)] };
  if (definition.parameters.length > 0)
    return { expr: null, diagnostics: [modelDiagnostic("E703", { name, option }, definition.span)] };
  return { expr: { name, expr: definition.body, span: definition.span }, diagnostics: [] };
}
