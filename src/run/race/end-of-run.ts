import {
  type EngineState,
  isBounded,
  isInexact,
  isShortest,
  refusalIn,
  strengthOf,
  violationsIn,
} from "./engine-state.ts";
import { unmet } from "../../answer/obligation.ts";

/** After the bounded search is over, the other engines have as long again, within these seconds; the most where it could
 *  not say anything. */
const patience = { least: 5, most: 60 };

/** Most seconds for looking for a shorter trace. */
const shortening = 10;

/** When a run of several engines is over, in seconds since it started: 0 for at once, `Infinity` for not yet. It is over
 *  with a complete answer, with a violation that is a shortest one, and when all have ended. A violation that may have a
 *  shorter trace gives the others as long again to find it. With a time `limit` the engines have all of it, else they
 *  wait for the bounded search and then some time more. */
export function endOfRun(states: readonly EngineState[], limit: number | null): number {
  const violations = violationsIn(states);
  if (states.every((s) => !s.isRunning) || refusalIn(states) !== undefined) return 0;
  if (violations.length > 0) {
    const first = Math.min(...violations.map((v) => v.seconds));
    return isShortest(violations[0], states) ? 0 : Math.min(limit ?? Infinity, first + Math.min(first, shortening));
  }
  const awaitsSearch = needsExplicitSearch(states);
  if (!awaitsSearch && states.some((s) => isComplete(s, states))) return 0;
  // with an error beyond the bound, no engine can say more than that the bound holds
  if (states.some((s) => s.beyond !== undefined) && states.some((s) => isBounded(s) && !isInexact(s))) return 0;
  // what is undecided is more than states, in which alone walks find errors
  if (states.some(hasSeenAll) && states.every((s) => !s.isRunning || s.engine === "walks")) return 0;
  // an explicit search that has ended without a complete answer was a sample, or has stopped at the bound
  const searched = states.find((s) => s.engine === "explore" && !s.isRunning && isBounded(s));
  if (limit !== null && (searched === undefined || !isInexact(searched))) return limit;
  const bounded = states.find((s) => s.engine === "bounded") ?? searched;
  if (bounded === undefined || bounded.isRunning) return limit ?? Infinity;
  const rest = states.some(isBounded) && !awaitsSearch ? Math.max(patience.least, bounded.seconds) : patience.most;
  return Math.min(limit ?? Infinity, bounded.seconds + Math.min(patience.most, rest));
}

/** Whether the explicit search is still at work on an obligation that no other engine can decide. */
function needsExplicitSearch(states: readonly EngineState[]): boolean {
  const isOpen = states.some(({ answer }) => unmet(answer?.obligations).some(({ kind }) => kind === "postcondition"));
  return isOpen && states.some((s) => s.engine === "explore" && s.isRunning);
}

/** Whether the engine has found no error in any reachable state, and cannot decide something besides. */
const hasSeenAll = ({ answer }: EngineState): boolean =>
  answer?.verdict.kind === "unknown" && answer.verdict.otherwise === "no error";

/** Whether the engine knows all reachable states. A VIEW hides some from the explicit search; the bounded search looks at
 *  them. */
function isComplete({ answer }: EngineState, states: readonly EngineState[]): boolean {
  if (answer === null || strengthOf(answer.verdict) !== "complete") return false;
  const { verdict } = answer;
  const isViewed = "within" in verdict && verdict.within?.some((r) => r.kind === "VIEW") === true;
  return !isViewed || !states.some((s) => s.engine === "bounded" && s.isRunning);
}
