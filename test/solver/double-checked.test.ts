import { expect, test } from "vitest";
import { doubleChecked } from "../../src/solver/double-checked.ts";
import { isProgram, satSolver, type Answer, type CheckLimits, type Solver } from "../../src/solver/index.ts";
import { FALSE, type Term, TermTable } from "../../src/solver/term/term-table.ts";
import { Evaluator } from "../../src/solver/term/evaluate.ts";
import { pigeonhole } from "./circuits.ts";

/** A program that gives one answer to everything. */
function saying(answer: (assumptions: readonly Term[]) => Answer): Solver {
  return {
    name: "cadical",
    assert: () => {},
    check: async (assumptions) => answer(assumptions),
    statistics: () => ({ seconds: 0, checks: 1 }),
    dispose: () => {},
  };
}

const unsat = (assumptions: readonly Term[]): Answer => ({ kind: "unsat", core: assumptions });

test("what is true is confirmed, and what is false is corrected, for good", async () => {
  const table = new TermTable();
  const [a, b] = [table.fresh("a"), table.fresh("b")];
  const solver = doubleChecked(saying(unsat), satSolver(table));
  solver.assert(table.or(a, b));
  expect((await solver.check([table.and(a, table.implies(a, FALSE))])).kind).toBe("unsat");
  expect([solver.name, isProgram(solver.name)]).toEqual(["cadical, confirmed by talus-sat", false]);
  const answer = await solver.check([b]);
  expect(answer.kind === "sat" && answer.model.truth(b)).toBe(true);
  expect([solver.name, isProgram(solver.name)]).toEqual(["talus-sat, after a wrong answer from cadical", false]);
  expect((await solver.check([a, b])).kind).toBe("sat");
});

test("a wrong model is not an answer", async () => {
  const table = new TermTable();
  const a = table.fresh("a");
  const solver = doubleChecked(
    saying(() => ({ kind: "sat", model: new Evaluator(table, { boolean: () => false, integer: () => 0n }) })),
    satSolver(table),
  );
  solver.assert(a);
  const answer = await solver.check([]);
  expect(answer.kind === "sat" && answer.model.truth(a)).toBe(true);
});

test("after a wrong model the second solver has no time limit where none is given", async () => {
  const table = new TermTable();
  const given: CheckLimits[] = [];
  const own = satSolver(table);
  const solver = doubleChecked(
    saying(() => ({ kind: "sat", model: new Evaluator(table, { boolean: () => false, integer: () => 0n }) })),
    {
      ...saying(unsat),
      assert: (t) => own.assert(t),
      check: (assumptions, limits = {}) => {
        given.push(limits);
        return own.check(assumptions, limits);
      },
    },
  );
  solver.assert(table.fresh("a"));
  expect((await solver.check([])).kind).toBe("sat");
  expect(given).toEqual([{}]);
});

test("what takes too long to confirm is the program's word, also afterwards", async () => {
  const table = new TermTable();
  const solver = doubleChecked(saying(unsat), satSolver(table));
  solver.assert(pigeonhole(table, 12));
  expect((await solver.check([])).kind).toBe("unsat");
  expect([solver.name, isProgram(solver.name)]).toEqual(["cadical", true]);
  expect((await solver.check([table.fresh("a")])).kind).toBe("unsat");
  expect(solver.name).toBe("cadical");
});
