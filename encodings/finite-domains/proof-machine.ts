import type { Program } from "../../src/core/ir/ir.ts";
import type { Limits, Machine } from "../tla/index.ts";
import { Feasibility } from "../unrolling/feasibility.ts";
import { createMachine } from "../unrolling/create-machine.ts";
import type { Profiler } from "../../src/core/profile/index.ts";

/** Returns the symbolic evaluator for a proof over finite domains. It always encodes integers as bits, which IC3 needs.
 *
 *  It prunes the values that are infeasible under the facts passed to `Machine.suppose`, so its results are valid only
 *  together with those facts. */
export function proofMachine(program: Program, limits: Partial<Limits>, profiler?: Profiler): Machine {
  const machine = createMachine(program, "bits", limits, profiler);
  const feasibility = new Feasibility(machine.m.terms);
  machine.feasible = (conditions) => feasibility.feasible(conditions);
  machine.suppose = (facts) => {
    for (const fact of facts) feasibility.assert(fact);
  };
  return machine;
}
