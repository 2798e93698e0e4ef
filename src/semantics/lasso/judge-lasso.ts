import type { Span } from "../../base/span.ts";
import { EvaluationError, type Evaluator, replay, truthOf, witnessesIn } from "../evaluator/index.ts";
import { checksOf, withoutChecks } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import { type Lasso, NoMeaning, satisfies } from "./evaluate-lasso.ts";

/** What is true of a formula and a behaviour; `undecided`: the formula has no value there, or no meaning here. */
export type Truth =
  { readonly kind: "true" | "false" } | { readonly kind: "undecided"; readonly reason: string; readonly span: Span };

/** Whether the spec allows a behaviour: its states and steps (steps that change nothing are allowed), the
 *  constraints, and fairness. */
export type LassoJudgement =
  | { readonly kind: "accepted" }
  /** `state` counts from 0: that state, or the step to it; the number of states for the step back to the loop. */
  | { readonly kind: "rejected" | "undecided"; readonly state: number; readonly reason: string };

/** Judges the infinite behaviour that a trace with `loop` describes. The evaluator is asked about single states and
 *  steps only. */
export function judgeLasso(
  problem: Problem,
  evaluator: Evaluator,
  trace: Trace,
  atLevel: (level: number) => void,
): LassoJudgement {
  const { walk, places } = walkOf(trace);
  const replayed = replay(withoutChecks(problem, "restriction"), evaluator, walk, null, atLevel);
  if (!replayed.ok)
    return {
      kind: replayed.undecided ? "undecided" : "rejected",
      state: places[replayed.step] ?? 0,
      reason: replayed.reason,
    };
  return outside(problem, evaluator, walk.states, places, atLevel) ?? unfair(problem, evaluator, trace, atLevel);
}

/** Once through the loop of an infinite behaviour and back to its beginning, as a finite trace. Steps that change nothing
 *  are always possible, so they are left out; `places`: where in the trace its states stand. */
export function walkOf(trace: Trace): { readonly walk: Trace; readonly places: readonly number[] } {
  const { states, variables } = trace;
  const all = [...states, states[trace.loop ?? states.length - 1]];
  const places = [...all.keys()].filter(
    (i) => i === 0 || all[i].values.some((value, v) => !equalValues(value, all[i - 1].values[v])),
  );
  return { walk: { variables, states: places.map((place) => all[place]) }, places };
}

/** Whether the behaviour satisfies a formula. */
export function truthOverLasso(
  problem: Problem,
  evaluator: Evaluator,
  trace: Trace,
  formula: Expr,
  atLevel: (level: number) => void,
): Truth {
  try {
    return { kind: satisfies(lassoOf(trace), formula, problem.program, evaluator, atLevel) ? "true" : "false" };
  } catch (error) {
    if (error instanceof EvaluationError)
      return { kind: "undecided", reason: error.diagnostic.message, span: error.diagnostic.span };
    if (error instanceof NoMeaning)
      return { kind: "undecided", reason: `${error.message} cannot be evaluated`, span: error.span };
    throw error;
  }
}

/** The properties about whole behaviours that this one violates. */
export function violatedOverLasso(
  problem: Problem,
  evaluator: Evaluator,
  trace: Trace,
  atLevel: (level: number) => void,
): readonly NamedExpr[] {
  return problem.liveness.filter(
    (property) => truthOverLasso(problem, evaluator, trace, property.expr, atLevel).kind === "false",
  );
}

function lassoOf(trace: Trace): Lasso {
  return { states: trace.states.map((s) => s.values), loop: trace.loop ?? trace.states.length - 1 };
}

/** The first state or step that the constraints cut off, or that one of them has no value for. */
function outside(
  problem: Problem,
  evaluator: Evaluator,
  walk: readonly TraceState[],
  places: readonly number[],
  atLevel: (level: number) => void,
): LassoJudgement | null {
  for (const [i, { values }] of walk.entries()) {
    const state = places[i];
    for (const c of checksOf(problem, "restriction", "state")) {
      atLevel(i + 1);
      const kind = judged(truthOf(evaluator, c, values, null, witnessesIn(values)));
      if (kind !== "accepted") return { kind, state, reason: `state ${state + 1} is outside the constraint ${c.name}` };
    }
    if (i === 0) continue;
    const before = walk[i - 1].values;
    for (const c of checksOf(problem, "restriction", "step")) {
      atLevel(i);
      const kind = judged(truthOf(evaluator, c, before, values, witnessesIn([...before, ...values])));
      const reason = `the step to state ${state + 1} is outside the action constraint ${c.name}`;
      if (kind !== "accepted") return { kind, state, reason };
    }
  }
  return null;
}

function judged(truth: boolean | EvaluationError): LassoJudgement["kind"] {
  if (truth instanceof EvaluationError && truth.diagnostic.limit === true) return "undecided";
  return truth === true ? "accepted" : "rejected";
}

function unfair(
  problem: Problem,
  evaluator: Evaluator,
  trace: Trace,
  atLevel: (level: number) => void,
): LassoJudgement {
  const end = trace.states.length;
  for (const fairness of problem.fairness) {
    const truth = truthOverLasso(problem, evaluator, trace, fairness, atLevel);
    if (truth.kind === "false")
      return {
        kind: "rejected",
        state: end,
        reason: "the behaviour violates a fairness condition of the specification",
      };
    if (truth.kind === "undecided") return { kind: "undecided", state: end, reason: truth.reason };
  }
  return { kind: "accepted" };
}
