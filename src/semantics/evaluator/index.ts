// The explicit evaluator: expressions of the IR over concrete states, compiled once to JavaScript. Input: a Program.
// Output: values, initial states, successors; errors are TLC's, of `catalogue.ts`, with the place and the operators on
// the way.
// Start reading at `evaluator.ts`, then `compile/expr.ts` and `compile/action.ts`; `runtime/` is what generated code
// calls. `judge.ts` says what is wrong with a state or a step.
export type { Registers } from "./runtime/surroundings.ts";
export { createEvaluator, type Evaluator, type EvaluatorOptions, type Successor } from "./evaluator.ts";
export { EvaluationError, isAssertion, isAbandoned, isUndefinedValue, isUnlistable } from "./evaluation-error.ts";
export { evaluationCatalogue, evaluationDiagnostic } from "./catalogue.ts";
export {
  createAfterAssumptions,
  createBeforeAssumptions,
  createLevelled,
  createMidway,
  lackingRegisters,
  type Levelled,
  type Moment,
  setConstantRegisters,
} from "./levelled.ts";
export { searchConfig } from "./search-config.ts";
export { Judge, type Tell, truthOf } from "./judge.ts";
export { replay } from "./replay.ts";
export { witnessesIn } from "./witnesses.ts";
export { type Choices, StepSampler } from "./runtime/step-sampler.ts";
export { attempt, demand } from "./runtime/demand.ts";
export { Sampler } from "./runtime/sampler.ts";
export { type Interchange, type Twins, type Variants, Asymmetry } from "./runtime/asymmetry.ts";
export { unsupportedConstruct } from "./unsupported-construct.ts";
export { valueConjuncts } from "./value-conjuncts.ts";
