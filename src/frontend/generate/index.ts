// generate: turns choice operators into quantifiers. Input: a problem. Output: one in which `Gen(n)`, `Guess(S)` or a
// random operator is the variable of an `\E`, so that both evaluators see a plain choice from a set. `hoist-choices.ts`
// is the pass for all three. Types need not be written, so the set of `Gen` is inferred from its uses, and a note shows
// it. Start reading at `with-generators.ts`; `infer.ts` finds types, and `generated-set.ts` their sets.
export type { ChoiceRules } from "./choice-rules.ts";
export { emptinessOf } from "./emptiness-of.ts";
export { type Hoisted, hoistChoices } from "./hoist-choices.ts";
export { partsUnderEnabled } from "./parts-under-enabled.ts";
export { sampleConstants } from "./sample-constants.ts";
export { shareDrawnSets } from "./share-drawn-sets.ts";
export { unused } from "./value-hoister.ts";
export { withChoose } from "./with-choose.ts";
export { type Generated, withGenerators } from "./with-generators.ts";
export { isGuess, withGuesses } from "./with-guesses.ts";
export type { Annotations } from "./annotations.ts";
