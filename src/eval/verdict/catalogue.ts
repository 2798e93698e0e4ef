import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** What makes a check that found nothing worth less than it seems. */
export const engineCatalogue = {
  W601: {
    severity: "warning",
    text: () => "no state satisfies the initial predicate, so there is no behaviour to check",
    hint: "is a conjunct of Init, or the value of a constant, too strong?",
  },
  W602: {
    severity: "warning",
    text: () => "no initial state satisfies the constraints, so no step was checked",
    hint: "states outside CONSTRAINT are checked, but not expanded",
  },
  W603: {
    severity: "warning",
    text: (p: { names: readonly string[]; steps: number | null }) =>
      `${p.names.length === 1 ? "the action" : `${p.names.length} actions:`} ${p.names.join(", ")} cannot be taken ${p.steps === null ? "in any reachable state" : `within ${p.steps} ${p.steps === 1 ? "step" : "steps"}`}`,
    hint: "what was not taken was not checked; is a guard or a constraint too strong, or the bound too small?",
  },
  W608: {
    severity: "warning",
    text: (p: { names: readonly string[] }) =>
      `${p.names.length === 1 ? "the action" : `${p.names.length} actions:`} ${p.names.join(", ")} ${p.names.length === 1 ? "was" : "were"} not taken on any random walk`,
    hint: "what was not taken was not checked; `talus explore` tells whether it is ever possible",
  },
  N604: {
    severity: "note",
    text: (p: { names: readonly string[]; steps: number | null }) =>
      `${p.names.join(", ")} could not have been violated${p.steps === null ? "" : ` within ${p.steps} ${p.steps === 1 ? "step" : "steps"}`}: true of every combination of the values that the variables take${p.steps === null ? "" : " up to that bound"}`,
    hint: "usual for a type invariant; otherwise try a larger bound or weaker constraints, or see whether it says less than it seems",
  },
  W606: {
    severity: "warning",
    text: (p: { names: readonly string[]; within: string | null }) =>
      `${p.within === null ? "no behaviour is fair" : `no fair behaviour stays within ${p.within}`}: ${p.names.join(", ")} could not be violated`,
    hint: "fairness demands steps that Next or a constraint forbids; make each fair action a part of Next, and bound the spec by guards",
  },
  W607: {
    severity: "warning",
    text: (p: { symmetry: string; construct: string }) =>
      `SYMMETRY ${p.symmetry} is not used: it exchanges values that ${p.construct} tells apart`,
    hint: "errors would be missed with it; without it the search looks at more states",
  },
  W605: {
    severity: "warning",
    text: (p: { name: string; whole: boolean }) =>
      `${p.whole ? "the" : "a part of the"} property '${p.name}' is true of every behaviour, whatever the states are`,
    hint: "is it weaker than meant, or a set of constants empty? TLC refuses some of these",
  },
} as const satisfies Catalogue;

export const engineDiagnostic = diagnosticsOf(engineCatalogue);
