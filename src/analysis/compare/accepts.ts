import type { Problem } from "../../core/ir/ir.ts";
import type { EncodingName } from "../../../encodings/index.ts";
import { createSolver, type SolverName } from "../../solver/index.ts";
import { type StateSym, type Step, initialStep, isUnsupported, nextStep } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { EncodingCutShort, watchEncoding } from "../../../encodings/unrolling/watch-encoding.ts";
import type { Budget } from "../../runtime/index.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { expanded, isState } from "../../../encodings/unrolling/symbolic-states.ts";

/** What the symbolic engine says of a trace: one of the spec's, or the first state (from 0) that it cannot reach so,
 *  or why it cannot tell. */
export type Acceptance =
  | { readonly kind: "accepted" }
  | { readonly kind: "refused"; readonly state: number }
  | { readonly kind: "unknown"; readonly reason: string };

export interface AcceptanceOptions {
  readonly solver: SolverName;
  readonly encoding: EncodingName;
  /** For the encoding and the solver together. */
  readonly budget: Budget;
}

/** Unrolls the spec as bounded checking does, fixes the states of the trace one after the other, and asks whether that
 *  is satisfiable. The states before the last have to satisfy the constraints, too. A state is pruned only
 *  after it was found possible, which leaves its one value, so the formula does not grow with the trace. */
export async function acceptsTrace(problem: Problem, trace: Trace, options: AcceptanceOptions): Promise<Acceptance> {
  const { init, next } = problem;
  if (init === null || next === null || trace.states.length === 0)
    return { kind: "unknown", reason: "there is no state to fix" };
  const machine = createMachine(problem.program, options.encoding);
  const solver = await createSolver(options.solver, machine.m.terms);
  const { budget } = options;
  const assertions = new Assertions(machine, solver);
  const watch = watchEncoding(machine, budget);
  try {
    let before: StateSym | null = null;
    let step: Step = initialStep(machine, init);
    for (const [k, { values }] of trace.states.entries()) {
      machine.levels.set(step.state, k + 1);
      assertions.assert(...step.inputs, step.taken);
      assertions.assert(isState(machine, step.state, values));
      const answer = await solver.check([], { budget });
      if (answer.kind === "unknown") return { kind: "unknown", reason: answer.reason };
      if (answer.kind === "unsat") return { kind: "refused", state: k };
      if (k === trace.states.length - 1) break;
      const { state } = assertions.take(step);
      machine.levels.set(state, k + 1);
      assertions.assert(expanded(machine, problem, state, before));
      before = state;
      step = nextStep(machine, next, state);
    }
    return { kind: "accepted" };
  } catch (error) {
    if (isUnsupported(error)) return { kind: "unknown", reason: error.message };
    if (error instanceof EncodingCutShort) return { kind: "unknown", reason: error.limit };
    throw error;
  } finally {
    watch.stop();
    solver.dispose();
  }
}
