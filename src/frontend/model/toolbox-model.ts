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

/** Turns a model whose configuration is a `.launch` file into an ordinary one; null for any other model. `loaded`: the spec,
 *  null if it has errors. Raises E350, W350. */
export function toolboxModel(
  { spec, config }: ModelFiles,
  loaded: LoadedModules | null,
  host: FileHost,
): ToolboxModel | null {
  const text = config?.endsWith(".launch") === true ? host.read(config) : null;
  if (config === null || text === null) return null;
  const launch = parseLaunch(text, config);
  const sources = new Map([[config, text]]);
  if ("code" in launch || loaded === null)
    return { files: { spec, config: null }, generated: {}, sources, diagnostics: "code" in launch ? [launch] : [] };
  const name = fileName(config).replace(/\W/g, "_");
  const path = inDirectory(directoryOf(spec), name);
  const files = { spec: `${path}.tla`, config: `${path}.cfg` };
  const texts = translateLaunch(launch, name, new Scopes(loaded).rootScope());
  const span = { file: config, start: 0, end: 0 };
  const diagnostics = launch.ignored.map((setting) => configDiagnostic("W350", { setting }, span));
  return { files, generated: { [files.spec]: texts.module, [files.config]: texts.config }, sources, diagnostics };
}
