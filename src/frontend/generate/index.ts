// generate: what `Gen` of the module Apalache stands for. Input: a problem. Output: the problem in which `Gen(n)` is a
// choice from a set, and notes. Types need not be written, so the shape of a value is inferred from its uses: a guess,
// of which both evaluators then see the result, a plain `x \in S`. A verdict is about that spec, and the notes say
// which it is. Start reading at `with-generators.ts`; `infer.ts` finds shapes, `resolve-type.ts` their types.
// `with-guesses.ts` turns `Guess(S)` into a choice from S.
export { sampleConstants } from "./sample-constants.ts";
export { isGuess } from "./guess-uses.ts";
export { emptinessOf } from "./emptiness-of.ts";
export { partsUnderEnabled } from "./negative-parts.ts";
export { withChoose } from "./with-choose.ts";
export { withGuesses } from "./with-guesses.ts";
export { type Generated, withGenerators } from "./with-generators.ts";
