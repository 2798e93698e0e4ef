// `doubleChecked` confirms the answers of an external solver with the built-in one.
import { expect, test } from "vitest";
import { doubleChecked } from "../../src/solver/external/double-checked.ts";
import { isProgram, satSolver, type Answer, type CheckLimits, type Solver } from "../../src/solver/index.ts";
import { FALSE, type Term, TermTable } from "../../src/solver/term/term-table.ts";
import { Evaluator } from "../../src/solver/term/evaluate.ts";
import { withTuning } from "../override-tuning.ts";
import { pigeonhole } from "./circuits.ts";

/** A fake external solver that answers every query with `answer`. */
function fakeSolver(answer: (assumptions: readonly Term[]) => Answer): Solver {
  return {
    name: "cadical",
    assert: () => {},
    check: async (assumptions) => answer(assumptions),
    statistics: () => ({ seconds: 0, checks: 1 }),
    dispose: () => {},
  };
}

/** Claims "unsat" for any query, rightly or not. */
const unsat = (assumptions: readonly Term[]): Answer => ({ kind: "unsat", core: assumptions });

test("a correct answer is confirmed, and a wrong one switches to the built-in solver for good", async () => {
  const table = new TermTable();
  const [a, b] = [table.fresh("a"), table.fresh("b")];
  const solver = doubleChecked(fakeSolver(unsat), satSolver(table));
  solver.assert(table.or(a, b));
  expect((await solver.check([table.and(a, table.implies(a, FALSE))])).kind).toBe("unsat");
  expect([solver.name, isProgram(solver.name)]).toEqual(["cadical, confirmed by talus-sat", false]);
  // this query is satisfiable, so the fake's "unsat" is wrong
  const answer = await solver.check([b]);
  expect(answer.kind === "sat" && answer.model.truth(b)).toBe(true);
  expect([solver.name, isProgram(solver.name)]).toEqual(["talus-sat, after a wrong answer from cadical", false]);
  expect((await solver.check([a, b])).kind).toBe("sat");
});

test("a wrong model is rejected", async () => {
  const table = new TermTable();
  const a = table.fresh("a");
  const solver = doubleChecked(
    fakeSolver(() => ({ kind: "sat", model: new Evaluator(table, { boolean: () => false, integer: () => 0n }) })),
    satSolver(table),
  );
  solver.assert(a);
  const answer = await solver.check([]);
  expect(answer.kind === "sat" && answer.model.truth(a)).toBe(true);
});

test("after a wrong model, the built-in solver runs without a limit unless the caller sets one", async () => {
  const table = new TermTable();
  const receivedLimits: CheckLimits[] = [];
  const builtIn = satSolver(table);
  const solver = doubleChecked(
    fakeSolver(() => ({ kind: "sat", model: new Evaluator(table, { boolean: () => false, integer: () => 0n }) })),
    {
      ...fakeSolver(unsat),
      assert: (t) => builtIn.assert(t),
      check: (assumptions, limits = {}) => {
        receivedLimits.push(limits);
        return builtIn.check(assumptions, limits);
      },
    },
  );
  solver.assert(table.fresh("a"));
  expect((await solver.check([])).kind).toBe("sat");
  expect(receivedLimits).toEqual([{}]);
});

test("once a confirmation takes too long, the external solver is trusted", async () => {
  const table = new TermTable();
  const solver = doubleChecked(fakeSolver(unsat), satSolver(table));
  solver.assert(pigeonhole(table, 12)); // unsatisfiable, but too hard to confirm within the budget
  expect((await withTuning({ "budgets.margin": 0.1 }, () => solver.check([]))).kind).toBe("unsat");
  expect([solver.name, isProgram(solver.name)]).toEqual(["cadical", true]);
  // later answers are no longer checked
  expect((await solver.check([table.fresh("a")])).kind).toBe("unsat");
  expect(solver.name).toBe("cadical");
});
