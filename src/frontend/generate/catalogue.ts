import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** What is said of `Gen`. */
export const generateCatalogue = {
  N341: {
    severity: "note",
    text: (p: { set: string }) => `Gen ranges over ${p.set}, as inferred from its uses`,
    hint: "larger values and values of other types are not checked",
  },
} as const satisfies Catalogue;

export const generateDiagnostic = diagnosticsOf(generateCatalogue);
