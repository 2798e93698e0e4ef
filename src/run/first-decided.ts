import { within } from "../runtime/within.ts";
import { isDisagreement } from "../engines/cross-check/disagreement.ts";
import type { ProveReport } from "../engines/prove/prove-options.ts";
import { secondsAlone } from "./workers.ts";

/** An invariant with more clauses is hard to read. So the second way gets extra time to find a better one: twice the time
 *  so far, up to a limit in seconds, minus the time that it had beside the first way. If the first invariant has `hopeless`
 *  clauses or more, the second way does not find a shorter one. */
const mostReadable = 7;
const hopeless = 100;
const secondsFor = { shorter: 3, moreGeneral: 10 };

export interface TwoWays {
  /** The second way can find a verdict where the first one has ended without any. */
  readonly mayHelp: boolean;
  /** The second way has a thread of its own, and does not take turns with the first one. */
  readonly isBeside: boolean;
  /** Seconds after which the second way starts; absent: `secondsAlone`. Then it is not waited for where the first one has
   *  a verdict. */
  readonly startsAfter?: number;
  /** The second way looks for a more general invariant, which is worth a longer wait, even if the first one is long. */
  readonly isMoreGeneral?: boolean;
}

/** What the first of two ways to a proof finds, or the second one, which starts a little later. `isAlone`: the first one
 *  has ended. */
export async function firstDecided(
  stop: AbortSignal,
  { mayHelp, isBeside, startsAfter, isMoreGeneral = false }: TwoWays,
  first: (signal: AbortSignal) => Promise<ProveReport>,
  second: (signal: AbortSignal, isAlone: () => boolean) => Promise<ProveReport | null>,
): Promise<ProveReport> {
  const end = new AbortController();
  const signal = AbortSignal.any([stop, end.signal]);
  const begin = performance.now();
  // a complete search is an answer, but a proof is a better one
  const isDecided = (report: ProveReport | null): report is ProveReport =>
    report !== null && !["unknown", "holds"].includes(report.verdicts[0].kind);
  const isLong = ({ certificate }: ProveReport): boolean =>
    startsAfter === undefined &&
    certificate !== null &&
    certificate.clauses > mostReadable &&
    (isMoreGeneral || certificate.clauses < hopeless);
  let isAlone = false;
  const one = first(signal).finally(() => {
    isAlone = true;
  });
  const goesOn = one.then(
    (report) => (isDecided(report) ? isLong(report) : mayHelp),
    () => false,
  );
  const other = within((startsAfter ?? secondsAlone) * 1000, goesOn, true).then((starts) =>
    starts ? second(signal, () => isAlone) : null,
  );
  const orOther = async (report: ProveReport): Promise<ProveReport> => {
    const found = isDecided(report) || !mayHelp ? null : await other;
    return isDecided(found) ? found : report;
  };
  // an error in the second way matters only where the first one has no verdict, or if it casts doubt on both
  const soon = other.catch((error: unknown) => (isDisagreement(String(error)) ? Promise.reject(error) : null));
  try {
    const decided = await Promise.race([one.then(orOther), soon.then((report) => (isDecided(report) ? report : one))]);
    if (!isDecided(decided) || !(await within(0, goesOn, false))) return decided;
    const spent = performance.now() - begin;
    const more =
      Math.min(1000 * secondsFor[isMoreGeneral ? "moreGeneral" : "shorter"], 2 * spent) -
      (isBeside ? spent - 1000 * secondsAlone : 0);
    const shorter = await within(Math.max(0, more), soon, null);
    const clauses = (report: ProveReport | null): number => report?.certificate?.clauses ?? Infinity;
    return isDecided(shorter) && clauses(shorter) < clauses(decided) ? shorter : decided;
  } finally {
    end.abort();
    await Promise.allSettled([one, other]);
  }
}

/** Of two ways in one thread, the one that is less likely to find a proof now rests for so many times as long as it has
 *  worked. */
export const restFactor = 3;

/** Lets others work for so many milliseconds. */
export function rest(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}
