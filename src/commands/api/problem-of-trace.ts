import { assumedBy } from "../../proofs/induction/candidate-states.ts";
import { withFiniteRanges } from "../../proofs/induction/finite-ranges.ts";
import { withGreatestWitness } from "../../proofs/induction/greatest-witness.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Hypothesis, Trace } from "../../core/trace/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { replayTrace } from "../../semantics/replay/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { posedInduction } from "../induct/pose-induction.ts";

/** Returns the problem that a saved counterexample to induction is replayed against: its candidate stands for Init, and
 *  the conjuncts of the candidate and the safety properties are the checks. If the recorded conjunct is still violated,
 *  it is the only one. The problem is null if the spec no longer defines these predicates. */
export function problemOfTrace(
  given: Model,
  trace: Trace,
  { candidate, safety, conjunct }: Hypothesis,
): { readonly model: Model; readonly problem: Problem | null; readonly diagnostics: readonly Diagnostic[] } {
  const { model, task: written, diagnostics } = posedInduction(given, { candidate, safety });
  if (written === null) return { model, problem: null, diagnostics };
  const task = withFiniteRanges(written);
  const { program } = task.problem;
  const predicates = [task.candidate, ...task.safety]
    .flatMap((predicate) => splitConjuncts(program, predicate))
    .map(
      (part): Check => ({ ...part, expr: withGreatestWitness(program, part.expr), role: "required", about: "state" }),
    );
  const conjuncts = [...predicates, ...task.properties.filter(({ about }) => about === "step")];
  const init = assumedBy({ candidate: task.candidate, constantInit: task.constantInit ?? undefined }).expr;
  const withChecks = (checks: readonly Check[]): Problem => ({
    ...task.problem,
    init,
    checks: [...checksOf(task.problem, "restriction"), ...checks],
    checkDeadlock: false,
  });
  const onlyRecorded = withChecks(conjuncts.filter(({ name }) => name === conjunct).slice(0, 1));
  const isStillViolated = replayTrace(onlyRecorded, trace).violations.length > 0;
  return { model, problem: isStillViolated ? onlyRecorded : withChecks(conjuncts), diagnostics };
}
