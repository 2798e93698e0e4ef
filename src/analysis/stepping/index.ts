// stepping: the steps that can extend a behaviour. Input: a problem and a finite behaviour, which may be empty. Output:
// its `Choice`s, each with a text that selects it, and the failing guards of the other actions. Only the explicit
// evaluator is used. Start reading at `list-choices.ts`.
export { disabledByFormula, disabledByName, whollyDisabled } from "./disabled-steps.ts";
export { type Choice, choicesNamed, choicesOf, distinctSteps, listChoices, successorsWithin } from "./list-choices.ts";
