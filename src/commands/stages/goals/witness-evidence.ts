import type { GoalTable } from "../../../analysis/goals/index.ts";
import type { Checked, Witness } from "../../answer/index.ts";
import { plural } from "../../../base/format-count.ts";
import { noSpan, type Span } from "../../../base/span.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { evaluationDiagnostic } from "../../../semantics/evaluator/catalogue.ts";
import { unknownIn } from "../../../semantics/verdict/conclude.ts";
import { narrowed, reachedGoals } from "../../../semantics/verdict/coverage.ts";
import { errorIn, evidenceOf, refutedIn } from "../../../semantics/verdict/evidence.ts";
import type { ObligationId } from "../../../semantics/verdict/obligation.ts";
import { notChecked } from "../../../semantics/verdict/omission.ts";
import { constraintsOf, restrictionText } from "../../../semantics/verdict/restriction.ts";
import { type Finding, failedCheck, isSuccess, unknownVerdict } from "../../../semantics/verdict/verdict.ts";
import { errorsOf } from "../../portfolio/further-errors.ts";
import { required } from "../../task/list-obligations.ts";
import type { Unconcluded } from "../../runner/answer/answer-of.ts";
import type { WitnessGoal } from "./pose-witnesses.ts";

/** The searches for some witnesses so far. */
export interface WitnessSearch {
  readonly goals: readonly WitnessGoal[];
  readonly table: GoalTable;
  /** The last answer of the command's engines about the negated goals. */
  readonly searched: Checked | undefined;
}

/** Returns what follows for a goal if the main query has counted its states, as TLC does for _POSSIBLE. */
export function countedStatus(main: Checked, goal: WitnessGoal, problem: Problem): Witness["status"] {
  const status = main.obligations?.find(({ kind, name }) => kind === "possible" && name === goal.name)?.result.status;
  // a VIEW or a SYMMETRY may have hidden all of its states
  if (status === "violated" && (problem.view ?? problem.symmetry) === null) return "unreachable";
  // the count includes a state after a step that an ACTION_CONSTRAINT cuts off
  const isCertain = goal.about === "step" || checksOf(problem, "restriction", "step").length === 0;
  return status === "proved" && isCertain ? "reached" : "not reached";
}

/** Adds the witnesses to the evidence of the main query, as obligations. The evidence about its checks stays. */
export function withWitnesses(main: Checked, search: WitnessSearch): Unconcluded {
  const { goals, table, searched } = search;
  const checks = withoutCounts(main, goals);
  const results = goals.flatMap((goal) => {
    const counted = countedStatus(main, goal, table.problem);
    const witness = witnessOf(goal, table, counted === "unreachable");
    // a count suffices for the obligation, but has no trace to list
    return counted === "reached" && witness.status !== "reached" ? [] : [{ goal, witness }];
  });
  const missed = results.filter(({ witness }) => witness.status !== "reached");
  const unreachable = missed.filter(({ witness }) => witness.status === "unreachable");
  const reached = goals.filter((goal) => missed.every((one) => one.goal !== goal));
  const hasFailed = errorIn(checks) !== undefined;
  // an error of Init or Next may be the one that is known
  const specErrors = hasFailed || !searched ? [] : errorsOf(searched).filter((error) => failedCheck(error) === null);
  const errors = [...missed.flatMap(({ goal }) => errorOf(goal, table) ?? []), ...specErrors];
  const unmet = hasFailed || errors.length > 0 ? [] : missed.map((one) => findingOf(one.goal, one.witness, search));
  return {
    ...checks,
    findings: [...checks.findings, ...errors, ...unmet],
    refuted: [...refutedIn(checks), ...unreachable.map(({ goal: { name } }) => ({ kind: "possible", name }) as const)],
    covered: [...checks.covered, ...reachedGoals(reached)],
    obligations: [...(checks.obligations ?? []), ...goals.map(({ name }) => required("possible", name))],
    // without W310, since the goals are something to check
    warnings: [
      ...checks.warnings.filter(({ code }) => code !== "W310"),
      ...goals.flatMap(({ warning }) => warning ?? []),
    ],
    details: { ...checks.details, witnesses: results.map(({ witness }) => witness) },
  };
}

