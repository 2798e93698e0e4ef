import type { Program } from "../../core/ir/ir.ts";
import type { Machine } from "../../eval/symbolic/index.ts";
import { Feasibility } from "../../eval/unrolling/feasibility.ts";
import { createMachine } from "../../eval/unrolling/create-machine.ts";
import type { ProveOptions } from "./prove-options.ts";

/** The evaluator of a proof. Its results leave out values that no state of the shapes has, so they are valid only
 *  together with the facts about all these states (`Machine.suppose`). IC3 needs bits, whichever encoding was chosen. */
export function proofMachine(program: Program, options: Pick<ProveOptions, "profiler">, unfoldings: number): Machine {
  const machine = createMachine(program, "bits", { unfoldings }, options.profiler ?? null);
  const feasibility = new Feasibility(machine.m.terms);
  machine.feasible = (conditions) => feasibility.feasible(conditions);
  machine.suppose = (facts) => {
    for (const t of facts) feasibility.assert(t);
  };
  return machine;
}
