// The liveness-to-safety reduction adds a monitor to the spec: further variables, with a new Init, Next and invariant.
// A certificate for a temporal property must contain the monitor as TLA+ text, which this file prints.
import { invariant } from "../../base/invariant.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { certificateConfig } from "../certificate/validate/certificate-config.ts";
import type { CertificateText } from "../certificate/validate/certificate-text.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { type Model, takenNames, writtenExpressions } from "../../frontend/model/index.ts";
import { printDefinitions } from "../../frontend/print/index.ts";
import { NoMonitor } from "./monitor/monitor.ts";

/** The part of a certificate that poses the problem of a monitor, in a module that extends the spec. */
export interface MonitorModule {
  /** The declarations and definitions before the inductive invariant. */
  readonly lines: readonly string[];
  /** Names that are taken in the module. */
  readonly names: readonly string[];
  /** Completes a certificate that contains these lines with everything needed to validate it. */
  readonly textOf: (certificate: Certificate) => CertificateText;
}

/**
 * Prints the variables and definitions that `monitored` adds to the program of `spec`. The printer is not trusted:
 * validation parses the text and compares it with `monitored`. Throws `NoMonitor` if it cannot be printed.
 */
export function monitorModule(model: Model, spec: Problem, monitored: Problem): MonitorModule {
  const { program } = monitored;
  const added = program.definitions
    .slice(spec.program.definitions.length)
    .filter(({ id }) => program.namespace.definitions.has(id));
  const taken = takenNames(model);
  const printed = printDefinitions(program, new Map(added.map(({ name, id }) => [name, id])), new Set(taken));
  if (printed.kind !== "printed") throw new NoMonitor(`its proof cannot be written, since ${printed.reason}`);
  const variables = program.variables.slice(spec.program.variables.length).map(({ name }) => name);
  const nameOf = (e: Expr | null): string => {
    invariant(e?.kind === "apply", "a monitor defines its Init and Next");
    return program.definitions[e.definition].name;
  };
  const invariants = checksOf(monitored, "required", "state").map(({ name }) => name);
  const overrides = { init: nameOf(monitored.init), next: nameOf(monitored.next), invariants, checkDeadlock: false };
  const written = writtenExpressions(model);
  const original = written.config && { ...written.config, properties: [] };
  const { libraries, deterministicGuess, pluscal, inDoubt } = model.request;
  return {
    lines: [...written.definitions, `VARIABLES ${variables.join(", ")}`, "", ...printed.lines],
    names: [...taken, ...variables, ...printed.names],
    textOf: (certificate) => {
      const constants = [...printed.constants, ...certificate.constants];
      const config = certificateConfig({ ...certificate, constants }, original, overrides, []);
      return {
        certificate,
        config,
        problem: monitored,
        request: { spec: model.files.spec, libraries, deterministicGuess, pluscal, inDoubt },
      };
    },
  };
}
