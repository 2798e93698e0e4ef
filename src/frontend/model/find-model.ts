import { directoryOf, fileName, inDirectory } from "../../base/path.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { type FileHost, isThere } from "../module/loaded.ts";
import { configSections } from "../syntax/config-sections.ts";
import { modelDiagnostic } from "./catalogue.ts";

/** The files of a model: its root module, and the file that its configuration is read from, null where there is none. A
 *  configuration in a `---- CONFIG X ----` section has the module's own file here. */
export interface ModelFiles {
  readonly spec: string;
  readonly config: string | null;
}

/** Finds the files of a model as users of TLC and of the VS Code extension expect: `--config FILE` (`.cfg` may be left
 *  out); else `X.cfg` beside `X.tla`; else `MCX.tla` with `MCX.cfg`, which then replaces the spec; else a CONFIG
 *  section of the spec. Whether the spec itself exists is left to the loader, a `--config` file that does not exist to
 *  the reader. */
export function findModel(given: string, config: string | null, host: FileHost): ModelFiles {
  const spec = specPath(given, host);
  if (config !== null) return { spec, config: withSuffix(config, ".cfg", host) };
  const name = fileName(spec).replace(/\.tla$/, "");
  const beside = (file: string): string => inDirectory(directoryOf(spec), file);
  const own = beside(`${name}.cfg`);
  if (isThere(own, host)) return { spec, config: own };
  const model = beside(`MC${name}.tla`);
  const modelConfig = beside(`MC${name}.cfg`);
  if (isThere(model, host) && isThere(modelConfig, host)) return { spec: model, config: modelConfig };
  return {
    spec,
    config: configSections(host.read(spec) ?? "", spec).some((section) => section.name === name) ? spec : null,
  };
}

/** Returns the path of a spec whose `.tla` may be left out. */
export const specPath = (given: string, host: FileHost): string => withSuffix(given, ".tla", host);

/** Says which configuration was looked for, and which there are beside the spec (N701). */
export function missingConfig(spec: string, host: FileHost): Diagnostic {
  const directory = directoryOf(spec);
  const name = fileName(spec).replace(/\.tla$/, "");
  const launches = (host.list?.(inDirectory(directory, `${name}.toolbox`)) ?? [])
    .filter((file) => file.endsWith(".launch") && !file.includes("_SnapShot_"))
    .map((file) => `${name}.toolbox/${file}`);
  const present = [...(host.list?.(directory) ?? []).filter((file) => file.endsWith(".cfg")), ...launches];
  const shown = present.slice(0, 3).map((file) => inDirectory(directory, file));
  const finding = modelDiagnostic("N701", { looked: [`${name}.cfg`, `MC${name}.tla`] }, noSpan);
  return shown.length === 0
    ? { ...finding, hint: `talus init ${spec} writes one` }
    : {
        ...finding,
        hint: `give one with --config: ${shown.join(", ")}${present.length > shown.length ? ", ..." : ""}`,
      };
}

function withSuffix(path: string, suffix: string, host: FileHost): string {
  if (path.endsWith(suffix) || /\.(?:tla|launch)$/.test(path) || host.read(path) !== null) return path;
  return isThere(path, host) && !isThere(path + suffix, host) ? path : path + suffix;
}
