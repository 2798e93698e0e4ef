// symbolic: IR -> guarded values -> formulas, without types. Input: a program, and expressions of it in a guarded
// state. Output: the value as a function of boolean variables, and the conditions under which TLC would stop with an
// error.
// Invariants: what is built from constants is `ground`; nothing here calls the explicit evaluator, so the two are
// independent witnesses. Start reading at `sym.ts`, `merge.ts` and `evaluate.ts`; then `action.ts` and `step.ts` for
// the transition relation, `targets.ts` for what may be wrong with a state or a step, `decode.ts` for the way back.
export {
  type Context,
  type EncodedPredicate,
  type Failure,
  type FailureKind,
  type Limits,
  type Machine,
  type StateSym,
  Unsupported,
  endless,
  fewUnfoldings,
  isUnsupported,
} from "./context.ts";
export { type Exchange, OrderMatters } from "./first-choice.ts";
export { createMachine } from "./machine.ts";
export { evaluate, evaluateBool } from "./evaluate.ts";
export { type Incomplete, type Step, initialStep, nextStep, rootContext, withState } from "./step.ts";
export {
  type Target,
  expansionTargets,
  failing,
  predicate,
  restrictions,
  stateTargets,
  stepFails,
  stepTargets,
} from "./targets.ts";
export { readsSkolem } from "./choose-in-interval.ts";
export { withoutPlaceholders } from "./numbered-strings.ts";
export { exceededBy } from "./unwinding.ts";
export { listSets } from "./list-sets.ts";
export { pruneState } from "./prune.ts";
export { IncomparableRecords } from "./rich-records.ts";
export { countRecords } from "./count-records.ts";
export { decode, decodeChosen, decodeState } from "./decode.ts";
export type { Sym } from "./sym.ts";
