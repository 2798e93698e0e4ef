// answer: the result of a command, as data, with its headline and exit code. The portfolio and the API build answers;
// `src/commands/report` formats them. Start reading at `answer.ts`.
export type * from "./answer.ts";
export { type EngineName, engineNames } from "./engine-names.ts";
export { exitCodeOf, exitCodes } from "./exit-code.ts";
export { hasGivenUp } from "./has-given-up.ts";
export { headline } from "./headline.ts";
export { leadSentence } from "./lead-sentence.ts";
export type { Profile } from "../../analysis/profile/index.ts";
export { unmet } from "../../semantics/verdict/obligation.ts";
export {
  type Counterexample,
  failedCheck,
  isBadPrefixVerdict,
  isCounterexample,
  isExitVerdict,
  isSuccess,
  type Success,
  type Unknown,
  unconfirmedError,
  type Verdict,
} from "../../semantics/verdict/verdict.ts";
export { type NoError, noErrorIn, verdictsOf } from "../../semantics/verdict/conclude.ts";
export { notChecked } from "../../semantics/verdict/omission.ts";
export { isAboutUndefined } from "../../semantics/verdict/error-verdict.ts";
export { isAboutVariableQuantifier } from "../../semantics/verdict/variable-quantifier.ts";
export type { LemmaTest } from "./lemma-test.ts";
export type { Witness } from "./witness.ts";
export type { ListedGoal } from "./listed-goal.ts";
