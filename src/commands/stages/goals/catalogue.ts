import { type Catalogue, diagnosticsOf } from "../../../core/diagnostic/diagnostic.ts";

/** The diagnostics about premises that a run has not made true, witnesses, bad prefixes and sanity checks. */
export const premiseCatalogue = {
  W612: {
    kind: "advice",
    text: (p: { name: string; isSet: boolean; isAboutAllStates: boolean }) =>
      p.isAboutAllStates
        ? `${p.name} holds vacuously: ${p.isSet ? "this set is always empty" : "its premise is never true"}`
        : `${p.name} holds vacuously: without [], it is only about the initial states, where ${p.isSet ? "this set is empty" : "its premise is false"}`,
    hint: "is a guard or a constraint too strong, or a constant too small? To state that P never holds, write ~P",
  },
  W613: {
    kind: "advice",
    text: (p: { names: readonly string[]; steps: number }) =>
      `never exercised within ${p.steps} ${p.steps === 1 ? "step" : "steps"}, since a premise stays false: ${p.names.join(", ")}`,
    hint: "the answer says little about such a property; search deeper, or list the premises with `talus check --coverage`",
  },
  N614: {
    text: ({ names }: { names: readonly string[] }) =>
      `a limited search has neither reached nor excluded a premise of ${names.length > 6 ? `${names.slice(0, 5).join(", ")} and ${names.length - 5} more` : names.join(", ")}`,
    hint: "`talus check --coverage` lists the premises, and searches for them longer",
  },
  W616: {
    kind: "advice",
    text: (p: { name: string }) => `Next never calls the action ${p.name}, so the witness is read as a formula`,
    hint: "a step of any other action may satisfy it; add the action to Next, or put the witness in parentheses",
  },
  N619: {
    text: (p: { names: readonly string[]; length: number }) =>
      `a limited search has not decided whether up to ${p.length} steps violate ${p.names.join(", ")} whatever follows them`,
    hint: "such steps are not a counterexample without a fair continuation; `talus check --engine bounded` searches for them longer",
  },
  N620: {
    text: ({ names }: { names: readonly string[] }) =>
      `the constants switch off the ${names.length === 1 ? "action" : "actions"} ${names.join(", ")}`,
    hint: "this model says nothing about such an action; check it with other constants too",
  },
  W621: {
    kind: "advice",
    text: (p: { action: string; steps: number }) =>
      `this fairness excludes behaviours instead of forcing a step: ${p.action} is enabled ${p.steps === 0 ? "in an initial state" : `after ${p.steps} ${p.steps === 1 ? "step" : "steps"}`}, but Next does not allow it there`,
    hint: "a temporal property may hold only for that reason; add the action to Next, or give it the guards that it has in Next",
  },
  W622: {
    kind: "advice",
    text: () => "this arm of a CASE is never taken: whenever its guard is true, so is an earlier one",
    hint: "as in TLC, only the first true arm is checked; write a choice with \\/ or \\E, or put the more specific guard first",
  },
} as const satisfies Catalogue;

export const premiseDiagnostic = diagnosticsOf(premiseCatalogue);
