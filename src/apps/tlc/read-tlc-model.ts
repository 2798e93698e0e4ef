import { basename, dirname, isAbsolute, join } from "node:path";
import { noSpan } from "../../base/span.ts";
import { moduleDiagnostic } from "../../frontend/module/catalogue.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import type { Model, ModelRequest } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { writingHost } from "../../frontend/model/writing-host.ts";
import { isThere } from "../../frontend/module/loaded.ts";
import type { TlcRequest } from "./arguments.ts";

/** Reads the model from the files that TLC would use: a configuration is required, and MCSPEC never replaces SPEC. */
export function readTlcModel(request: TlcRequest): Model {
  const model = readFiles(request);
  // W215 warns that Java overrides are not run
  const foreign = request.foreignCode.map((source) => moduleDiagnostic("W215", { source }, noSpan));
  return { ...model, diagnostics: [...model.diagnostics, ...foreign] };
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
