import { plural } from "../../base/format-count.ts";
import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Diagnostics about `talus.json` and the models of a suite. */
export const suiteCatalogue = {
  E740: {
    text: (p: { paths: readonly string[] }) => `there is no model in ${p.paths.join(", ")}`,
    hint: "a model is a configuration beside a module, or a .qnt file that talus.json or the command names",
  },
  E741: { text: (p: { reason: string }) => `this file is not JSON: ${p.reason}` },
  E742: { text: (p: { field: string; words: string }) => `'${p.field}' must be ${p.words}` },
  E743: {
    text: (p: { field: string; known: readonly string[] }) =>
      `unknown field '${p.field}': the fields are ${p.known.join(", ")}`,
  },
  E744: { text: (p: { reason: string }) => `no run can meet this expectation: ${p.reason}` },
  E745: {
    text: (p: { model: string }) => `there are two expectations for ${p.model}`,
    hint: "keep one of them",
  },
  E746: { text: (p: { path: string }) => `there is no such file or folder: '${p.path}'` },
  E749: { text: (p: { reason: string }) => `this file ${p.reason}` },
  W740: {
    kind: "housekeeping",
    text: (p: { path: string; reason: string }) => `'${p.path}' was skipped: ${p.reason}`,
  },
  W741: {
    kind: "advice",
    text: (p: { model: string; reason: string }) => `${p.model} passes vacuously: ${p.reason}`,
    hint: "if that is intended, `talus test --update` records it",
  },
  W742: {
    kind: "housekeeping",
    text: (p: { model: string }) => `the size of ${p.model} is not recorded, so a smaller model would pass too`,
    hint: "`talus test --update` records it",
  },
  W743: {
    kind: "housekeeping",
    text: (p: { model: string; field: string }) =>
      `'${p.field}' of ${p.model} was not compared: this run did not measure it`,
    hint: "has the engine changed, or the model grown? `talus test --update` records what can be compared",
  },
  W744: {
    kind: "housekeeping",
    text: (p: { model: string }) =>
      `the states of ${p.model} were not compared: its entry may have been counted under other reductions`,
    hint: "`talus test --update` records the current count",
  },
  W745: {
    kind: "advice",
    text: (p: { model: string; checks: readonly string[] }) =>
      `${p.model} stops at its recorded error, and leaves unchecked: ${p.checks.join(", ")}`,
    hint: "check them in another configuration",
  },
  W746: {
    kind: "advice",
    text: (p: { model: string; checks: readonly string[] }) =>
      `${p.model} records only its deadlock, so it passes regardless of: ${p.checks.join(", ")}`,
    hint: "`talus test --update` records the other results",
  },
  N747: {
    text: (p: { model: string; steps: number }) =>
      `${p.model} is only partly checked: an error after more than ${plural(p.steps, "step")} can go unnoticed`,
    hint: "without its entry in talus.json, `talus test --update` tries for a complete answer, and goes as deep as `--timeout` allows",
  },
  W748: {
    kind: "housekeeping",
    text: (p: { model: string }) =>
      `the reached witnesses of ${p.model} are not recorded, so it could pass without them`,
    hint: "`talus test --update` records them",
  },
} as const satisfies Catalogue;

export const suiteDiagnostic = diagnosticsOf(suiteCatalogue);
