import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Diagnostics of `Gen` and `Guess`. */
export const generateCatalogue = {
  N341: {
    text: (p: { set: string }) => `Gen ranges over ${p.set}, as inferred from its uses`,
    hint: "larger values and values of other types are not checked",
  },
  W349: {
    kind: "advice",
    text: () => "Guess always returns the same element, as in TLC; the other elements are not checked",
    hint: "talus check and talus apalache try every element",
  },
} as const satisfies Catalogue;

export const generateDiagnostic = diagnosticsOf(generateCatalogue);
