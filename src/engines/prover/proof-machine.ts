import type { Program } from "../../core/ir/ir.ts";
import type { Machine } from "../../eval/symbolic/index.ts";
import { Feasibility } from "../../eval/unrolling/feasibility.ts";
import { createMachine } from "../../eval/unrolling/create-machine.ts";
import type { ProveOptions } from "./prove-options.ts";

/**
 * Returns the symbolic evaluator of a proof. Its results omit values that no state within the finite domains has, so
 * they are valid only together with the facts about those states (`Machine.suppose`). It always uses bits, which IC3
 * needs, whichever encoding was chosen.
 */
export function proofMachine(program: Program, options: Pick<ProveOptions, "profiler">, unfoldings: number): Machine {
  const machine = createMachine(program, "bits", { unfoldings }, options.profiler ?? null);
  const feasibility = new Feasibility(machine.m.terms);
  machine.feasible = (conditions) => feasibility.feasible(conditions);
  machine.suppose = (facts) => {
    for (const t of facts) feasibility.assert(t);
  };
  return machine;
}