function witnessOf(goal: WitnessGoal, table: GoalTable, isExcluded: boolean): Witness {
  const head = { name: goal.name, about: goal.about, ...(goal.warning && { readAsFormula: true as const }) };
  const trace = table.traceOf(goal);
  if (trace !== null) return { ...head, status: "reached", trace };
  const result = table.resultOf(goal);
  const within = constraintsOf(table.problem).map((constraint) => restrictionText([constraint]));
  if (isExcluded || result.status === "unreachable") return { ...head, status: "unreachable", within };
  return { ...head, status: "not reached", depth: result.status === "reached" ? -1 : result.depth, within };
}

/** Returns the error in evaluating a goal, under the goal's name and not that of its negation. */
function errorOf(goal: WitnessGoal, table: GoalTable): Finding | null {
  const error = goal.skipsErrors === true ? undefined : table.errorOf(goal);
  if (error?.kind === "assert") return { ...error, check: goal.name };
  return error?.kind === "evaluation-error" ? { ...error, property: goal.name, isWitness: true } : null;
}

/** Returns the finding of a goal that is unreachable, or was not reached. */
function findingOf(goal: WitnessGoal, witness: Witness, { table, searched }: WitnessSearch): Finding {
  const { name, about: what, source, span } = goal;
  if (witness.status !== "not reached") {
    const diagnostic = evaluationDiagnostic("E538", { name, what, isAction: source === "action" }, span);
    const located = source === "_POSSIBLE" ? diagnostic : { ...diagnostic, span: noSpan, hint: undefined };
    return { kind: "assumption", of: "possible", name, diagnostic: located };
  }
  const limit = unknownIn(searched);
  const reason =
    table.obstacleOf(goal) ??
    obstacleOfAction(goal, table) ??
    (limit?.reason === "incomplete" ? limit.detail : undefined);
  // the checks may have been searched deeper than the goal
  const reach = witness.depth < 0 ? "" : ` in up to ${plural(witness.depth, "step")}`;
  const detail = `${name} was not reached${reach}${reason === undefined ? "" : `: ${reason}`}`;
  const unknown = { ...unknownVerdict(detail), ...(source === "_POSSIBLE" && { span }) };
  const hasPassedBound = searched !== undefined && isSuccess(searched.verdict) && witness.depth >= 0;
  return hasPassedBound || witness.depth >= table.length ? { ...unknown, cause: "bound" } : unknown;
}

function obstacleOfAction(goal: WitnessGoal, table: GoalTable): string | null {
  if (goal.source !== "action") return null;
  const advice = `write (${goal.name}) to ask for its formula`;
  if (table.errorOf(goal) !== undefined) return `its arguments cannot be compared on some step; ${advice}`;
  return goal.isPartial === true ? `recursion, a function or Gen hides some of its steps; ${advice}` : null;
}

/** Removes all that the engines of the main query have said about _POSSIBLE. */
function withoutCounts(main: Checked, goals: readonly WitnessGoal[]): Unconcluded {
  const counted = main.problem === null ? [] : checksOf(main.problem, "possible");
  const isCheck = ({ kind }: ObligationId): boolean => kind !== "possible";
  const isAt = (span: Span | undefined, places: readonly { readonly span: Span }[]): boolean =>
    places.some((place) => place.span.file === span?.file && place.span.start === span.start);
  const isAboutChecks = (finding: Finding): boolean =>
    finding.kind === "unknown"
      ? finding.cause !== "bound" || !isAt(finding.span, goals)
      : refutedIn(evidenceOf([finding])).every(isCheck);
  const isCounted = (name: string): boolean => counted.some((check) => check.name === name);
  return {
    ...main,
    findings: main.findings.filter(isAboutChecks),
    refuted: refutedIn(main).filter(isCheck),
    covered: narrowed(main.covered, isCheck),
    omissions: main.omissions.flatMap((omission) =>
      omission.reason === "unchecked" && omission.checks?.some(isCounted)
        ? notChecked(omission.checks.filter((name) => !isCounted(name)))
        : [omission],
    ),
    // W304 says that the engine skips them
    warnings: main.warnings.filter(
      ({ code, span }) => code !== "W304" || !isAt(span, main.model.config?.possible ?? []),
    ),
  };
}
