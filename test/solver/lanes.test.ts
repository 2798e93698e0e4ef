// The solver pool gives the same answers with any number of solvers.
import { expect, test } from "vitest";
import { createSolver, Lanes } from "../../src/solver/index.ts";
import { type Term, TermTable } from "../../src/solver/term/term-table.ts";
import { pigeonhole } from "./circuits.ts";

/** Runs twelve queries on a pool of `size` solvers. Every third is satisfiable, and the others are pigeonhole formulas
 *  of about `holes` holes. Returns the answers, and the number of solvers that were used. */
async function runQueries(
  name: "auto" | "z3",
  size: number,
  holes: number,
): Promise<readonly [readonly string[], number]> {
  const table = new TermTable();
  const make = (isApart: boolean): ReturnType<typeof createSolver> => createSolver(name, table, { isApart });
  const lanes = new Lanes(await make(false), { size, secondsAlone: 0, more: () => make(true) });
  const [a, b] = [table.fresh(), table.fresh()];
  lanes.assert(table.or(a, b));
  const queries = Array.from({ length: 12 }, (_, i): readonly Term[] =>
    i % 3 === 0 ? [a] : [a, pigeonhole(table, holes + (i % 2))],
  );
  const answers = new Map<readonly Term[], string>();
  const solvers = new Set<unknown>();
  await lanes.each(queries, async (query, solver, limits) => {
    solvers.add(solver);
    answers.set(query, (await solver.check(query, limits)).kind);
  });
  lanes.dispose();
  return [queries.map((query) => answers.get(query) ?? "none"), solvers.size];
}

test.each(["auto", "z3"] as const)("%s gives the same answers in pools of one, two and four solvers", async (name) => {
  const [alone, solversAlone] = await runQueries(name, 1, 7);
  expect(alone).toEqual(Array.from({ length: 12 }, (_, i) => (i % 3 === 0 ? "sat" : "unsat")));
  expect(solversAlone).toBe(1);
  for (const size of [2, 4]) {
    const [together, solvers] = await runQueries(name, size, 7);
    expect(together).toEqual(alone);
    expect(solvers).toBeGreaterThan(1);
  }
});

test("the SAT solver finds the same models and unsat cores in a worker as in this thread", async () => {
  const table = new TermTable();
  const [a, b, c] = [table.fresh(), table.fresh(), table.fresh()];
  const solver = await createSolver("sat", table, { isApart: true });
  solver.assert(table.xor(a, table.ite(b, c, table.and(a, c))));
  const answer = await solver.check([a, b]);
  expect(answer.kind === "sat" && [a, b, c].map((t) => answer.model.truth(t))).toEqual([true, true, false]);
  solver.assert(table.implies(a, c)); // later assertions count too
  expect(await solver.check([b, a])).toMatchObject({ kind: "unsat" });
  expect(await solver.check([a])).toMatchObject({ kind: "unsat", core: [a] });
  solver.dispose();
});

test("an error in a query ends the whole pool", async () => {
  const table = new TermTable();
  const make = (): ReturnType<typeof createSolver> => createSolver("sat", table, { isApart: true });
  const lanes = new Lanes(await make(), { size: 3, secondsAlone: 0, more: make });
  const asked: number[] = [];
  const failing = lanes.each([...Array(100).keys()], async (query, solver, limits) => {
    asked.push(query);
    await solver.check([table.fresh()], limits);
    if (query === 4) throw new Error("no");
  });
  await expect(failing).rejects.toThrow("no");
  // most of the 100 queries are never started
  expect(asked.length).toBeLessThan(50);
  lanes.dispose();
});
