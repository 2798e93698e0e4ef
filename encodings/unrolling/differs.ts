import { noSpan } from "../../src/base/span.ts";
import type { NamedExpr } from "../../src/core/ir/ir.ts";
import { type Machine, type StateSym, evaluate, rootContext } from "../tla/index.ts";
import { equal } from "../tla/values/equal.ts";
import { FALSE, type Term, not } from "../../src/solver/term/term-table.ts";
import type { Trace } from "../../src/core/trace/trace.ts";
import { unlistedIn } from "../tla/values/infinite.ts";

/** When a behaviour is another one than `trace`: the view (or, without one, some variable) differs in some state. */
export function differs(machine: Machine, view: NamedExpr | null, states: readonly StateSym[], trace: Trace): Term {
  const { m } = machine;
  const same: Term[] = [];
  trace.states.forEach((state, i) => {
    const concrete: StateSym = state.values.map((v) => m.ground(v));
    const there = rootContext(machine, states[i], null);
    // a trace has only outlines of total functions, so those variables and the view are ignored
    if (view === null || m.hasTotals) {
      state.values.forEach((value, v) => {
        const symbolic = states[i][v];
        if (symbolic !== null && unlistedIn(m, symbolic) === FALSE)
          same.push(equal(there, symbolic, m.ground(value), noSpan));
      });
      return;
    }
    const expected = evaluate(rootContext(machine, concrete, null), view.expr);
    same.push(equal(there, evaluate(there, view.expr), expected, view.span));
  });
  return not(m.terms.all(same));
}
