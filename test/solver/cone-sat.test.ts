// Searching only the cone of influence of each query changes no answer.
import { expect, test } from "vitest";
import { CnfWriter, role } from "../../src/solver/cnf.ts";
import { ConeSat } from "../../src/solver/cone-sat.ts";
import { satSolver } from "../../src/solver/sat-solver.ts";
import { Evaluator } from "../../src/solver/term/evaluate.ts";
import { FALSE, not, type Term, TermTable, TRUE } from "../../src/solver/term/term-table.ts";
import { isLong } from "../long-checks.ts";
import { pigeonhole, randomSource, randomTerms } from "./circuits.ts";

test.each([0, 100])("cones from %i variables on change no answer on random circuits", async (minVariables) => {
  const seen = { sat: 0, unsat: 0 };
  for (let seed = 0; seed < (isLong ? 2000 : 25); seed++) {
    const [table, random] = [new TermTable(), randomSource(seed)];
    const inputs = Array.from({ length: 12 }, () => table.fresh());
    const terms = randomTerms(table, random, inputs, 300).filter((t) => t !== TRUE && t !== FALSE);
    const pick = (): Term => (random(2) === 0 ? not : (t: Term) => t)(terms[random(terms.length)]);
    const asserted: Term[] = [];
    const cone = new ConeSat({ stableFirst: true }, minVariables);
    const [cnf, plainSolver] = [new CnfWriter(table, cone), satSolver(table)];
    // whether the circuit's inputs in the model satisfy the assertions and the query
    const isModelOf = (query: readonly Term[]): boolean => {
      const boolean = (node: number): boolean => cnf.variableOf(node) !== 0 && cone.sat.value(cnf.variableOf(node));
      const model = new Evaluator(table, { boolean, integer: () => 0n });
      return [...asserted, ...query].every((t) => model.truth(t));
    };
    // each round adds an assertion, and checks the answers, models and cores of ten queries
    for (let round = 0; round < 4; round++) {
      const fact = table.any([pick(), pick(), pick()]);
      cnf.assert(fact);
      plainSolver.assert(fact);
      asserted.push(fact);
      for (const query of Array.from({ length: 10 }, () => [pick(), pick(), pick()])) {
        const literals = query.map((t) => cnf.assumption(t));
        const answer = cone.solve(literals, {});
        expect(answer, `seed ${seed}`).toBe((await plainSolver.check(query)).kind);
        if (answer === "sat") expect(isModelOf(query), `seed ${seed}`).toBe(true);
        else {
          const core = cone.sat.core().map((literal) => query[literals.indexOf(literal)]);
          expect((await plainSolver.check(core)).kind, `seed ${seed}`).toBe("unsat");
          cnf.assert(not(table.all(query)), role.lemma);
        }
        seen[answer === "sat" ? "sat" : "unsat"]++;
      }
    }
  }
  // each kind of result must have occurred often enough
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});

test.each([{ conflicts: 50 }, { propagations: 500 }])("a query ends at the limit %o", (limits) => {
  const table = new TermTable();
  const cone = new ConeSat({}, 0);
  expect(cone.solve([new CnfWriter(table, cone).assumption(pigeonhole(table, 8))], limits)).toBe("unknown");
});
