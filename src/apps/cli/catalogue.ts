import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Findings about what the command line writes. */
export const cliCatalogue = {
  E704: {
    text: (p: { path: string; reason: string }) => `cannot write to '${p.path}': ${p.reason}`,
    hint: "give --out a writable directory",
  },
  W705: {
    kind: "housekeeping",
    text: (p: { cause: string }) => `${p.cause}; this is the last partial result`,
  },
  W708: {
    kind: "housekeeping",
    text: (p: { option: string; reason: string }) => `--${p.option} has no effect ${p.reason}`,
  },
  W769: {
    kind: "housekeeping",
    text: (p: { reason: string }) => `--require-complete is not met: ${p.reason}`,
    hint: "the exit code is 20; a search that is complete within a --constraint meets it",
  },
  N719: {
    text: (p: { path: string; backup: string }) => `kept the previous ${p.path} as ${p.backup}`,
  },
} as const satisfies Catalogue;

export const cliDiagnostic = diagnosticsOf(cliCatalogue);
