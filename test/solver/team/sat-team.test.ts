// Parallel SAT solving: helpers that work on announced queries, or on branches of the current one, change no answer.
import { expect, test } from "vitest";
import { Budget, uncounted, workwatch } from "../../../src/runtime/index.ts";
import { CnfWriter, role } from "../../../src/solver/cnf.ts";
import { satSolver } from "../../../src/solver/sat-solver.ts";
import { HelperSession } from "../../../src/solver/team/helper-session.ts";
import { Helpers, helperStarter, SatTeam } from "../../../src/solver/team/index.ts";
import type { JobResult, StartHelper } from "../../../src/solver/team/job.ts";
import { Evaluator } from "../../../src/solver/term/evaluate.ts";
import { FALSE, not, type Term, TermTable, TRUE } from "../../../src/solver/term/term-table.ts";
import { pigeonhole, randomSource, randomTerms } from "../circuits.ts";
import { isLong } from "../../long-checks.ts";

/** A helper in this thread, which does each job at once and fails after `jobs` of them. */
const inlineHelper =
  (jobs = Infinity): StartHelper =>
  async () => {
    const session = new HelperSession();
    let result: JobResult | null = null;
    let left = jobs;
    return {
      post: (job) => {
        result = left-- > 0 ? uncounted(() => session.run(job)) : null;
      },
      take: () => result,
      stop: () => {},
    };
  };

/** Starts helpers that take part in even the smallest query. */
async function helpersOf(count: number, start: StartHelper = inlineHelper()): Promise<Helpers> {
  const helpers = new Helpers({ count, start, budget: new Budget(), isEager: true });
  await helpers.prepare();
  return helpers;
}

test.each([1, 3])("%i helpers and the cones of the queries change no answer on random circuits", async (count) => {
  const seen = { sat: 0, unsat: 0, models: 0 };
  for (let seed = 0; seed < (isLong ? 2000 : 25); seed++) {
    const [table, random] = [new TermTable(), randomSource(seed)];
    const inputs = Array.from({ length: 12 }, () => table.fresh());
    const terms = randomTerms(table, random, inputs, 300).filter((t) => t !== TRUE && t !== FALSE);
    const pick = (): Term => (random(2) === 0 ? not : (t: Term) => t)(terms[random(terms.length)]);
    const asserted: Term[] = [];
    // whether the circuit's inputs in a model satisfy the assertions and the query
    const satisfies = (value: (variable: number) => boolean, query: readonly Term[]): boolean => {
      const boolean = (node: number): boolean => cnf.variableOf(node) !== 0 && value(cnf.variableOf(node));
      const model = new Evaluator(table, { boolean, integer: () => 0n });
      return [...asserted, ...query].every((t) => model.truth(t));
    };
    const onModel = (value: (variable: number) => boolean): void => {
      expect(satisfies(value, []), `seed ${seed}`).toBe(true);
      seen.models++;
    };
    const team = new SatTeam({ stableFirst: true, isFocused: true, helpers: await helpersOf(count), onModel });
    const [cnf, plainSolver] = [new CnfWriter(table, team), satSolver(table)];
    // each round adds an assertion, announces ten queries, and checks their answers, models and cores
    for (let round = 0; round < 4; round++) {
      const fact = table.any([pick(), pick(), pick()]);
      team.forget();
      cnf.assert(fact);
      plainSolver.assert(fact);
      asserted.push(fact);
      const queries = Array.from({ length: 10 }, () => [pick(), pick(), pick()]);
      team.expect(queries.map((query) => () => query.map((t) => cnf.assumption(t))));
      for (const query of queries) {
        const literals = query.map((t) => cnf.assumption(t));
        team.advance();
        const answer = team.solve(literals, {});
        expect(answer, `seed ${seed}`).toBe((await plainSolver.check(query)).kind);
        if (answer === "sat")
          expect(
            satisfies((variable) => team.value(variable), query),
            `seed ${seed}`,
          ).toBe(true);
        else {
          const core = team.core().map((literal) => query[literals.indexOf(literal)]);
          expect((await plainSolver.check(core)).kind, `seed ${seed}`).toBe("unsat");
        }
        if (answer === "unsat") cnf.assert(not(table.all(query)), role.lemma);
        seen[answer === "sat" ? "sat" : "unsat"]++;
      }
    }
  }
  // each kind of result must have occurred often enough
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});

/** Refutes one hard query. Returns the conflicts of the calling thread, and the counted work. */
async function refute(helpers: Helpers | undefined): Promise<{ conflicts: number; work: number }> {
  const table = new TermTable();
  const worked = workwatch();
  const solver = satSolver(table, { stableFirst: true, helpers });
  const query = pigeonhole(table, 7);
  expect(await solver.check([query])).toEqual({ kind: "unsat", core: [query] });
  helpers?.stop();
  return { conflicts: solver.statistics().conflicts, work: worked() };
}

test("helpers take over a part of a hard query", async () => {
  const [alone, helped] = [await refute(undefined), await refute(await helpersOf(3))];
  expect(helped.conflicts).toBeLessThan(0.7 * alone.conflicts);
});

test.each([2, 1])("%i threads give the same search as two helpers that answer at once", async (threads) => {
  const startHelper = helperStarter(2, threads);
  expect(startHelper).toBeDefined();
  expect(await refute(await helpersOf(2, startHelper))).toEqual(await refute(await helpersOf(2)));
});

test.each<[string, StartHelper]>([
  ["fails", inlineHelper(5)],
  ["does not start", async () => null],
  ["cannot be created", () => Promise.reject(new Error("no thread"))],
])("the solver goes on alone if a helper %s", async (_, start) => {
  const helpers = await helpersOf(2, start);
  const table = new TermTable();
  expect((await satSolver(table, { helpers }).check([pigeonhole(table, 6)])).kind).toBe("unsat");
  expect(helpers.areReady).toBe(false);
});

test.each([{ conflicts: 50 }, { propagations: 500 }])("a shared query ends at the limit %o", async (limits) => {
  const table = new TermTable();
  const team = new SatTeam({ helpers: await helpersOf(1) });
  expect(team.solve([new CnfWriter(table, team).assumption(pigeonhole(table, 8))], limits)).toBe("unknown");
});
