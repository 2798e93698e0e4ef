/**
 * The engines that `check` runs in parallel. "explore", "walks" and "proof" have a command of their own: `explore`,
 * `simulate` and `prove`.
 */
export const engineNames = ["bounded", "explore", "walks", "proof", "chained"] as const;

export type EngineName = (typeof engineNames)[number];

/** The strategies that `prove` runs in parallel. */
export const proofEngineNames = [
  "ic3",
  "guards",
  "houdini",
  "smaller",
  "mining",
  "spacer",
  "inductive",
  "lemmas",
] as const;

export type ProofEngineName = (typeof proofEngineNames)[number];
