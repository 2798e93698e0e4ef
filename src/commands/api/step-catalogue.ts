import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** The diagnostics of `step`, and of `eval` along a trace. */
export const stepCatalogue = {
  E785: {
    text: (p: { state: number; count: number }) => `the trace has no state ${p.state}: it has ${p.count}`,
    hint: "states are numbered from 1",
  },
  E786: {
    text: () => "a state was selected, but no trace was given",
    hint: "name a saved trace, such as Spec_Trace1.itf.json",
  },
  E787: {
    text: (p: { step: string; problem: string }) => `the step '${p.step}' ${p.problem}`,
    hint: "give one of the enabled steps, by its name or its number",
  },
  E788: {
    text: () => "a temporal formula has no value in a state or a step",
    hint: "talus replay --temporal EXPR checks it on a lasso",
  },
  E789: {
    text: (p: { state: number }) => `the expression has primes, but the trace has no step from state ${p.state}`,
  },
} as const satisfies Catalogue;

export const stepDiagnostic = diagnosticsOf(stepCatalogue);
