import { type Catalogue, diagnosticsOf } from "../core/diagnostic/diagnostic.ts";

/** The diagnostics about the lemmas that a user gives to the provers. */
export const proofCatalogue = {
  E738: {
    text: (p: { name: string }) => `the lemma '${p.name}' is not a state predicate that a certificate can contain`,
    hint: "--lemma takes Boolean formulas without primes and temporal operators",
  },
  W738: {
    kind: "advice",
    text: (p: { name: string; steps: number }) =>
      `the lemma '${p.name}' is not true in a state that is reachable in ${p.steps} ${p.steps === 1 ? "step" : "steps"}`,
    hint: "the proof does not assume it; `talus check` with --inv shows a trace",
  },
} as const satisfies Catalogue;

export const proofDiagnostic = diagnosticsOf(proofCatalogue);
