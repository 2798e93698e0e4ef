import type { Induction } from "../../answer/index.ts";
import { leftToOthers, type Obligation } from "../../certificate/induction/obligation.ts";
import type { PlainAnswer } from "../../portfolio/result.ts";

/** What jobs know together that have decided obligations of one induction. Each names all of them, so one that no job has
 *  decided stays `unknown`. The rest is from the first job: `induct` says what follows. `cut`: a job that had no time for all
 *  of its own, which these were asked instead. */
export function joinObligations(answers: readonly PlainAnswer[], cut?: PlainAnswer): PlainAnswer {
  const known = answers.filter(({ details }) => details.induction !== undefined);
  if (known.length === 0) return cut ?? answers[0];
  const all = known.flatMap(({ details }) => details.induction ?? []);
  const decidedBefore = named(cut?.details.induction).filter(([, { answer }]) => answer !== "unknown");
  const obligations = new Map<string, Obligation>();
  for (const [name, obligation] of [...all.flatMap(named), ...decidedBefore]) {
    const before = obligations.get(name);
    if (before === undefined || rank(before) < rank(obligation)) obligations.set(name, obligation);
  }
  const sum = (of: (stats: PlainAnswer["stats"]) => number): number => known.reduce((n, { stats }) => n + of(stats), 0);
  return {
    ...known[0],
    stats: { solverSeconds: sum((stats) => stats.solverSeconds), terms: sum((stats) => stats.terms) },
    details: {
      induction: { ...all[0], obligations: [...obligations.values()], empty: all.flatMap(({ empty }) => empty) },
    },
  };
}

/** How much an answer to an obligation says. */
function rank({ answer, reason }: Obligation): number {
  return answer === "unknown" ? (reason === leftToOthers ? 0 : 1) : answer === "holds" ? 2 : 3;
}

/** Obligations by names that differ: those with the same words are counted. */
function named(induction: Induction | undefined): readonly (readonly [string, Obligation])[] {
  const counts = new Map<string, number>();
  return (induction?.obligations ?? []).map((o) => {
    const words = JSON.stringify([o.kind, o.conjunct.name, o.action, o.steps]);
    const count = (counts.get(words) ?? 0) + 1;
    counts.set(words, count);
    return [`${words} ${count}`, o];
  });
}
