import type { NamedExpr } from "../../core/ir/ir.ts";
import { type Machine, type StateSym, evaluateBool, rootContext } from "../../../encodings/tla/index.ts";
import { TRUE } from "../../solver/term/term-table.ts";

/** Thrown where an evaluation would leave something out. */
class Refused extends Error {}

/** Is an invariant true of every combination of the values in `state`, whatever is asserted of them? It is evaluated
 *  once more, and as soon as something is left out because no behaviour has it, the answer is no.
 *  The answer only selects a vacuity note; no verdict may depend on it. */
export function holdsByShape(machine: Machine, invariant: NamedExpr, state: StateSym): boolean {
  const { feasible } = machine;
  const copy = [...state]; // nothing is remembered of it
  machine.levels.set(copy, machine.levels.get(state) ?? 0);
  machine.feasible = (conditions, matters) => {
    if (!feasible(conditions, matters)) throw new Refused();
    return true;
  };
  try {
    const cx = rootContext(machine, copy, null);
    return evaluateBool(cx, invariant.expr) === TRUE && cx.failures.length === 0;
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return false;
  } finally {
    machine.feasible = feasible;
  }
}
