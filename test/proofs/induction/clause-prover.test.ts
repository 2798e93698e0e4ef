// Proving clauses for all actions at once changes the cost of an induction, and none of its answers.
import { expect, test } from "vitest";
import { checkInductive, type InductReport } from "../../../src/proofs/induction/check-inductive.ts";
import { describe } from "../../../src/proofs/induction/obligation.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

/** Checks a token ring whose invariant has a further conjunct. */
function check(conjunct: string, tuning: Readonly<Record<string, number>>): Promise<InductReport> {
  const lines = [
    "VARIABLES has, count",
    r`Init == has = [n \in 1..3 |-> n = 1] /\ count = 0`,
    r`Pass(n) == has[n] /\ has' = [has EXCEPT ![n] = FALSE, ![(n % 3) + 1] = TRUE] /\ UNCHANGED count`,
    r`Tick == has[3] /\ count' = (count + 1) % 5 /\ UNCHANGED has`,
    r`Next == Tick \/ \E n \in 1..3 : Pass(n)`,
    r`Types == has \in [1..3 -> BOOLEAN] /\ count \in 0..4`,
    r`Ind == Types /\ (\A n, m \in 1..3 : has[n] /\ has[m] => n = m) /\ (${conjunct})`,
  ];
  const problem = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Ind")).problem ?? expect.unreachable();
  const settings = { complete: false, perAction: true, length: 1, maxErrors: 1, view: null, isProving: true };
  const options = { ...settings, solver: "auto", encoding: "auto", candidate: problem.checks[0], safety: [] };
  return withTuning(tuning, () => checkInductive(problem, { ...options, budget: new Budget() }, silentReporter));
}

const answersOf = ({ obligations }: InductReport): readonly string[] =>
  obligations.map((o) => `${describe(o, "Ind")} ${o.answer}`);

test.each([
  { conjunct: r`has[1] \/ has[2] \/ has[3]`, failing: [] },
  { conjunct: r`\E n \in 1..3 : has[n]`, failing: [] },
  { conjunct: r`\A n \in 1..3 : has[n] => n < 3`, failing: ["Pass"] },
  { conjunct: r`has[3] => count # 4`, failing: ["Pass", "Tick"] },
  // never FALSE, but undefined once count is 4
  { conjunct: r`count = 0 \/ has[count] \/ ~has[count]`, failing: ["Tick"] },
])("the conjunct $conjunct fails under $failing", async ({ conjunct, failing }) => {
  const byAction = await check(conjunct, {});
  const failed = byAction.obligations.filter((o) => o.answer !== "holds");
  expect(failed.map((o) => o.action).sort()).toEqual(failing);
  for (const conflicts of [1, 2000]) {
    const byClause = await check(conjunct, { "clauses.minConjuncts": 1, "clauses.conflicts": conflicts });
    expect(answersOf(byClause)).toEqual(answersOf(byAction));
  }
});
