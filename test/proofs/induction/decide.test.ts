// `decide` splits a hard query into cases.
import { expect, test } from "vitest";
import { decide } from "../../../src/proofs/induction/decide.ts";
import { createSolver } from "../../../src/solver/index.ts";
import { not, type Term, TermTable } from "../../../src/solver/term/term-table.ts";
import { pigeonhole } from "../../solver/circuits.ts";

test("a hard query is decided by cases", async () => {
  const table = new TermTable();
  const solver = await createSolver("sat", table);
  const [a, b] = [table.fresh(), table.fresh()];
  const hard = (): Term => pigeonhole(table, 8); // unsatisfiable, but only after many conflicts
  const byTruthOf = (t: Term): readonly (readonly Term[])[] => [[t], [not(t)]];
  /** A query that may be split on the truth of each of the terms `by`, in turn. */
  const claim = (bad: readonly Term[], ...by: readonly Term[]) => ({ bad, splits: by.map(byTruthOf) });
  const claims = {
    easy: claim([a, not(b)], a),
    impossible: claim([table.or(table.and(a, hard()), table.and(not(a), hard()))], a, b),
    whole: claim([hard()]),
    cut: claim([table.or(table.and(a, hard()), table.and(not(a), hard()))], b),
  };
  const queries: (readonly Term[])[] = [];
  const decided = await decide(Object.values(claims), async (query, terms, limits) => {
    queries.push(terms);
    // the run's time ends during one case of this query
    if (query === claims.cut && terms.includes(not(b))) return { kind: "unknown", reason: "timeout" };
    return solver.check(terms, limits);
  });
  const answers = Object.entries(claims).map(([name, query]) => [name, decided.get(query)?.answer.kind]);
  expect(Object.fromEntries(answers)).toEqual({ easy: "sat", impossible: "unsat", whole: "unsat", cut: "unknown" });
  const queryCount = (bad: readonly Term[]): number => queries.filter((terms) => terms.at(-1) === bad.at(-1)).length;
  expect(queryCount(claims.impossible.bad)).toBeGreaterThanOrEqual(3);
  expect(queryCount(claims.easy.bad)).toBe(1);
  expect(queryCount(claims.whole.bad)).toBe(1); // it has no split
  expect(queryCount(claims.cut.bad)).toBe(3); // the whole query, and its two cases
});

test("one satisfiable case is enough", async () => {
  const table = new TermTable();
  const parts = [table.fresh(), table.fresh(), table.fresh()];
  const claim = { bad: [table.fresh()], splits: [parts.map((t) => [t])] };
  const queries: Term[] = [];
  const decided = await decide([claim], async (_, terms) => {
    queries.push(terms[0]);
    if (terms.length === 1) return { kind: "unknown", reason: "timeout" };
    return terms[0] === parts[1] ? { kind: "sat", model: new Map() as never } : { kind: "unsat", core: [] };
  });
  expect(decided.get(claim)?.answer.kind).toBe("sat");
  expect(queries).toEqual([claim.bad[0], parts[0], parts[1]]); // the last case is not queried
});
