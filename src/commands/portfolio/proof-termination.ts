import { tuning } from "../../runtime/index.ts";
import { type Attempt, isRefuted, ownVerdict } from "./attempt.ts";
import { isSampler } from "./roles.ts";
import { firstResultAt, graceAfter, lastResultAt, settled, type Termination } from "./termination.ts";
import { knowsOfError } from "./veto-proofs.ts";

/** A run of the provers, of which the first is the main one, ends on an error or a proof. After a proof that is not
 *  `isFinal`, it waits a while for a more general one from a smaller model. */
export function terminationOfProof(attempts: readonly Attempt[], isFinal: (attempt: Attempt) => boolean): Termination {
  const [main] = attempts;
  if (main.failure !== undefined || attempts.some(isRefuted)) return settled;
  const decided = attempts.filter(hasDecided);
  if (decided.length === 0) return withoutProof(attempts);
  const mayGeneralize = attempts.some(({ isRunning, generalizes }) => isRunning && generalizes);
  if (decided.some(isFinal) || !mayGeneralize) return settled;
  return {
    awaits: "a more general proof",
    endsAt: graceAfter(firstResultAt(decided), tuning.policy.grace.generalizing),
    isUseless: ({ generalizes }) => !generalizes,
  };
}

/** Whether a prover has ended with a proof or an error. A complete search does not count: it has no invariant. */
function hasDecided(attempt: Attempt): boolean {
  const verdict = ownVerdict(attempt);
  return !attempt.isRunning && verdict !== undefined && verdict.kind !== "unknown" && verdict.kind !== "holds";
}

/** An undecided run lasts as long as its provers do. Houdini alone has a limit, since Z3 may never end on nonlinear
 *  arithmetic. */
function withoutProof(attempts: readonly Attempt[]): Termination {
  const [main] = attempts;
  const running = attempts.filter(({ isRunning }) => isRunning);
  const isHoudiniLast = running.every((attempt) => attempt !== main && attempt.candidates === "stated");
  const lacksDomains = attempts.some(({ isRunning, domains }) => !isRunning && domains === "infers");
  const needsTrace = knowsOfError(attempts);
  return {
    awaits: "an answer",
    endsAt: isHoudiniLast ? lastResultAt(attempts) + tuning.policy.grace.long.max : Infinity,
    isUseless: (attempt) => (attempt.domains === "needs" && lacksDomains) || (isSampler(attempt) && !needsTrace),
  };
}
