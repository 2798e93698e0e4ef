// The checker of the SAT solver's refutations.
import { expect, test } from "vitest";
import { CnfWriter } from "../../src/solver/cnf.ts";
import { createSolver } from "../../src/solver/index.ts";
import { ProofChecker } from "../../src/solver/proof-checker.ts";
import { evaluate } from "../../src/solver/term/evaluate.ts";
import { FALSE, not, type Term, TermTable, TRUE } from "../../src/solver/term/term-table.ts";
import { TranslationChecker } from "../../src/solver/translation-checker.ts";
import { pigeonhole, randomSource, randomTerms } from "./circuits.ts";

/** A checker that is given the translation of each term, as by the solver. */
class TermChecker extends ProofChecker {
  readonly #cnf: CnfWriter;

  constructor(table: TermTable) {
    super(table);
    let variables = 0;
    this.#cnf = new CnfWriter(table, {
      newVariable: () => ++variables,
      addClause: (literals, _, fact) =>
        this.translate(
          literals.map((l) => this.#cnf.termOf(l)),
          fact,
        ),
    });
  }

  override assert(term: Term): void {
    super.assert(term);
    this.#cnf.assert(term);
  }

  define(term: Term): void {
    if (term !== TRUE && term !== FALSE) this.#cnf.literal(term);
  }
}

test("a clause that needs a case split is rejected, but accepted after its intermediate steps", () => {
  const table = new TermTable();
  const [a, b] = [table.fresh("a"), table.fresh("b")];
  const checker = new TermChecker(table);
  for (const [x, y] of [
    [a, b],
    [a, not(b)],
    [not(a), b],
  ])
    checker.assert(table.or(x, y));
  const both = table.and(a, b);
  checker.define(both);
  expect(() => checker.derive([not(both)])).toThrow("follows from those before");
  // a /\ b follows, but unit propagation shows that only once `a` is derived
  expect(checker.implies([both])).toBe(false);
  checker.derive([a]);
  expect(checker.implies([both])).toBe(true);
  // the empty clause is implied only if the assertions are contradictory
  expect(checker.implies([])).toBe(false);
  checker.assert(not(both));
  expect(checker.implies([])).toBe(true);
});

test("deleting a clause keeps the values that it has fixed", () => {
  const table = new TermTable();
  const [a, b, c] = [table.fresh("a"), table.fresh("b"), table.fresh("c")];
  const checker = new TermChecker(table);
  // a \/ b follows by cases of c only
  const [first, second] = [table.or(c, table.or(a, b)), table.or(not(c), table.or(a, b))];
  checker.assert(first);
  checker.assert(second);
  checker.derive([c, a, b]);
  checker.derive([a, b]);
  checker.assert(not(a));
  checker.delete([b, a]);
  expect(checker.implies([b])).toBe(true);
});

test("clauses are implied only where truth tables say so", () => {
  let implied = 0;
  for (let seed = 1; seed <= 200; seed++) {
    const random = randomSource(seed);
    const table = new TermTable();
    const inputs = Array.from({ length: 6 }, () => table.fresh());
    const terms = randomTerms(table, random, inputs, 25);
    const pick = (): Term => (terms[random(terms.length)] ^ random(2)) as Term; // either polarity of a term
    const checker = new TermChecker(table);
    const asserted = [table.or(pick(), pick()), table.or(pick(), pick())];
    for (const t of asserted) checker.assert(t);
    for (let round = 0; round < 20; round++) {
      const clause = [pick(), pick()];
      for (const t of clause) checker.define(t);
      expect(checker.implies(clause, [pick(), pick()])).toBe(checker.implies(clause));
      if (!checker.implies(clause)) continue;
      implied++;
      // each row of the truth table assigns the six inputs by its bits
      for (let row = 0; row < 64; row++) {
        const value = (t: Term): boolean =>
          evaluate(table, t, {
            boolean: (node) => ((row >> inputs.findIndex((i) => i >> 1 === node)) & 1) === 1,
            integer: () => 0n,
          });
        expect(!asserted.every(value) || clause.some(value), `seed ${seed} round ${round} row ${row}`).toBe(true);
      }
      checker.derive(clause);
      if (random(2) === 0) checker.delete(clause);
    }
  }
  expect(implied).toBeGreaterThan(200); // so the test is not vacuous
});

test("a clause of a translation is accepted only where truth tables say so", () => {
  const accepted = { definitions: 0, assertions: 0 };
  for (let seed = 1; seed <= 200; seed++) {
    const random = randomSource(seed);
    const table = new TermTable();
    const inputs = Array.from({ length: 4 }, () => table.fresh());
    const terms = randomTerms(table, random, inputs, 8);
    const pick = (): Term => (terms[random(terms.length)] ^ random(2)) as Term; // either polarity of a term
    const rows = Array.from(
      { length: 16 },
      (_, row) =>
        (t: Term): boolean =>
          evaluate(table, t, {
            boolean: (node) => ((row >> inputs.findIndex((i) => i >> 1 === node)) & 1) === 1,
            integer: () => 0n,
          }),
    );
    const checker = new TranslationChecker(table);
    const asserted = table.and(pick(), pick());
    checker.assert(asserted);
    for (let round = 0; round < 200; round++) {
      const clause = Array.from({ length: random(5) }, pick);
      const fact = random(2) === 0 ? undefined : pick();
      if (!checker.accepts(clause, fact)) continue;
      accepted[fact === undefined ? "definitions" : "assertions"]++;
      const isValid = rows.every((value) => (fact !== undefined && !value(asserted)) || clause.some(value));
      expect(isValid, `seed ${seed} round ${round}`).toBe(true);
    }
  }
  expect(Math.min(accepted.definitions, accepted.assertions)).toBeGreaterThan(200); // so the test is not vacuous
});

test("a clause that the terms do not imply is rejected", () => {
  const table = new TermTable();
  const [a, b, c] = [table.fresh("a"), table.fresh("b"), table.fresh("c")];
  const checker = new ProofChecker(table);
  const any = table.any([a, b, c]);
  expect(() => checker.translate([a, b, c], any)).toThrow("follows from the terms");
  checker.assert(any);
  checker.translate([a, b, c], any);
  expect(() => checker.translate([a, b], any)).toThrow("follows from the terms");
  expect(() => checker.translate([not(any), a, b])).toThrow("follows from the terms");
});

test("a refutation with thousands of conflicts has a proof", async () => {
  const table = new TermTable();
  const solver = await createSolver("sat", table, { isProving: true });
  const a = table.fresh("a");
  solver.assert(table.implies(a, pigeonhole(table, 8)));
  expect(await solver.check([not(a)])).toMatchObject({ kind: "sat" });
  expect(await solver.check([a])).toEqual({ kind: "unsat", core: [a] });
  expect(solver.statistics().conflicts).toBeGreaterThan(2000);
  expect(await solver.check([not(a)])).toMatchObject({ kind: "sat" });
  solver.dispose();
});
