import { type Catalogue, type Diagnostic, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Diagnostics about Quint specs. */
export const quintCatalogue = {
  E290: { text: (p: { output: string }) => `Quint rejects the spec:\n${p.output}` },
  E291: {
    text: (p: { name: string }) =>
      `Quint's compiler replaces '${p.name}' by a declaration of another module with that name`,
    hint: "rename one of them, or import the modules with `as`",
  },
  W290: {
    severity: "warning",
    text: (p: { name: string }) => `the assumption '${p.name}' is not checked: Quint's compiler drops it`,
    hint: "state it in the main module, with a name of its own",
  },
  E690: {
    text: (p: { construct: string }) => `the Quint spec uses ${p.construct}, which Talus does not translate`,
  },
  E790: {
    text: (p: { reason: string }) => `cannot run Quint's compiler: ${p.reason}`,
    hint: "install it with `npm install -g @informalsystems/quint`, or give the output of `quint compile` as the spec",
  },
  E791: {
    text: (p: { path: string; problem: string }) => `cannot read the Quint spec '${p.path}': ${p.problem}`,
  },
  E792: {
    text: (p: { name: string }) => `the compiled Quint spec has no definition '${p.name}' without parameters`,
    hint: "give the name or expression to `quint compile`, or give the .qnt file as the spec",
  },
  E793: { text: (p: { feature: string }) => `${p.feature} cannot be used with a Quint spec` },
  E794: {
    text: (p: { path: string }) => `'${p.path}' exists, and is not an unedited translation of a Quint spec`,
    hint: "--force replaces it, and keeps a backup",
  },
} as const satisfies Catalogue;

export const quintDiagnostic = diagnosticsOf(quintCatalogue);

/** Ends a translation; `translateSpec` returns the diagnostic. */
export class Rejection extends Error {
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
  }
}
