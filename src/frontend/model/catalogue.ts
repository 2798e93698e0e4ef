import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Diagnostics about the files of a model and the names in a request. */
export const modelCatalogue = {
  N701: {
    text: (p: { looked: readonly string[] }) => `no configuration found: looked for ${p.looked.join(" and ")}`,
  },
  E701: { text: (p: { path: string; reason: string }) => `cannot read the configuration '${p.path}': ${p.reason}` },
  E702: {
    text: (p: { name: string; option: string }) => `--${p.option} names '${p.name}', which the spec does not define`,
  },
  E703: {
    text: (p: { name: string; option: string }) => `--${p.option} names '${p.name}', which takes parameters`,
    hint: "wrap it in an operator without parameters",
  },
  E795: {
    text: (p: { mutant: string }) => `the model has no mutant ${p.mutant}`,
    hint: "talus mutate lists the mutants; their numbers change with the spec",
  },
  E796: { text: () => "--main selects a module of a Quint spec, and this spec is TLA+" },
  W711: {
    kind: "housekeeping",
    text: (p: { names: readonly string[] }) => `${p.names.join(", ")}: evaluated as TRUE; no file is written`,
    hint: "explore and simulate write text files with --allow-write DIR",
  },
  W760: {
    kind: "housekeeping",
    text: (p: { name: string; reason: string }) => `ITF traces omit the type of '${p.name}': ${p.reason}`,
  },
  W761: {
    kind: "housekeeping",
    text: (p: { name: string }) => `'${p.name}' is ignored, because Apalache ignores this section of a configuration`,
    hint: "talus check honours it",
  },
  W765: {
    kind: "housekeeping",
    text: (p: { path: string }) => `read ${p.path}, because constants have no value and --config is not given`,
    hint: "add --config, which Apalache requires since version 0.25",
  },
  W713: {
    kind: "housekeeping",
    text: (p: { names: readonly string[] }) =>
      `${p.names.join(", ")}: no program is started, so a result that needs its exit value or its output is 'unknown'`,
    hint: "to assume a result, replace the operator in the configuration: IOExec <- MyExec",
  },
} as const satisfies Catalogue;

export const modelDiagnostic = diagnosticsOf(modelCatalogue);
