import { directoryOf, fileName, inDirectory } from "../../base/path.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { load } from "../module/index.ts";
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

/** A hint is not worth parsing more models than this. */
const maxLoaded = 20;

/** Says which configuration was looked for, and which models there are beside the spec (N701). A configuration that
 *  has a module of its own name belongs to that module, which is offered if it uses the spec. */
export function missingConfig(spec: string, host: FileHost): Diagnostic {
  const directory = directoryOf(spec);
  const name = fileName(spec).replace(/\.tla$/, "");
  const filesIn = (folder: string): readonly string[] =>
    (host.list?.(folder) ?? []).map((file) => inDirectory(folder, file));
  const toolbox = filesIn(inDirectory(directory, `${name}.toolbox`)).filter((path) => !path.includes("_SnapShot_"));
  const launches = toolbox.filter((path) => path.endsWith(".launch"));
  // the folder of a Toolbox model has a copy of the spec, whereas its launch reads the original
  const folders = toolbox.filter((path) => !launches.some((launch) => launch.endsWith(`___${fileName(path)}.launch`)));
  const beside = filesIn(directory).filter((path) => path.endsWith(".cfg"));
  const moduleOf = (config: string): string => config.replace(/\.cfg$/, ".tla");
  const configs = [...beside.filter((config) => !isThere(moduleOf(config), host)), ...launches];
  const commands = [...beside, ...folders.flatMap(filesIn).filter((path) => fileName(path) === "MC.cfg")]
    .map(moduleOf)
    .filter((module) => isThere(module, host))
    .slice(0, maxLoaded)
    .filter((module) => [...load(module, host).sources.keys()].some((path) => fileName(path) === `${name}.tla`))
    .map((module) => `talus check ${module}`);
  const offer = (advice: string, choices: readonly string[]): readonly string[] =>
    choices.length === 0 ? [] : [`${advice}: ${choices.slice(0, 3).join(", ")}${choices.length > 3 ? ", ..." : ""}`];
  const offers = [...offer("give one with --config", configs), ...offer("check a model of the spec", commands)];
  const finding = modelDiagnostic("N701", { looked: [`${name}.cfg`, `MC${name}.tla`] }, noSpan);
  return { ...finding, hint: offers.length === 0 ? `talus init ${spec} writes one` : offers.join("; or ") };
}

function withSuffix(path: string, suffix: string, host: FileHost): string {
  if (path.endsWith(suffix) || /\.(?:tla|launch)$/.test(path) || host.read(path) !== null) return path;
  return isThere(path, host) && !isThere(path + suffix, host) ? path : path + suffix;
}
