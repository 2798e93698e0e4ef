// lasso: whether an infinite behaviour that repeats itself is allowed by the spec, and which formulas it satisfies, by
// the definitions of TLA+. Input: a trace with `loop`. Shares no code with the searches whose counterexamples it
// judges. Start reading at `judge-lasso.ts`.
export { type Atom, type Lasso, NoMeaning, prefixEvaluator } from "./evaluate-lasso.ts";
export { judgeLasso, truthOverLasso, violatedOverLasso, walkOf } from "./judge-lasso.ts";
export { confirmPrefix, confirmPrefixOf, isBadPrefix } from "./bad-prefix.ts";
export { confirmLasso } from "./confirm-lasso.ts";
