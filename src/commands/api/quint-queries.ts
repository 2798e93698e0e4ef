// The queries that only Quint's command line needs.
import { ObservingStepper, type TestBehaviour } from "../../analysis/test-generation/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Trace } from "../../core/trace/index.ts";
import { createEvaluator, truthOf } from "../../semantics/evaluator/index.ts";
import { fitTrace, replayTrace } from "../../semantics/replay/index.ts";
import { type Model, pose, resolve } from "../../frontend/model/index.ts";
import { wrongWith } from "../../semantics/verdict/check-assumptions.ts";
import { abandonAfter } from "../../runtime/index.ts";

/** Returns the names of the assumptions that evaluate to FALSE within a second of work each. */
export function falseAssumptions({ lowered }: Model): readonly string[] {
  if (lowered === null) return [];
  const { program } = lowered;
  return program.assumptions
    .filter((one) => abandonAfter(1, () => wrongWith(one, createEvaluator(program)))?.code === "E534")
    .map(({ name }) => name);
}

/** Evaluates a definition in the last state of a trace, or on its last step if it is an action. Returns null if it has
 *  no truth value there. The trace may order its variables differently. */
export function isTrueAtEnd({ lowered }: Model, name: string, trace: Trace): boolean | null {
  const formula = lowered && resolve(lowered, "invariant", name).expr;
  if (lowered === null || formula === null) return null;
  const columns = lowered.program.variables.map((variable) => trace.variables.indexOf(variable.name));
  const count = lowered.find(name)?.level === 2 ? 2 : 1;
  if (columns.includes(-1)) return null;
  if (trace.states.length < count) return true; // no step violates the action
  const [state, next = null] = trace.states.slice(-count).map(({ values }) => columns.map((i) => values[i]));
  const truth = truthOf(createEvaluator(lowered.program), formula, state, next);
  return typeof truth === "boolean" ? truth : null;
}

/** Whether a trace violates no check of a model. The trace may order its variables differently. */
export function satisfiesChecks(model: Model, trace: Trace): boolean {
  const { problem } = pose(model);
  if (problem === null) return false;
  const fitted = fitTrace(problem.program, trace).trace;
  return fitted !== null && replayTrace(problem, fitted).violations.length === 0;
}

/** Returns the invariants that are false, or cannot be evaluated, in some state of a trace. */
export function violatedIn(model: Model, { states }: Trace): readonly string[] {
  const { problem } = pose(model);
  if (problem === null) return [];
  const evaluator = createEvaluator(problem.program);
  return checksOf(problem, "required", "state")
    .filter((check) => states.some(({ values }) => truthOf(evaluator, check, values, null) !== true))
    .map(({ name }) => name);
}

/** Returns the path through Init or Next to each state of a trace of the model; undefined if a step is not found. */
export function routesAlong(model: Model, { states }: Trace): TestBehaviour["routes"] {
  const { problem } = pose(model);
  if (problem === null || problem.init === null || problem.next === null) return undefined;
  const { init, next } = problem;
  return new ObservingStepper({ ...problem, init, next }, 1, new Set()).routesTo(states) ?? undefined;
}
