import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readTable } from "../../read-table.ts";
import { outputOf } from "../../run-process.ts";

/** Successive versions of one model: a row of `histories.tsv`. */
export interface History {
  readonly name: string;
  /** "held-out"; "development": chosen because hints help; "passing": unchanged models, for the head start. */
  readonly set: string;
  /** The path of a clone with all the revisions. */
  readonly clone: string;
  readonly revisions: readonly string[];
  readonly spec: string;
  /** A file beside the spec, or the text of a configuration; empty for the spec's own. */
  readonly config: string;
  readonly options: readonly string[];
  /** If there are any, the first version gets `simulate` with these options in place of `check`. */
  readonly first: readonly string[];
  /** `FILE:LINE:TEXT` replaces a conjunct in each version but the first. */
  readonly edit: string;
}

export function readHistories(root: string, checkouts: string): readonly History[] {
  const optionsIn = (cell: string): readonly string[] => (cell === "" ? [] : cell.split(/ (?=--)/));
  return readTable(join(root, "bench/performance/edits/histories.tsv")).map(({ name, spec, config, edit, ...row }) => ({
    name,
    set: row.set,
    clone: join(checkouts, row.repository.replace("/", "+")),
    revisions: row.revisions.split(" "),
    spec,
    config,
    options: optionsIn(row.options),
    first: optionsIn(row.first),
    edit,
  }));
}

/** Writes the files of one version to `directory`, and returns the arguments that select its model there. */
export function writeVersion(history: History, version: number, directory: string): readonly string[] {
  const { clone, revisions, spec, config, edit } = history;
  const git = (...args: readonly string[]): string => outputOf(["git", "-C", clone, ...args]);
  const paths = git("ls-tree", "--name-only", revisions[version], `${dirname(spec)}/`).split("\n");
  mkdirSync(directory, { recursive: true });
  for (const path of paths.filter((one) => /\.(tla|cfg)$/.test(one)))
    writeFileSync(join(directory, basename(path)), git("show", `${revisions[version]}:${path}`));
  if (edit !== "" && version > 0) replaceConjunct(directory, edit);
  if (config.endsWith(".cfg")) return [basename(spec), "--config", config];
  if (config !== "") writeFileSync(join(directory, `${basename(spec, ".tla")}.cfg`), config);
  return [basename(spec)];
}

function replaceConjunct(directory: string, edit: string): void {
  const [file, line, text] = edit.split(":");
  const lines = readFileSync(join(directory, file), "utf8").split("\n");
  const index = Number(line) - 1;
  lines[index] = lines[index].replace(/\/\\.*/, `/\\ ${text}`);
  writeFileSync(join(directory, file), lines.join("\n"));
}
