// Resolves the names and expressions that `induct` is given.
import { noSpan, type Span } from "../../base/span.ts";
import { assemble } from "../../frontend/config/assemble.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import { typedCandidate, withDefinitions } from "../../proofs/induction/typed-candidate.ts";
import { annotatedTypes } from "../../frontend/model/annotated-types.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem, Program, Argument } from "../../core/ir/ir.ts";
import type { Types } from "../../core/trace/type.ts";
import { type Model, overridesOf, pose, resolve, takenNames } from "../../frontend/model/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { givenFor, including } from "../../frontend/model/read-model.ts";
import { untypedVariables } from "../../proofs/induction/candidate-states.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import type { Value } from "../../core/value/index.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import type { Narrowing } from "../../proofs/induction/type-sets.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { disputesIn, disputeWarnings, isDisputeWarning } from "../../frontend/value-flow/index.ts";
import { withClaims } from "./with-claims.ts";
import { safetyProperties, withChosenBranches } from "./safety-properties.ts";
import { safetyAmong } from "../../semantics/temporal/may-hide-bad-prefix.ts";

/** The names or expressions that the user has given. */
export interface InductionRequest {
  readonly candidate: readonly string[];
  readonly safety?: readonly string[] | undefined;
  readonly view?: string | undefined;
  /** Inferred type conjuncts, which precede the candidate. */
  readonly types?: readonly string[];
}

/** The input of an induction: the problem, the candidate, and the safety properties that it has to imply. */
export interface InductionTask {
  readonly problem: Problem;
  /** The predicate that constrains the constants, as Apalache's `--cinit` does. */
  readonly constantInit: NamedExpr | null;
  readonly candidate: NamedExpr;
  /** The candidate without derived types. */
  readonly written: NamedExpr;
  /** Whether `candidate` is equivalent to `written`. */
  readonly isEquivalent: boolean;
  /** The conjunction of the request's `types`, under a name that the spec does not use. It is part of `written`. */
  readonly inferred: NamedExpr | null;
  /** The type annotations of the variables. */
  readonly annotations: Types;
  readonly isTypeChecked: boolean;
  readonly narrowings: readonly Narrowing[];
  readonly safety: readonly NamedExpr[];
  /** The other parts of the safety properties; see `safetyProperties`. */
  readonly properties: readonly Check[];
  /** The names of the safety properties that have a part without obligations, such as `[](P => []Q)`. */
  readonly unsupported: readonly string[];
  readonly view: NamedExpr | null;
}

/** Returns the task, and the model with the expressions of the options. */
export function posedInduction(
  given: Model,
  options: InductionRequest,
): { readonly model: Model } & ReturnType<typeof taskOf> {
  const { candidate, safety, view, types = [] } = options;
  const model = including(given, [
    givenFor("--inv", [...candidate, ...types]),
    givenFor("--safety", safety),
    givenFor("--view", view === undefined ? [] : [view]),
  ]);
  return { model, ...taskOf(model, options) };
}

/** Whether an inductive candidate holds in every state that `check` tests. It need not hold after a step outside an
 *  ACTION_CONSTRAINT. */
export const candidateIsInvariant = (problem: Problem): boolean =>
  checksOf(problem, "restriction", "step").length === 0;

/** Resolves the names of the candidate, the safety properties and the view. */
function taskOf(
  model: Model,
  options: InductionRequest,
): { readonly task: InductionTask | null; readonly diagnostics: readonly Diagnostic[] } {
  const more = [options.candidate, options.types ?? [], options.safety ?? [], options.view ?? []].flat();
  const { problem, constantInit, diagnostics: found } = withBranches(pose(model, {}, more));
  const { lowered } = model;
  if (lowered === null || problem === null) return { task: null, diagnostics: found };
  if (problem.init === null || problem.next === null)
    return { task: null, diagnostics: [...found, runDiagnostic("E706", {}, noSpan)] };
  const named = (invariants: readonly string[], properties?: readonly string[]): ReturnType<typeof assemble> =>
    assemble(lowered, model.config, { ...overridesOf(model.request), invariants, ...(properties && { properties }) });
  const candidates = named(options.candidate);
  const isTemporal = (name: string): boolean => lowered.find(name)?.level === 3;
  const predicates = options.safety?.filter((name) => !isTemporal(name)) ?? [];
  const safety =
    options.safety === undefined ? null : withBranches(named(predicates, options.safety.filter(isTemporal)));
  const view = resolve(lowered, "view", options.view ?? null);
  const all = [
    ...found,
    ...view.diagnostics,
    ...candidates.diagnostics,
    ...(safety?.diagnostics ?? []),
    ...statePredicateErrors("--inv", options.candidate, candidates.problem),
    ...statePredicateErrors("--safety", predicates, safety?.problem ?? null),
    ...livenessErrors(safety?.problem ?? null),
  ];
  const diagnostics = [...new Map(all.map((d) => [JSON.stringify(d), d])).values()]; // without duplicates
  const conjuncts = candidates.problem === null ? [] : namedIn(candidates.problem, options.candidate);
  if (conjuncts.length === 0 || hasErrors(diagnostics)) return { task: null, diagnostics };
  const { types = [] } = options;
  const ofTypes = types.length === 0 ? null : named(types).problem;
  const { inferred, extended } = defineTypes(model, problem.program, ofTypes === null ? [] : namedIn(ofTypes, types));
  const written = conjunctionOf(inferred === null ? conjuncts : [inferred, ...conjuncts]);
  // By default, the candidate has to imply the invariants of the configuration, unless it proves them as its parts.
  const proved = candidateIsInvariant(problem) ? options.candidate : [];
  const goals =
    safety?.problem == null
      ? checksOf(problem, "required", "state").filter((p) => !proved.includes(p.name))
      : namedIn(safety.problem, options.safety ?? []);
  const declared = (): Types => model.quint?.types ?? annotatedTypes(lowered, model.sources).types;
  const sample = (): readonly (readonly Value[])[] =>
    sampleOf(problem).walks.flatMap(({ states }) => states.map(({ values }) => values));
  const { program, ...typed } = typedCandidate(extended, written, declared, model.quint && sample);
  const properties = safetyProperties(safety?.problem ?? problem);
  // the list of obligations and the search for conjectures read the properties from the problem
  const isNew = ({ name }: NamedExpr): boolean => !problem.checks.some((check) => check.name === name);
  const checks = [...problem.checks, ...properties.filter(isNew)];
  const unsupported = [...new Set(safetyAmong(safety?.problem ?? problem).map(({ name }) => name))];
  const liveness = [...problem.liveness, ...(safety?.problem?.liveness.filter(isNew) ?? [])];
  const isSame = program === problem.program && safety === null;
  const task = {
    ...typed,
    inferred,
    written,
    problem: isSame ? problem : { ...problem, program, checks, liveness },
    constantInit,
    safety: goals,
    properties,
    unsupported,
    view: view.expr ?? problem.view,
  };
  const disputes = disputeWarnings(disputesIn(withClaims(task.problem, task)));
  return { task, diagnostics: [...diagnostics.filter((one) => !isDisputeWarning(one)), ...disputes] };
}

