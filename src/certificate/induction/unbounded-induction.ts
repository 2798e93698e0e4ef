import type { Problem } from "../../core/ir/ir.ts";
import { createEvaluator } from "../../eval/explicit/index.ts";
import { NotLifted } from "../../eval/first-order/lifted.ts";
import { mentionsWideSet } from "../../eval/first-order/unenumerated.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { QuantifiedPool } from "../../solver/index.ts";
import { assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions, Part, Parts } from "./check-inductive.ts";
import { firstOrderObligations, type ObligationGroup } from "./first-order-obligations.ts";
import { GoalProver } from "./goal-prover.ts";
import { joinProofs, needsSteps } from "./join-proofs.ts";
import { isOpen, isSpent, keyOf, noDeadlock, type Obligation } from "./obligation.ts";

/** Decides the obligations up to a size. See `InductOptions` for `refuted` and `skipped`. */
type Pass = (
  size: number,
  budget: Budget,
  refuted: readonly Obligation[],
  skipped: ReadonlySet<string>,
) => Promise<Parts>;

/** Returns the obligations of the parts. Those that are undecided, or decided only up to a size, are first tried in
 *  first-order logic with arithmetic. If no proof is found soon, `partsWith` looks for larger counterexamples. The
 *  first-order proof has its own list of obligations, because a truncated part omits the actions and errors that need
 *  larger values. */
export async function decideUnbounded(
  problem: Problem,
  options: InductOptions,
  smallest: Parts,
  partsWith: Pass,
): Promise<readonly Obligation[]> {
  const { program, init, next } = problem;
  const { budget, length, onDecided } = options;
  const evaluator = createEvaluator(program);
  const assumed = assumedBy(options);
  const isTruncated = smallest.some((part) => part.isTruncated);
  const formulas = [assumed.expr, init, next, ...options.safety.map(({ expr }) => expr)].filter((e) => e !== null);
  const isEncodable = (): boolean =>
    untypedVariables(program, assumed).length === 0 && formulas.some(mentionsWideSet(evaluator));
  let parts = smallest;
  const listed = (): readonly Obligation[] => parts.flatMap((part) => part.obligations);
  const isRefuted = (): boolean => listed().some((o) => o.answer === "fails");
  const isOver = (): boolean => budget.spent() !== null;
  const { size: maxSize = 1, triesAll = false } = options;
  let size = isTruncated ? 1 : maxSize;
  // `induct` raises the size one step at a time: each size costs several times the previous one, and most
  // counterexamples are small
  const enlarge = async (workSeconds = Infinity, proved: ReadonlySet<string> = new Set()): Promise<void> => {
    const limited = (seconds: number): Budget => (seconds < Infinity ? budget.child({ workSeconds: seconds }) : budget);
    const unrefuted = limited(workSeconds);
    let refuted: Budget | undefined;
    while (size < maxSize && !isOver()) {
      const share = isRefuted() ? (refuted ??= limited(furtherWork(listed()))) : unrefuted;
      const larger = triesAll ? size + 1 : maxSize;
      const failed = listed().filter((o) => o.counterexamples.length >= options.maxErrors);
      const skipped = searchedBefore(listed());
      const found = await partsWith(larger, share, failed, new Set([...skipped, ...proved]));
      const isCut = (share.spent() !== null || hasSkipped(found, skipped)) && !isOver();
      if (isCut && !isRefuted() && !found.some((part) => part.obligations.some((o) => o.answer === "fails"))) return;
      const wasSkipped = (o: Obligation): boolean => isCut || proved.has(keyOf(o));
      parts = [
        mergeSizes(parts[0], found[0], wasSkipped),
        mergeSizes(parts[1], found[1], wasSkipped),
        mergeSizes(parts[2], found[2], wasSkipped),
      ];
      size = larger;
      if (isCut) return;
    }
  };
  if (!isTruncated && !isEncodable()) return listed();
  if (isRefuted()) await enlarge();
  if (isRefuted()) return listed();
  if (isOver()) return listed().map((o) => (isOpen(o) ? { ...o, reason: budget.spent() } : o));
  const pool = new QuantifiedPool(budget.signal, options.firstOrderWorkers ?? 1, options.secondsAlone ?? 0);
  try {
    const proof = firstOrderObligations(problem, options, evaluator);
    const groups = proof.groups.filter(({ section }) => isNeeded(section, parts, length));
    const prover = new GoalProver({ problem, options, evaluator, pool, proof, groups });
    const joined = (): readonly Obligation[] => joinProofs(parts, prover.results(), length);
    if (options.triesAll === true) {
      const onProgress = (): void => onDecided?.(joined());
      await prover.round("short", onProgress);
      if (!prover.isComplete()) await enlarge(tuning.integerProofs.earlySearch, provedSteps(joined()));
      if (isRefuted()) return joined();
      await prover.round("usual", onProgress);
      await prover.round("long", onProgress);
    } else if (!(await prover.untilFailure())) {
      await enlarge();
      return joined();
    }
    const { steps = [] } = prover.results();
    if (steps.length > 0 && steps.every((o) => o.answer === "holds")) await prover.crossCheck();
    else await enlarge(Infinity, provedSteps(joined()));
    return joined();
  } catch (error) {
    if (!(error instanceof NotLifted)) throw error;
    // the cross-check did not finish, so the proof does not count
    const reason = budget.spent() ?? error.message;
    return listed().map((o) => (isOpen(o) ? { ...o, reason } : o));
  } finally {
    pool.dispose();
  }
}

