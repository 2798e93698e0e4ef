import { basename, delimiter, dirname, isAbsolute, join } from "node:path";
import { diskHost } from "../../frontend/model/disk-host.ts";
import type { Model, ModelRequest } from "../../frontend/model/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { writingHost } from "../../frontend/model/writing-host.ts";
import { loadedClassFile } from "../../frontend/module/java-overrides.ts";
import { isThere } from "../../frontend/module/loaded.ts";
import type { TlcRequest } from "./arguments.ts";
import { overrideClasses } from "./override-classes.ts";

/** Reads the model from the files that TLC would use: a configuration is required, and MCSPEC never replaces SPEC. An
 *  operator that TLC would take from its class path has no value. Throws `UnreadableJar`. */
export function readTlcModel(request: TlcRequest): Model {
  const model = readFiles(request);
  const own = model.modules.filter(({ file }) => !file.startsWith("<"));
  const prefix = "tlc2.overrides.TLCOverrides=";
  const indexes = request.systemProperties.find((property) => property.startsWith(prefix))?.slice(prefix.length);
  const classes = overrideClasses(
    own.map(({ name }) => name),
    {
      folders: [".", dirname(model.request.spec), ...request.libraries],
      jars: request.jars,
      indexes: (indexes ?? "tlc2.overrides.TLCOverrides").split(delimiter),
    },
  );
  if (classes.size === 0) return model;
  const files = Object.fromEntries([...classes].map(([path, text]) => [loadedClassFile(path), text]));
  return readModel(model.request, memoryHost(files, model.host));
}

function readFiles({ spec, config, libraries, writable, invariants, flags, systemProperties }: TlcRequest): Model {
  const host = writingHost(diskHost(), writable);
  /** Returns the path of a file in the first of these folders that has it, or else the name unchanged. */
  const find = (name: string, folders: readonly string[]): string => {
    if (isAbsolute(name)) return name;
    return folders.map((folder) => join(folder, name)).find((path) => isThere(path, host)) ?? name;
  };
  const root = find(spec.replace(/(\.tla)?$/, ".tla"), [".", ...libraries]);
  const configFolders = isAbsolute(spec) ? [dirname(root), "."] : [".", dirname(root)];
  const configPath =
    config === undefined
      ? join(dirname(root), `${basename(root, ".tla")}.cfg`)
      : find(/\.(cfg|tla)$/.test(config) ? config : `${config}.cfg`, [...configFolders, ...libraries]);
  const request: ModelRequest = {
    spec: root,
    config: configPath,
    libraries: ["", ...libraries], // "" is the working directory
    systemProperties,
    deterministicGuess: true,
    dialect: "tlc",
    pluscal: "translation",
    ...(flags.has("deadlock") ? { deadlock: false } : {}),
  };
  const model = readModel(request, host);
  if (invariants.length === 0) return model;
  // -inv adds to the configured invariants, whereas those of a request replace them
  const configured = model.config?.invariants.map(({ text }) => text) ?? [];
  return readModel({ ...request, invariants: [...configured, ...invariants] }, host);
}
