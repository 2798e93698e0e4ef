import { type Attempt, isBounded, isInexact, isShortest, refusalIn, violationsIn } from "./attempt.ts";
import { strengthOf } from "./rank.ts";
import { unmet } from "../answer/obligation.ts";
import { tuning } from "../runtime/index.ts";
import { isRefuted } from "./failures.ts";

/** Returns the second of the schedule at which `check` ends: 0 for now, `Infinity` for not yet. It ends with a complete
 *  answer, with a shortest counterexample, or when all strategies have. Otherwise they get the whole time limit if there
 *  is one, else a counted budget after the search to `length` steps, which is longer while `isGuided`: guided search
 *  still finds new cells. */
export function endOfRun(states: readonly Attempt[], length: number, hasTimeLimit: boolean, isGuided = false): number {
  const { minBeyondBound, maxBeyondBound, maxShortening, maxGuided } = tuning.check;
  const violations = violationsIn(states);
  if (states.every((s) => !s.isRunning) || refusalIn(states) !== undefined) return 0;
  if (violations.length > 0) {
    const first = Math.min(...violations.map((v) => v.seconds));
    if (isShortest(violations[0], states)) return 0;
    // a trace within the bound is worth the whole budget; beyond it, as much again as the first trace took
    const thorough = states.filter((s) => s.isThorough);
    const isBoundOpen = thorough.some((s) => s.isRunning) && thorough.every((s) => s.depth < length);
    return first + (isBoundOpen ? maxShortening : Math.min(first, maxShortening));
  }
  // a success that was reported as a partial result must not outlive its refutation
  if (states.some(isRefuted) && states.some((s) => s.answer !== null && strengthOf(s.answer.verdict) !== "unknown"))
    return 0;
  const awaitsSearch = needsExplicitSearch(states);
  if (!awaitsSearch && states.some((s) => isComplete(s, states))) return 0;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (states.some((s) => s.beyond !== undefined) && states.some((s) => isBounded(s) && !isInexact(s))) return 0;
  // what is undecided is more than states, in which alone walks find errors
  if (states.some(hasSeenAll) && states.every((s) => !s.isRunning || s.engine === "walks")) return 0;
  // an explicit search that has ended without a complete answer was a sample, or has stopped at the bound
  const searched = states.find((s) => s.engine === "explore" && !s.isRunning && isBounded(s));
  if (hasTimeLimit && (searched === undefined || !isInexact(searched))) return Infinity;
  const bounded = states.find((s) => s.engine === "bounded") ?? searched ?? lastBesideWalks(states);
  if (bounded === undefined || bounded.isRunning) return Infinity;
  const rest = states.some(isBounded) && !awaitsSearch ? Math.max(minBeyondBound, bounded.seconds) : maxBeyondBound;
  return Math.max(bounded.seconds + Math.min(maxBeyondBound, rest), isGuided ? maxGuided : 0);
}

/** The strategy that ended last, once only the walks are left: they never end by themselves. */
function lastBesideWalks(states: readonly Attempt[]): Attempt | undefined {
  const others = states.filter((s) => s.engine !== "walks");
  return others.some((s) => s.isRunning) ? undefined : others.sort((a, b) => a.seconds - b.seconds).at(-1);
}

/** Whether the explicit search is still at work on an obligation that no other engine can decide. */
function needsExplicitSearch(states: readonly Attempt[]): boolean {
  const isOpen = states.some(({ answer }) => unmet(answer?.obligations).some(({ kind }) => kind === "postcondition"));
  return isOpen && states.some((s) => s.engine === "explore" && s.isRunning);
}

/** Whether the engine has found no error in any reachable state, and cannot decide something besides. */
export const hasSeenAll = ({ answer }: Attempt): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.otherwise === "no error";

/** Whether the engine knows all reachable states. A VIEW hides some from the explicit search; the bounded search looks at
 *  them. */
function isComplete({ answer }: Attempt, states: readonly Attempt[]): boolean {
  if (answer === null || strengthOf(answer.verdict) !== "complete") return false;
  const { verdict } = answer;
  const isViewed = "within" in verdict && verdict.within?.some((r) => r.kind === "VIEW") === true;
  return !isViewed || !states.some((s) => s.engine === "bounded" && s.isRunning);
}