const withBranches = <T extends { readonly problem: Problem | null }>(posed: T): T => ({
  ...posed,
  problem: posed.problem && withChosenBranches(posed.problem),
});

/** Adds a definition with these conjuncts, so that their obligations are named `Types.1`, and not by their text. */
function defineTypes(
  model: Model,
  program: Program,
  types: readonly NamedExpr[],
): { readonly inferred: NamedExpr | null; readonly extended: Program } {
  if (types.length === 0) return { inferred: null, extended: program };
  const taken = new Set([...takenNames(model), ...[...program.variables, ...program.definitions].map((d) => d.name)]);
  let name = "Types";
  for (let i = 2; taken.has(name); i++) name = `Types${i}`;
  const { expr, span } = conjunctionOf(types.flatMap((type) => splitConjuncts(program, type)));
  const { program: extended, references } = withDefinitions(program, [{ name, expr, span }]);
  return { inferred: { name, expr: references[0], span }, extended };
}

/** Returns the conjunction of one or more predicates, named like `TypeOK /\ Lemma`. */
function conjunctionOf(conjuncts: readonly NamedExpr[]): NamedExpr {
  if (conjuncts.length === 1) return conjuncts[0];
  const { span } = conjuncts[0];
  return {
    name: conjuncts.map(({ name }) => asOperand(name)).join(" /\\ "),
    expr: { kind: "and", items: conjuncts.map(({ expr }) => expr), span },
    span,
  };
}

/** Returns E730 for each name that is not a state predicate, which `namedIn` would silently drop. */
function statePredicateErrors(
  option: string,
  names: readonly string[],
  problem: Problem | null,
): readonly Diagnostic[] {
  if (problem === null) return [];
  const spanOf = (name: string): Span => problem.checks.find((check) => check.name === name)?.span ?? noSpan;
  return names
    .filter((name) => namedIn(problem, [name]).length === 0)
    .map((name) => runDiagnostic("E730", { name, option }, spanOf(name)));
}

/** Returns E730 for each property of `--safety` that has no safety part. */
function livenessErrors(problem: Problem | null): readonly Diagnostic[] {
  const unchecked = problem?.liveness.filter(({ name }) => !problem.checks.some((check) => check.name === name)) ?? [];
  return unchecked.map(({ name, span }) => runDiagnostic("E730", { name, option: "--safety" }, span));
}

/** Returns the invariants with these names, without those that come from the configuration's properties. */
function namedIn(problem: Problem, names: readonly string[]): readonly NamedExpr[] {
  return checksOf(problem, "required", "state").filter((p) => names.includes(p.name));
}

/** Whether no part of the candidate can assign some variable, so that its states cannot be encoded. A variable without
 *  a type conjunct may still be assigned, as in `x = 0 \/ x \in S`. */
export function needsTypes(program: Program, candidate: NamedExpr): boolean {
  const untyped = untypedVariables(program, candidate);
  if (untyped.length === 0) return false;
  const targets = [...reachable(candidate.expr, (e) => evaluatedParts(e, program))]
    .flatMap(possibleTargets)
    .map((e) => (e.kind === "lambda" ? e : throughNames(program, e)));
  return untyped.some(({ id }) => !targets.some((e) => e.kind === "variable" && e.variable === id));
}

function possibleTargets(e: Argument): readonly Argument[] {
  if (e.kind === "builtin") return ["=", "\\in", "\\subseteq"].includes(e.operator) ? [e.arguments[0]] : [];
  if (e.kind === "let") return e.definitions.map(({ body }) => body);
  return "arguments" in e ? e.arguments : [];
}
