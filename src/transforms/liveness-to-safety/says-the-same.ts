import type { LocalId } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import type { Monitor } from "./monitor.ts";

/** Whether the text of a monitor, which was read again, means what it is to mean. `expected`: the same monitor, made
 *  anew from the spec's formulas as they are in the program that was read. This checks printing and parsing only:
 *  a fault in the reduction itself is in both monitors. */
export function saysTheSame(monitor: Monitor, expected: Monitor, read: Lowered): boolean {
  return (
    monitor.lines.join("\n") === expected.lines.join("\n") &&
    expected.pieces.every(({ name, parameters, expr }) => {
      const definition = read.find(name);
      if (definition === null || definition.parameters.length !== parameters.length) return false;
      const locals = new Map<LocalId, LocalId>(parameters.map((p, i) => [p.id, definition.parameters[i].id]));
      return sameExpression(expr, definition.body, locals);
    })
  );
}
