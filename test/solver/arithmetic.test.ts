// The solvers for terms with integers: bit-blasting at each precision, and the switch to Z3.
import { expect, onTestFinished, test } from "vitest";
import { blastingSolver } from "../../src/solver/blasting-solver.ts";
import { createSolver } from "../../src/solver/index.ts";
import { not, TermTable } from "../../src/solver/term/term-table.ts";

// Columns: the precision, and its answers to the four queries below. "small" can confirm only values near 0, and
// "skeleton" can refute only propositional contradictions.
test.each([
  ["exact", ["sat", "sat", "unsat", "unsat"]],
  ["small", ["sat", "unknown", "unknown", "unknown"]],
  ["skeleton", ["unknown", "unknown", "unknown", "unsat"]],
] as const)("%s bit-blasting gives only the answers that carry over", async (precision, expected) => {
  const table = new TermTable();
  const { value } = table.integers.fresh("x", { low: -1000n, high: 1000n });
  const [isSmall, isLarge] = [-3n, 500n].map((n) => table.integers.eq(value, table.integers.constant(n)));
  const solver = blastingSolver(table, precision);
  const queries = [[isSmall], [isLarge], [isSmall, isLarge], [isSmall, not(isSmall)]];
  const kinds: string[] = [];
  for (const query of queries) kinds.push((await solver.check(query)).kind);
  expect(kinds).toEqual(expected);
});

test("an unbounded variable moves all assertions from bit-blasting to Z3", async () => {
  const table = new TermTable();
  const { integers } = table;
  const solver = await createSolver("auto", table);
  onTestFinished(() => solver.dispose());
  const x = integers.fresh("x", { low: 0n, high: 1_000_000n });
  solver.assert(x.side);
  expect([(await solver.check([])).kind, solver.name]).toEqual(["sat", "talus-sat"]);
  const y = integers.fresh("y", { low: null, high: null }).value;
  const answer = await solver.check([integers.eq(x.value, y), integers.le(y, integers.constant(-1n))]);
  expect([answer.kind, solver.name]).toEqual(["unsat", "z3-wasm"]);
});
