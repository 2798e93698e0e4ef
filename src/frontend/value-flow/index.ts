// value-flow: finds comparisons that can never be true, by abstract interpretation. Input: a problem. Output: warnings.
// The analysis ignores guards and the order of steps, so each `Flow` includes every value that can occur. Where it does
// not know, the flow is `anyValue`, and nothing is reported. Start reading at `impossible-tests.ts`; `flow.ts` is the
// abstract domain, `interpreter.ts` the transfer functions, and `collect-sites.ts` finds assignments and comparisons.
// `disputed-values.ts` finds the expressions on whose value other tools disagree, with a sign analysis of its own.
export {
  type Dispute,
  disputeCodes,
  disputesIn,
  disputeWarnings,
  failingOnDisputes,
  isDisputeWarning,
  placeOf,
} from "./disputed-values.ts";
export { impossibleTests } from "./impossible-tests.ts";
