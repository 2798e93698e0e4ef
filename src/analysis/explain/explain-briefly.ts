import type { Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { Trace } from "../../core/trace/index.ts";
import { hasSummary } from "../../core/value/summary.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { flowOf } from "./flow.ts";
import { guardsOf } from "./guards.ts";
import { makeScene } from "./scene.ts";
import { takenAction } from "./taken-part.ts";
import { readsOf } from "./reads.ts";
import { hasBadPrefix } from "./why-bad-prefix.ts";
import { propertyOf, type Why, whyOf } from "./why.ts";

/** The part of a counterexample to induction that a reader needs for the next lemma. */
export interface BriefExplanation {
  /** Why the last state or step is an error. Null if finding that out takes too long. */
  readonly why: Why | null;
  /** The variables that the violated conjunct mentions, that the guards of the steps read, or that flow into the
   *  violation. All variables if that is not known. */
  readonly variables: readonly string[];
}

/** Explains the end of a short counterexample within `tuning.budgets.pageExplanation`, with the explicit evaluator. */
export function explainBriefly(problem: Problem, verdict: Counterexample, sources: Sources): BriefExplanation {
  const withinBudget = <T>(run: () => T): T | null => abandonAfter(tuning.budgets.pageExplanation, run) ?? null;
  const why = withinBudget(() => whyOf(problem, verdict, sources));
  const relevant =
    why?.kind === "property" ? withinBudget(() => relevantVariables(problem, verdict, why, sources)) : null;
  const { variables } = verdict.trace;
  if (relevant === null || relevant.size === 0) return { why, variables };
  return { why, variables: variables.filter((_, index) => relevant.has(index)) };
}

/** Returns why an invariant or an action property is violated, or a temporal property by a bad prefix, if that is found
 *  at once. Null for other errors, and for a trace that omits a variable or a value. */
export function whyViolated(problem: Problem, verdict: Counterexample, sources: Sources): Why | null {
  if (verdict.kind !== "violated") return null;
  const { trace, property } = verdict;
  if (verdict.of === "liveness")
    return atOnce(problem, trace, () =>
      hasBadPrefix(problem, trace, property) ? whyOf(problem, verdict, sources) : null,
    );
  return propertyOf(problem, verdict) === null ? null : atOnce(problem, trace, () => whyOf(problem, verdict, sources));
}

/** Like `whyViolated`, for a deadlock. */
export function whyDeadlocked(problem: Problem, verdict: Counterexample, sources: Sources): Why | null {
  if (verdict.kind !== "deadlock" || verdict.trace.states.length === 0) return null;
  return atOnce(problem, verdict.trace, () => whyOf(problem, verdict, sources));
}

function atOnce(problem: Problem, { variables, states }: Trace, explain: () => Why | null): Why | null {
  const isWhole = variables.length === problem.program.variables.length;
  if (!isWhole || states.slice(-2).some(({ values }) => values.some(hasSummary))) return null;
  return abandonAfter(tuning.budgets.starvation, explain) ?? null;
}

/** Returns the indices of the variables that `BriefExplanation.variables` describes. */
function relevantVariables(problem: Problem, verdict: Counterexample, why: Why, sources: Sources): ReadonlySet<number> {
  const { program, next } = problem;
  const { states } = verdict.trace;
  const conjunct = propertyOf(problem, verdict)?.property;
  const guardReads = states.slice(1).flatMap(({ values, action }, i) => {
    if (next === null) return [];
    const scene = makeScene(program, sources, states[i].values, values, i + 1);
    const { part: taken, sets: quantifiedSets } = takenAction(scene, next, action);
    return [...quantifiedSets.flatMap((set) => readsOf(scene, set)), ...guardsOf(scene, taken)];
  });
  const dataFlow = flowOf(problem, verdict.trace, why.reads).flatMap(({ places }) => places);
  return new Set([
    ...(conjunct === undefined ? [] : mentionedVariables(program, conjunct.expr)),
    ...[...guardReads, ...dataFlow].map(({ variable }) => variable),
  ]);
}
