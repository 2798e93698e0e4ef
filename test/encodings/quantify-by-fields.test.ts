// NOTE(by fields): a quantifier that is encoded by classes of records has the value and the errors of the plain encoding.
import { expect, test } from "vitest";
import { predicate, sideMachine } from "../../encodings/tla/index.ts";
import { createMachine } from "../../encodings/unrolling/create-machine.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { typedState } from "../../src/proofs/induction/candidate-states.ts";
import { ticksSpent } from "../../src/runtime/index.ts";
import { autoSolver } from "../../src/solver/auto-solver.ts";
import { not, type Term } from "../../src/solver/term/term-table.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

/** Encodes the lemma in both ways, for one arbitrary state. */
async function encodings(lemma: string) {
  const lines = [
    "VARIABLES msgs, seen",
    'Message == [type : {"ask"}, to : 1..3, n : 0..2] \\cup [type : {"ack"}, from : 1..3, n : 0..2, log : {<<>>, <<1>>}]',
    "TypeOK == msgs \\subseteq Message /\\ seen \\in [1..2 -> 0..2]",
    "Init == TypeOK  Next == UNCHANGED <<msgs, seen>>",
    'Acked(n) == \\E a \\in msgs : a.type = "ack" /\\ a.n = n',
    "Later(a, b) == a.n > b.n",
    "Size(m) == Cardinality(DOMAIN m)",
    `Lemma == ${lemma}`,
  ];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANTS TypeOK Lemma"));
  if (problem === null) throw new Error("the spec has errors");
  const [type, check] = problem.checks;
  const machine = createMachine(problem.program, "bits");
  const { step } = typedState(machine, type, 0);
  const encode = (minCells: number) =>
    withTuning({ "quantifiers.minCellsByFields": minCells }, async () => {
      const before = ticksSpent();
      const { holds, fails } = predicate(
        sideMachine(machine, () => false),
        check.expr,
        step.state,
        null,
      );
      return { holds: machine.m.terms.and(holds, not(fails)), fails, ticks: ticksSpent() - before };
    });
  const isPossible = async (term: Term) => {
    const solver = autoSolver(machine.m.terms, {});
    const { kind } = await solver.check([...step.inputs, step.taken, term]);
    solver.dispose();
    return kind === "sat";
  };
  const differ = (a: Term, b: Term) => isPossible(machine.m.terms.ite(a, not(b), b));
  return { plain: await encode(256), byFields: await encode(1), isPossible, differ };
}

test.each([
  // Columns: the lemma, and whether it may be undefined.
  ['\\A m \\in msgs : m.type = "ack" => \\E p \\in msgs : p.type = "ask" /\\ p.n = m.n', false],
  ['\\A m, p \\in msgs : m.type = "ack" /\\ p.type = "ack" /\\ m.from = p.from => ~Later(m, p)', false],
  ["\\A m \\in msgs, k \\in 1..2 : seen[k] = m.n => Acked(m.n)", false],
  ["\\A m \\in msgs : \\E p \\in msgs : p # m /\\ Size(p) = Size(m)", false],
  ["\\A m \\in msgs : LET q == m IN \\E p \\in msgs : p.n < q.n", false],
  // an earlier element that decides hides the error of a later one, also of its own class
  ["\\E m \\in msgs : m.n = 1 \\/ m.to = 2", true],
  ['\\A m \\in msgs : m.type = "ask" => seen[m.to] <= m.n', true],
  ['\\A m, p \\in msgs : m.type = "ack" /\\ p.n = 0 => m.log[1] > p.from', true],
  ['\\A m \\in msgs : m.n = 0 \\/ \\E p \\in msgs : p.type = "ack" /\\ seen[p.from] = m.n', true],
])("%s has the same value and errors", async (lemma, mayFail) => {
  const { plain, byFields, isPossible, differ } = await encodings(lemma);
  expect(await isPossible(plain.fails)).toBe(mayFail);
  expect([await differ(plain.holds, byFields.holds), await differ(plain.fails, byFields.fails)]).toEqual([
    false,
    false,
  ]);
});

test("a lemma about three messages takes a tenth of the work", async () => {
  const { plain, byFields } = await encodings("\\A m, p \\in msgs : Later(m, p) => \\E q \\in msgs : q.n = m.n - 1");
  expect(10 * byFields.ticks).toBeLessThan(plain.ticks);
});