/** Returns the keys of the obligations for which an earlier run has already searched for larger counterexamples. Empty
 *  unless some obligation fails, since only then is that search optional. */
function searchedBefore(obligations: readonly Obligation[]): ReadonlySet<string> {
  const isRefuted = obligations.some((o) => o.answer === "fails");
  return new Set(obligations.filter((o) => isRefuted && o.isCached && isOpen(o)).map(keyOf));
}

/** Returns the work seconds for the search for larger counterexamples after an obligation has failed. */
function furtherWork(obligations: readonly Obligation[]): number {
  const { furtherSearch, furtherSearchAgain } = tuning.integerProofs;
  return 2 * searchedBefore(obligations).size > obligations.length ? furtherSearchAgain : furtherSearch;
}

/** Returns the keys of the consecution obligations that hold at any size, and so have no larger counterexample. */
const provedSteps = (obligations: readonly Obligation[]): ReadonlySet<string> =>
  new Set(obligations.filter((o) => o.kind === "consecution" && o.answer === "holds").map(keyOf));

const hasSkipped = (parts: Parts, skipped: ReadonlySet<string>): boolean =>
  parts.some((part) => part.obligations.some((o) => o.reason === "interrupted" && skipped.has(keyOf(o))));

function isNeeded(section: ObligationGroup["section"], parts: Parts, length: number): boolean {
  const [first, ...others] = parts.map((part) => part.obligations.filter(isOpen));
  if (section === "initiation") return first.length > 0;
  if (section === "deadlock" || parts.some((part) => part.isTruncated)) return true;
  return others.flat().some((o) => o.conjunct.name !== noDeadlock) || (first.length > 0 && needsSteps(parts, length));
}

/** Merges the results for two sizes: those of the larger part, unless only the smaller part has decided the obligation.
 *  `wasSkipped` tells whether the larger pass may have left an obligation undecided although the run continues. */
function mergeSizes<T>(smaller: Part<T>, larger: Part<T>, wasSkipped: (o: Obligation) => boolean): Part<T> {
  if (larger.result === null) return smaller;
  const before = new Map(smaller.obligations.map((o) => [keyOf(o), o]));
  // the smaller part omits an obligation that cannot fail at its size
  const isUntried = (o: Obligation): boolean =>
    wasSkipped(o) && larger.isTruncated && smaller.result !== null && isSpent(o.reason) && !before.has(keyOf(o));
  const tried = larger.obligations.filter((o) => !isUntried(o));
  const obligations = tried.map((o) => {
    const known = before.get(keyOf(o));
    if (o.answer !== "unknown" || o.size !== undefined || known === undefined) return o;
    // running out of a share of the budget is not a limit of the whole run
    const isSettled = known.answer !== "unknown" || known.size !== undefined;
    return known.answer === "fails" || (wasSkipped(o) && isSettled) ? known : { ...o, size: known.size };
  });
  return { ...larger, obligations };
}
