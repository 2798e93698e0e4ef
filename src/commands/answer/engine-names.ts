/**
 * The engines that `check` runs in parallel: bounded model checking, explicit breadth-first search, random walks, the
 * search for an inductive invariant, the bounded search in chained layers, and decision diagrams. "explore", "walks"
 * and "proof" have a command of their own: `explore`, `simulate` and `prove`.
 */
export const engineNames = ["bounded", "explore", "walks", "proof", "chained", "diagrams"] as const;

export type EngineName = (typeof engineNames)[number];

/** The strategies of `prove`; `commands/portfolio/strategies.ts` has a row for each. */
export const proverNames = [
  "ic3",
  "guards",
  "houdini",
  "smaller",
  "mining",
  "spacer",
  "inductive",
  "lemmas",
  "samples",
] as const;

export type ProverName = (typeof proverNames)[number];
