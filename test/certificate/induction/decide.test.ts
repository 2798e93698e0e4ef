// `decide` splits a hard query into cases.
import { expect, test } from "vitest";
import { decide } from "../../../src/certificate/induction/decide.ts";
import { createSolver, Lanes } from "../../../src/solver/index.ts";
import { not, type Term, TermTable } from "../../../src/solver/term/term-table.ts";
import { pigeonhole } from "../../solver/circuits.ts";

test.each([1, 2])("a hard query is decided by cases, in %i threads", async (threads) => {
  const table = new TermTable();
  const more = (isApart: boolean): ReturnType<typeof createSolver> => createSolver("sat", table, { isApart });
  const lanes = new Lanes(await more(false), { size: threads, secondsAlone: 0, more });
  const [a, b] = [table.fresh(), table.fresh()];
  const hard = (): Term => pigeonhole(table, 8);
  const byTruthOf = (t: Term): readonly (readonly Term[])[] => [[t], [not(t)]];
  const claim = (bad: readonly Term[], ...by: readonly Term[]) => ({ bad, splits: by.map(byTruthOf) });
  const claims = {
    easy: claim([a, not(b)], a),
    impossible: claim([table.or(table.and(a, hard()), table.and(not(a), hard()))], a, b),
    whole: claim([hard()]),
    cut: claim([table.or(table.and(a, hard()), table.and(not(a), hard()))], b),
  };
  const asked: (readonly Term[])[] = [];
  const cut = new Set<Term>([not(b)]);
  const decided = await decide(Object.values(claims), lanes, async (one, terms, solver, limits) => {
    asked.push(terms);
    // simulates the end of the run's time
    if (one === claims.cut && terms.some((t) => cut.has(t))) return { kind: "unknown", reason: "timeout" };
    return solver.check(terms, limits);
  });
  lanes.dispose();
  const answers = Object.entries(claims).map(([name, one]) => [name, decided.get(one)?.answer.kind]);
  expect(Object.fromEntries(answers)).toEqual({ easy: "sat", impossible: "unsat", whole: "unsat", cut: "unknown" });
  const partsOf = (bad: readonly Term[]): number => asked.filter((terms) => terms.at(-1) === bad.at(-1)).length;
  expect(partsOf(claims.impossible.bad)).toBeGreaterThanOrEqual(3);
  expect([partsOf(claims.easy.bad), partsOf(claims.whole.bad), partsOf(claims.cut.bad)]).toEqual([1, 1, 3]);
});

test("one satisfiable case is enough", async () => {
  const table = new TermTable();
  const more = (): ReturnType<typeof createSolver> => createSolver("sat", table);
  const lanes = new Lanes(await more(), { size: 1, secondsAlone: 0, more });
  const parts = [table.fresh(), table.fresh(), table.fresh()];
  const claim = { bad: [table.fresh()], splits: [parts.map((t) => [t])] };
  const asked: Term[] = [];
  const decided = await decide([claim], lanes, async (_, terms) => {
    asked.push(terms[0]);
    if (terms.length === 1) return { kind: "unknown", reason: "timeout" };
    return terms[0] === parts[1] ? { kind: "sat", model: new Map() as never } : { kind: "unsat", core: [] };
  });
  lanes.dispose();
  expect(decided.get(claim)?.answer.kind).toBe("sat");
  expect(asked).toEqual([claim.bad[0], parts[0], parts[1]]); // the last case is not queried
});
