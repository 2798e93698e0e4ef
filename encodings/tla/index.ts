// symbolic: IR -> guarded values -> formulas, without types. Input: a program, and expressions of it in a guarded
// state. Output: the value as a function of boolean variables, and the conditions under which TLC would stop with an
// error.
// Invariants: what is built from constants is `ground`; nothing here calls the explicit evaluator, so the two are
// independent witnesses. Start reading at `sym.ts`, `merge.ts` and `evaluate.ts`; then `action.ts` and `step.ts` for
// the transition relation, `targets.ts` for what may be wrong with a state or a step, `decode.ts` for the way back.
export {
  type Encoded,
  type EncodedPredicate,
  type FailureKind,
  type Limits,
  type Machine,
  type StateSym,
  Unsupported,
  endless,
  fewUnfoldings,
  isUnsupported,
  locationOf,
} from "./context.ts";
export { type Exchange, type IntegerNames, OrderMatters } from "./actions/first-choice.ts";
export { createMachine, sideMachine } from "./machine.ts";
export { evaluate, evaluateBool } from "./evaluate.ts";
export { type Step, initialStep, nextStep, rootContext, withState } from "./actions/step.ts";
export {
  type Target,
  expansionTargets,
  failing,
  predicate,
  restrictions,
  stateTargets,
  stepFails,
  stepTargets,
} from "./actions/targets.ts";
export { readsSkolem } from "./operators/choose-in-interval.ts";
export { withoutPlaceholders } from "./operators/numbered-strings.ts";
export { exceededBy } from "./unwinding.ts";
export { listSets } from "./values/list-sets.ts";
export { pruneState } from "./values/prune.ts";
export { IncomparableRecords } from "./values/rich-records.ts";
export { countRecords } from "./values/count-records.ts";
export { decode, decodeChosen, decodeState } from "./values/decode.ts";
export type { Sym } from "./values/sym.ts";
export { Expansions } from "./expansions.ts";
