import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { readTable } from "../../read-table.ts";

/** A row of `models.tsv`, in which "-" stands for none and ";" separates items. */
export interface DeepModel {
  readonly name: string;
  /** "development" and "development-extra"; "held-out" and "held-out-extra": never used for tuning; "hard-tuning" and
   *  "hard-blind": the halves, by protocol, of 20 harder bugs, of which the second is held out; "unreachable": the
   *  property holds; "data": our own models, whose bugs need exact data. */
  readonly set: string;
  /** Below the checkouts, each of which is named `<repository>-<first 7 digits of the revision>`. */
  readonly folder: string;
  /** True: `folder` is below the root of this project instead. */
  readonly isOwn: boolean;
  readonly module: string;
  /** The name of the configuration in the prepared copy, and its path below `folder`. */
  readonly config: string;
  readonly configPath: string;
  /** The text of the configuration, for a model that has no file. */
  readonly configText: string | null;
  /** `Name=value`, replacing the configuration's. */
  readonly constants: readonly string[];
  /** A violation of any of these counts. One that the configuration does not name is added as an invariant. */
  readonly properties: readonly string[];
  readonly publishedDepth: number | null;
  /** `File.tla:first-last`: the lines of a conjunct that becomes TRUE. */
  readonly removedGuards: readonly string[];
}

export function readModels(file: string): readonly DeepModel[] {
  const list = (cell: string): readonly string[] => (cell === "-" ? [] : cell.split(";"));
  return readTable(file).map((row) => {
    const { name, set, repository, revision, folder, module, config, constants, property } = row;
    const { published_depth: depth, removed_guard: guard } = row;
    return {
      name,
      set,
      isOwn: repository === "-",
      folder: repository === "-" ? folder : join(`${basename(repository)}-${revision.slice(0, 7)}`, folder),
      module,
      config: config.endsWith(".cfg") ? basename(config) : module.replace(/tla$/, "cfg"),
      configPath: config,
      configText: config.endsWith(".cfg") ? null : config,
      constants: list(constants),
      properties: list(property),
      publishedDepth: depth === "-" ? null : Number(depth),
      removedGuards: list(guard),
    };
  });
}

/** Copies the model to `directory` with its edits, so that Talus and TLC read the same files. */
export function prepareModel(model: DeepModel, checkouts: string, directory: string): void {
  const source = join(checkouts, model.folder);
  mkdirSync(directory, { recursive: true });
  for (const file of readdirSync(source).filter((name) => name.endsWith(".tla"))) {
    const lines = readFileSync(join(source, file), "utf8").split("\n");
    for (const guard of model.removedGuards.filter((one) => one.startsWith(`${file}:`))) {
      const [first, last = first] = guard.split(":")[1].split("-").map(Number);
      if (!lines[first - 1].includes("/\\")) throw new Error(`${model.name}: no conjunct begins at ${guard}`);
      lines[first - 1] = lines[first - 1].replace(/\/\\.*/, "/\\ TRUE");
      lines.fill("", first, last);
    }
    writeFileSync(join(directory, file), lines.join("\n"));
  }
  const config = model.constants.reduce(
    (text, constant) => {
      const old = new RegExp(`^\\s*${constant.split("=")[0]}\\s*=.*`, "m");
      return old.test(text) ? text.replace(old, constant) : `${text}\nCONSTANT ${constant}\n`;
    },
    model.configText ?? readFileSync(join(source, model.configPath), "utf8"),
  );
  const names = new Set(config.replace(/\\\*.*/g, "").split(/\W+/));
  const added = model.properties.filter((name) => !names.has(name)).map((name) => `\nINVARIANT ${name}\n`);
  writeFileSync(join(directory, model.config), config + added.join(""));
}
