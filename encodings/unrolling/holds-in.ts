import type { Expr } from "../../src/core/ir/ir.ts";
import { not, type Term } from "../../src/solver/term/term-table.ts";
import { type Machine, predicate, type StateSym } from "../tla/index.ts";

/** Returns the condition that a state predicate evaluates to TRUE, without an error. */
export function holdsIn(machine: Machine, e: Expr, state: StateSym): Term {
  const { holds, fails } = predicate(machine, e, state, null);
  return machine.m.terms.and(holds, not(fails));
}
