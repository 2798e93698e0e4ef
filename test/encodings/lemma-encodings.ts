// Encodes a lemma about a set of messages with and without NOTE(by fields).
import { predicate, sideMachine } from "../../encodings/tla/index.ts";
import { createMachine } from "../../encodings/unrolling/create-machine.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { typedState } from "../../src/proofs/induction/candidate-states.ts";
import { ticksSpent } from "../../src/runtime/index.ts";
import { autoSolver } from "../../src/solver/auto-solver.ts";
import { not, type Term } from "../../src/solver/term/term-table.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

const spec = [
  "VARIABLES msgs, seen",
  'Message == [type : {"ask"}, to : 1..3, n : 0..2] \\cup [type : {"ack"}, from : 1..3, n : 0..2, log : {<<>>, <<1>>}]',
  "TypeOK == msgs \\subseteq Message /\\ seen \\in [1..2 -> 0..2]",
  "Init == TypeOK  Next == UNCHANGED <<msgs, seen>>",
  'Acked(n) == \\E a \\in msgs : a.type = "ack" /\\ a.n = n',
  "Later(a, b) == a.n > b.n",
  "Size(m) == Cardinality(DOMAIN m)",
  "Holds(P(_), m) == P(m)",
];

/** Encodes the lemma in both ways, for an arbitrary step that keeps `msgs`. `differences` lists what they disagree on. */
export async function lemmaEncodings(lemma: string) {
  const config = "INIT Init NEXT Next INVARIANT TypeOK ACTION_CONSTRAINT Lemma";
  const { problem } = pose(modelOfLines([...spec, `Lemma == ${lemma}`], config));
  if (problem === null) throw new Error(`the spec has errors: ${lemma}`);
  const [type, check] = ["TypeOK", "Lemma"].flatMap((name) => problem.checks.filter((one) => one.name === name));
  const machine = createMachine(problem.program, "bits");
  const { terms } = machine.m;
  const [before, after] = [typedState(machine, type, 0).step, typedState(machine, type, 0).step];
  const encode = (minCells: number) =>
    withTuning({ "quantifiers.minCellsByFields": minCells }, async () => {
      const start = ticksSpent();
      const side = sideMachine(machine, () => false);
      // the stuttering step fills the memos with what must not be reused
      if (lemma.includes("'")) predicate(side, check.expr, before.state, before.state);
      const { holds, fails } = predicate(side, check.expr, before.state, [before.state[0], after.state[1]]);
      return { holds: terms.and(holds, not(fails)), fails, ticks: ticksSpent() - start };
    });
  const isPossible = async (term: Term) => {
    const solver = autoSolver(terms, {});
    const { kind } = await solver.check([...before.inputs, before.taken, ...after.inputs, after.taken, term]);
    solver.dispose();
    return kind !== "unsat";
  };
  const [plain, byFields] = [await encode(256), await encode(1)];
  const differences = async () => {
    const found: string[] = [];
    for (const part of ["holds", "fails"] as const)
      if (await isPossible(terms.ite(plain[part], not(byFields[part]), byFields[part]))) found.push(part);
    return found;
  };
  return { plain, byFields, isPossible, differences };
}
