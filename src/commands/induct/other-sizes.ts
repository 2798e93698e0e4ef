import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { withNeighbouringSizes } from "../../proofs/sizes/neighbouring-sizes.ts";
import { notTried } from "../../proofs/sizes/obstacles.ts";
import { type ProvedSizes, provedSizes, type SizeOptions } from "../../proofs/sizes/proved-sizes.ts";
import { typeObstacles } from "../../proofs/sizes/type-obstacles.ts";
import type { ProofRun } from "../../proofs/task.ts";
import type { Induction } from "../answer/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { InductionTask } from "./pose-induction.ts";

/** Returns the other sizes for which a proved induction holds, and why it covers no more. The task's problem has only the
 *  checks that the induction has proved. */
export async function otherSizes(
  { lowered }: Model,
  task: InductionTask,
  induction: Induction,
  run: ProofRun,
  { only, generalized }: Pick<SizeOptions, "only" | "generalized">,
): Promise<ProvedSizes | undefined> {
  const { problem, candidate } = task;
  if (lowered === null) return undefined;
  const reason = whyNotTried(task, induction);
  if (reason !== null) return { anySize: notTried(reason), possible: [], isOpen: false };
  // the cross-check needs a candidate that holds in the reachable states
  const crossCheck = run.crossCheck && only === undefined;
  const options = { proved: induction.obligations, examinesGoals: true, only, generalized };
  const sizes = await provedSizes(lowered, problem, candidate, { ...run, crossCheck }, options);
  return { ...sizes, anySize: await withNeighbouringSizes(sizes.anySize, { lowered, problem, candidate, run, only }) };
}

/** Returns W792 for each type of a failed induction that rules out other sizes, so that the user learns of it before
 *  writing the lemmas. `generalized` names the constants of interest; default: all. */
export async function typeWarnings(
  task: InductionTask,
  induction: Induction,
  { budget }: ProofRun,
  generalized: readonly string[] | undefined,
): Promise<readonly Diagnostic[]> {
  // a refusal says the same of the configured sizes
  const isRefused = induction.obligations.some(({ refusal }) => refusal !== undefined);
  if (isRefused || whyNotTried(task, induction) !== null) return [];
  return (await typeObstacles(task.problem, task.candidate, budget)).flatMap(({ constants, reason, span = noSpan }) => {
    const sets = constants.filter((name) => generalized?.includes(name) ?? true);
    return sets.length === 0 ? [] : runDiagnostic("W792", { sets: sets.join(", "), reason }, span);
  });
}

function whyNotTried({ constantInit, isEquivalent }: InductionTask, induction: Induction): string | null {
  const [unchecked] = induction.uncheckedAssumptions ?? [];
  if (constantInit !== null) return `the proof covers the constants that ${constantInit.name} allows`;
  if (induction.length > 1) return "that needs an invariant that is inductive in one step";
  if (!isEquivalent) return "the candidate needs a conjunct x \\in S for each variable, in place of @type or Gen";
  return unchecked === undefined ? null : `${unchecked} could not be checked`;
}
