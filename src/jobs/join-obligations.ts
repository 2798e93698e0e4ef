import type { Induction, Details } from "../answer/index.ts";
import { keyOf, leftToOthers, type Obligation, isSpent, unfinished } from "../certificate/induction/obligation.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";

/** Merges the results of jobs that each decided some obligations of one induction. Every job lists all obligations, so
 *  one that no job decided stays `unknown`. The other fields come from the first job; `induct` derives the verdict
 *  later. `timedOut` is the answer of a job that these jobs replace; its decided obligations are kept. */
export function joinObligations(
  answers: readonly Evidence<Details>[],
  timedOut?: Evidence<Details>,
): Evidence<Details> {
  const answered = answers.filter(({ details }) => details.induction !== undefined);
  if (answered.length === 0) return timedOut ?? answers[0];
  const inductions = answered.flatMap(({ details }) => details.induction ?? []);
  const decidedBefore = keyed(timedOut?.details.induction).filter(([, { answer }]) => answer !== "unknown");
  const obligations = new Map<string, Obligation>();
  for (const [key, obligation] of [...inductions.flatMap(keyed), ...decidedBefore]) {
    const best = obligations.get(key);
    if (best === undefined || rank(best) < rank(obligation)) obligations.set(key, obligation);
  }
  const sum = (select: (stats: Evidence["stats"]) => number): number =>
    answered.reduce((total, { stats }) => total + select(stats), 0);
  const vacuityWarnings = inductions.flatMap(({ empty }) => empty);
  const tested = answered.flatMap(({ stats }) => stats.crossCheckedActions ?? []);
  return {
    ...answered[0],
    stats: {
      solverSeconds: sum((stats) => stats.solverSeconds),
      terms: sum((stats) => stats.terms),
      ...(tested.length === 0 ? {} : { crossCheckedActions: Math.min(...tested) }),
    },
    details: { induction: { ...inductions[0], obligations: [...obligations.values()], empty: vacuityWarnings } },
  };
}

/** Orders the results of one obligation: not attempted, cut short by a limit, holds, undecided, fails. A job that has
 *  tried an obligation in vain may know that another job's encoding lacks steps, so "holds" does not override it. */
function rank({ answer, reason }: Obligation): number {
  if (answer !== "unknown") return answer === "holds" ? 2 : 4;
  if (reason === leftToOthers) return 0;
  return isSpent(reason) || reason === unfinished ? 1 : 3;
}

/** Gives each obligation a unique key. Obligations with the same description are numbered. */
function keyed(induction: Induction | undefined): readonly (readonly [key: string, obligation: Obligation])[] {
  const counts = new Map<string, number>();
  return (induction?.obligations ?? []).map((obligation) => {
    const key = keyOf(obligation);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return [`${key} ${count}`, obligation];
  });
}
