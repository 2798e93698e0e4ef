import { type Diagnostic, sortDiagnostics, type Sources } from "../../core/diagnostic/index.ts";
import { lower } from "../../frontend/lower/lower.ts";
import { findModel } from "../../frontend/model/find-model.ts";
import type { Model } from "../../frontend/model/model.ts";
import { pose } from "../../frontend/model/pose.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { valueWarningsOfSpec } from "../../frontend/model/value-warnings.ts";
import { renamedUses } from "../../frontend/module/renamed-uses.ts";
import { load } from "../../frontend/module/load.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { specOf, type Environment } from "./view.ts";

/** Diagnostics, and the source texts that they refer to. */
export interface Findings {
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: Sources;
}

/** Returns the diagnostics of a `.tla` file and the configuration next to it, or of a `.cfg` file and its module,
 *  including those in the other files that they load. */
export function findingsOf(path: string, environment: Environment): Findings {
  const { spec, config } = modelFiles(path, environment.host);
  if (spec === null) return { diagnostics: [], sources: new Map() };
  const isWholeModel = spec === path && config === null;
  const findings = isWholeModel ? specFindings(path, environment, true) : modelFindings(spec, config, environment);
  // if the model's root is another module, as MCX is for X, also check this module on its own
  const own = path.endsWith(".tla") && spec !== path ? specFindings(path, environment, false) : null;
  return {
    diagnostics: sortDiagnostics([...(own?.diagnostics ?? []), ...findings.diagnostics]),
    sources: new Map([...findings.sources, ...(own?.sources ?? [])]),
  };
}

function modelFiles(path: string, host: FileHost): { readonly spec: string | null; readonly config: string | null } {
  return path.endsWith(".cfg") ? { spec: specOf(path, host), config: path } : findModel(path, null, host);
}

/** Returns the model that a module or configuration belongs to, or null. Its spans point into PlusCal algorithms
 *  instead of their translations. */
export function modelOf(path: string, { host, libraries, parseAlgorithms }: Environment): Model | null {
  const { spec, config } = modelFiles(path, host);
  if (spec === null) return null;
  return readModel({ spec, libraries, ...(config === null ? {} : { config }) }, host, [], parseAlgorithms);
}

/** Returns the diagnostics of a module without a configuration. The warnings about comparisons that are never true are
 *  included only if the module is the whole model. */
function specFindings(path: string, { host, libraries, parse }: Environment, isWholeModel: boolean): Findings {
  const { loaded, sources, diagnostics, renamings } = load(path, host, { libraryPaths: libraries, parse });
  if (loaded === null) return { diagnostics, sources };
  const { lowered, diagnostics: loweringDiagnostics } = lower(loaded, null);
  const valueWarnings = isWholeModel && lowered !== null ? valueWarningsOfSpec(lowered, sources) : [];
  const renamed = isWholeModel ? renamedUses(loaded, renamings, sources) : [];
  return { diagnostics: [...diagnostics, ...loweringDiagnostics, ...renamed, ...valueWarnings], sources };
}

/** Returns the diagnostics of a model. A check counts as supported if any command supports it. */
function modelFindings(spec: string, config: string | null, { host, libraries, parse }: Environment): Findings {
  const model = readModel({ spec, libraries, ...(config === null ? {} : { config }) }, host, [], parse);
  const { diagnostics } = pose(model, { traceInvariants: true, checks: ["POSTCONDITION", "_POSSIBLE"] });
  return { diagnostics, sources: model.sources };
}
