import { directoryOf, fileName, inDirectory } from "../../base/path.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { Scopes } from "../lower/build-scope.ts";
import type { FileHost, LoadedModules } from "../module/loaded.ts";
import { configDiagnostic } from "../config/catalogue.ts";
import type { ModelFiles } from "./find-model.ts";
import { parseLaunch } from "./parse-launch.ts";
import { translateLaunch } from "./translate-launch.ts";

export interface ToolboxModel {
  /** The generated module and configuration, beside the spec. After an error: the spec alone. */
  readonly files: ModelFiles;
  /** Their texts by path; they exist in memory only. */
  readonly generated: Readonly<Record<string, string>>;
  readonly sources: Sources;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Turns a model whose configuration is a `.launch` file of the TLA+ Toolbox into a generated module and `.cfg` file, as
 * the Toolbox does. Returns null for any other model. `loaded` is the spec, or null if it has errors. Raises E350 for a
 * malformed file, and W350 for each setting that is ignored.
 */
export function toolboxModel(
  { spec, config }: ModelFiles,
  loaded: LoadedModules | null,
  host: FileHost,
): ToolboxModel | null {
  const text = config?.endsWith(".launch") === true ? host.read(config) : null;
  if (config === null || text === null) return null;
  const launch = parseLaunch(text, config);
  const sources = new Map([[config, text]]);
  const specAlone = { files: { spec, config: null }, generated: {}, sources };
  if ("code" in launch) return { ...specAlone, diagnostics: [launch] }; // it is a diagnostic
  if (loaded === null) return { ...specAlone, diagnostics: [] };
  const name = fileName(config).replace(/\W/g, "_");
  const path = inDirectory(directoryOf(spec), name);
  const files = { spec: `${path}.tla`, config: `${path}.cfg` };
  const texts = translateLaunch(launch, name, new Scopes(loaded).rootScope());
  const span = { file: config, start: 0, end: 0 };
  const diagnostics = launch.ignored.map((setting) => configDiagnostic("W350", { setting }, span));
  return { files, generated: { [files.spec]: texts.module, [files.config]: texts.config }, sources, diagnostics };
}
