import type { Induction } from "../../answer/index.ts";
import { keyOf, leftToOthers, type Obligation } from "../../certificate/induction/obligation.ts";
import type { PlainAnswer } from "../../portfolio/result.ts";

/** Merges the results of jobs that each decided some obligations of one induction. Every job lists all obligations, so
 *  one that no job decided stays `unknown`. The other fields come from the first job; `induct` derives the verdict
 *  later. `cut` is the answer of a timed-out job that these jobs replace; its decided obligations are kept. */
export function joinObligations(answers: readonly PlainAnswer[], cut?: PlainAnswer): PlainAnswer {
  const known = answers.filter(({ details }) => details.induction !== undefined);
  if (known.length === 0) return cut ?? answers[0];
  const all = known.flatMap(({ details }) => details.induction ?? []);
  const decidedBefore = keyed(cut?.details.induction).filter(([, { answer }]) => answer !== "unknown");
  const obligations = new Map<string, Obligation>();
  for (const [name, obligation] of [...all.flatMap(keyed), ...decidedBefore]) {
    const before = obligations.get(name);
    if (before === undefined || rank(before) < rank(obligation)) obligations.set(name, obligation);
  }
  const sum = (select: (stats: PlainAnswer["stats"]) => number): number =>
    known.reduce((n, { stats }) => n + select(stats), 0);
  return {
    ...known[0],
    stats: { solverSeconds: sum((stats) => stats.solverSeconds), terms: sum((stats) => stats.terms) },
    details: {
      induction: { ...all[0], obligations: [...obligations.values()], empty: all.flatMap(({ empty }) => empty) },
    },
  };
}

/** Orders the results of one obligation: not attempted, unknown, holds, fails. */
function rank({ answer, reason }: Obligation): number {
  return answer === "unknown" ? (reason === leftToOthers ? 0 : 1) : answer === "holds" ? 2 : 3;
}

/** Gives each obligation a unique key. Obligations with the same description are numbered. */
function keyed(induction: Induction | undefined): readonly (readonly [string, Obligation])[] {
  const counts = new Map<string, number>();
  return (induction?.obligations ?? []).map((o) => {
    const key = keyOf(o);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return [`${key} ${count}`, o];
  });
}
