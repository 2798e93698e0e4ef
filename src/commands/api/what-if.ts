import { Budget } from "../../runtime/index.ts";
import { nameSteps, verdictOfTrace } from "../../analysis/explain/index.ts";
import { checkBounded } from "../../engines/bmc/check-bounded.ts";
import {
  type Counterexample,
  isCounterexample,
  type Verdict,
  unknownVerdict,
} from "../../semantics/verdict/verdict.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { isState } from "../../core/ir/is-state.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import { confirmGenerated } from "../portfolio/strategies/confirm-generated.ts";
import type { Trace, TraceState } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/value.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { replayTrace, type Violation } from "../../semantics/replay/index.ts";
import { distinctSteps } from "../../analysis/stepping/index.ts";
import { readTraceExpression } from "./trace-expression.ts";
import { valuesAlong } from "./values-along.ts";

/** The queries with which a user explores alternatives to a trace, for example on its HTML page: which other steps are
 *  possible, whether the error is still reachable after them, and what an expression's value is in each state. */
export interface WhatIf {
  readonly problem: Problem;
  /**
   * Returns the successors of `before`, or the initial states for null, each with its action. Throws `EvaluationError`.
   */
  next(before: TraceState | null): readonly TraceState[];
  /** Like `next`, but labels each step with its innermost named action. */
  namedNext(before: TraceState | null): readonly TraceState[];
  /** Returns the invariants and properties that a behaviour violates, or that cannot be evaluated in it. */
  violations(path: Trace): readonly Violation[];
  /**
   * Extends the behaviour `path` by as few steps as possible, at most `length`, to the violation that `goal` shows. A
   * loop begins after the path. If there is no such extension, the verdict says how far the search went.
   */
  complete(path: Trace, goal: Trace, length: number, seconds: number): Promise<Verdict>;
  /** Evaluates an expression in each state, or says why it cannot; primed variables refer to the next state. */
  values(expression: string, trace: Trace): readonly (Value | { readonly error: string })[];
}

/** Returns the queries for a model; null if it has errors or no behaviour. */
export function whatIf(model: Model): WhatIf | null {
  const { problem, strict } = pose(model, { generators: true });
  if (problem?.init == null || problem.next === null) return null;
  const { init, next } = problem;
  const evaluator = createEvaluator(problem.program);
  const variables = problem.program.variables.map(({ name }) => name);
  const successors: WhatIf["next"] = (before) =>
    distinctSteps(before === null ? evaluator.initialStates(init) : evaluator.successors(next, before.values));
  return {
    problem,
    next: successors,
    namedNext: (before) =>
      successors(before).map((state) =>
        before === null ? state : nameSteps(problem, { variables, states: [before, state] }).states[1],
      ),
    violations: (path) => replayTrace(problem, path).violations,
    complete: async (path, goal, length, seconds) => {
      const outcome = verdictOfTrace(problem, goal);
      if (outcome.kind !== "error") return unknownVerdict("this trace shows no violation");
      const remaining = problemFrom(problem, path, outcome.verdict);
      const found = await checkBounded(remaining, searchOptions(length, seconds), silentReporter);
      const whole = mapFindings(found, (verdict) => (isCounterexample(verdict) ? withPrefix(path, verdict) : verdict));
      return verdictOf(confirmGenerated(whole, strict));
    },
    values: (expression, trace) => valuesOf(model, expression, trace),
  };
}

const searchOptions = (length: number, seconds: number): Parameters<typeof checkBounded>[1] => ({
  length,
  maxErrors: 1,
  view: null,
  seed: 1,
  findVacuous: false,
  solver: "auto",
  encoding: "auto",
  budget: new Budget({ timeoutSeconds: seconds }),
});

/** Returns the problem of reaching the goal's violation from the last state of the path. */
function problemFrom(problem: Problem, { states }: Trace, goal: Counterexample): Problem {
  const property = goal.kind === "violated" || goal.kind === "evaluation-error" ? goal.property : null;
  const isLive = goal.kind === "violated" && goal.of === "liveness";
  return {
    ...problem,
    init: isState(problem.program, states[states.length - 1].values),
    checks: problem.checks.filter((check) => check.role === "restriction" || check.name === property),
    liveness: isLive ? problem.liveness.filter(({ name }) => name === property) : [],
    postcondition: null,
    checkDeadlock: goal.kind === "deadlock",
  };
}

/** Prepends the path to the verdict's trace, which begins in the path's last state. */
function withPrefix({ states }: Trace, verdict: Counterexample): Counterexample {
  const { trace } = verdict;
  const before = states.length - 1;
  return {
    ...verdict,
    trace: {
      ...trace,
      states: [...states, ...trace.states.slice(1)],
      ...(trace.loop === undefined ? {} : { loop: trace.loop + before }),
    },
  };
}

function valuesOf(model: Model, text: string, trace: Trace): ReturnType<WhatIf["values"]> {
  const { expression, errors } = readTraceExpression(model, trace, { file: "expression", text });
  if (expression === null) return trace.states.map(() => ({ error: errors[0]?.message ?? "it is not an expression" }));
  const rows = valuesAlong(expression, trace);
  return trace.states.map((_, i) => rows[i]?.value ?? { error: rows[i]?.error?.message ?? "there is no next state" });
}
