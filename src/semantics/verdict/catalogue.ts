import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** What makes a check that found nothing worth less than it seems. */
export const engineCatalogue = {
  W601: {
    kind: "advice",
    text: () => "no state satisfies the initial predicate, so there is no behaviour to check",
    hint: "is a conjunct of Init, or the value of a constant, too strong?",
  },
  W602: {
    kind: "advice",
    text: () => "no initial state satisfies the constraints, so no step was checked",
    hint: "states outside CONSTRAINT are checked, but not expanded",
  },
  W603: {
    kind: "advice",
    text: (p: { names: readonly string[]; steps: number | null; isShort?: boolean }) =>
      `${p.names.length === 1 ? "the action" : `${p.names.length} actions:`} ${p.names.join(", ")} cannot be taken ${p.steps === null ? "in any reachable state" : `within ${p.steps} ${p.steps === 1 ? "step" : "steps"}`}${p.isShort === true ? `, and a limited search has not reached ${p.names.length === 1 ? "it" : "them"} later` : ""}`,
    hint: "an action that is never taken is not checked; is a guard or a constraint too strong, or the bound too small?",
  },
  W608: {
    kind: "advice",
    text: (p: { names: readonly string[] }) =>
      `${p.names.length === 1 ? "the action" : `${p.names.length} actions:`} ${p.names.join(", ")} ${p.names.length === 1 ? "was" : "were"} not taken on any random walk`,
    hint: "an action that is never taken is not checked; `talus explore` shows whether it is ever enabled",
  },
  N604: {
    text: (p: { names: readonly string[]; steps: number | null }) =>
      `${p.names.join(", ")} could not have been violated${p.steps === null ? "" : ` within ${p.steps} ${p.steps === 1 ? "step" : "steps"}`}: true for every combination of the values that the variables take${p.steps === null ? "" : " up to that bound"}`,
    hint: "normal for a type invariant; otherwise try a larger bound or weaker constraints, or check whether it holds vacuously",
  },
  W606: {
    kind: "advice",
    text: (p: { names: readonly string[]; within: string | null }) =>
      p.within === null
        ? `no behaviour is fair: ${p.names.join(", ")} could not be violated`
        : `no fair behaviour stays within ${p.within}, so no lasso can violate ${p.names.join(", ")}`,
    hint: "fairness requires steps that Next or a constraint forbids; make each fair action a subaction of Next, and bound the spec with guards. An entry of talus.json can accept the model as it is",
  },
  W630: {
    kind: "housekeeping",
    text: (p: { problem: string }) => `a bug in Talus: the compiled search was discarded, because ${p.problem}`,
    hint: "the verdict comes from the interpreter; please report this with the spec",
  },
  N633: {
    text: (p: { reason: string }) => `the explicit search is not complete: ${p.reason}`,
  },
  W632: {
    kind: "advice",
    text: (p: { view: string; variables: readonly string[] }) =>
      `TLC misses this error: VIEW ${p.view} omits ${p.variables.join(", ")}, and so hides states`,
    hint: "with these variables in the VIEW, TLC finds it too",
  },
  W631: {
    kind: "housekeeping",
    text: () => "an engine has seen an error, but a limit ended the run before a trace confirmed it",
    hint: "the answer holds only as far as it says; run again with more time or memory to get the trace",
  },
  W607: {
    kind: "advice",
    text: (p: { symmetry: string; construct: string }) =>
      `SYMMETRY ${p.symmetry} is not used: it permutes values that ${p.construct} distinguishes`,
    hint: "the reduction may be unsound here, so the search explores more states; if a CHOOSE may take any value, use \\E instead",
  },
  W609: {
    kind: "advice",
    text: (p: { message: string }) => `the search went on past an undefined value: ${p.message}`,
    hint: "steps that need it were skipped, so they may hide other errors; guard the expression",
  },
  W610: {
    kind: "advice",
    text: (p: { message: string }) => `an undefined value was taken as a free choice: ${p.message}`,
    hint: "no choice violates the checks; guard the expression if it should never be undefined",
  },
  W611: {
    kind: "housekeeping",
    text: () => "this result takes the strings that the spec computes in descending order",
    hint: "TLC orders them by when it first makes them, so both directions must pass; make each CHOOSE unique, or use \\E",
  },
  W615: {
    kind: "advice",
    text: (p: { name: string; steps: number; constraint: string }) =>
      `${p.constraint} cuts off a behaviour that reaches ${p.name} in ${p.steps} ${p.steps === 1 ? "step" : "steps"}`,
    hint: "only states and steps within the constraints count; relax this one",
  },
  W617: {
    kind: "advice",
    text: (p: { name: string; steps: number; states: string }) =>
      `every continuation of ${p.steps === 0 ? "this initial state" : p.steps === 1 ? "this step" : `these ${p.steps} steps`} violates ${p.name}, but no fair one was found\n${p.states}`,
    hint: "such a prefix is a violation if all fairness is WF or SF of actions that imply Next",
  },
  W618: {
    kind: "housekeeping",
    text: (p: { about: string; states: string }) =>
      `unconfirmed: the solver's counterexample for ${p.about} could not be replayed\n${p.states}`,
    hint: "it may be real; a replay can exclude a wide range if the body of its quantifier begins with linear guards",
  },
  W605: {
    kind: "advice",
    text: (p: { name: string; whole: boolean }) =>
      `${p.whole ? "the" : "a part of the"} property '${p.name}' is a tautology`,
    hint: "is it weaker than intended, or is a constant set empty? TLC rejects some tautologies",
  },
} as const satisfies Catalogue;

export const engineDiagnostic = diagnosticsOf(engineCatalogue);
