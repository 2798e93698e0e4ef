// bmc: bounded model checking. Input: a problem and limits. Output: evidence, with each counterexample replayed by the
// explicit evaluator. Start reading at `check-bounded.ts`, then `search.ts`; `encodings/tla/actions/targets.ts` says what
// counts as bad.
export { checkBounded } from "./check-bounded.ts";
