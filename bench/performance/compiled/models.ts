import { join, resolve } from "node:path";
import { readTable } from "../../read-table.ts";

/** A row of `models.tsv`. */
export interface Model {
  readonly name: string;
  /** An absolute path. The config is relative to its folder. */
  readonly spec: string;
  readonly config: string;
  readonly options: readonly string[];
  /** The states of the whole search; 0 where they are not listed. */
  readonly distinct: number;
  readonly generated: number;
}

/** Returns the models whose name, or one of whose sets, matches `only`. */
export function modelsOf(root: string, checkouts: string, only: string): readonly Model[] {
  return readTable(join(root, "bench/performance/compiled/models.tsv"))
    .filter(({ set, name }) => [...set.split(" "), name].some((word) => new RegExp(only).test(word)))
    .map(({ name, repository, spec, config, options, distinct, generated }) => ({
      name,
      spec: resolve(repository === "-" ? root : join(checkouts, repository.replace("/", "+")), spec),
      config,
      options: options === "-" ? [] : options.split(" "),
      distinct: Number(distinct),
      generated: Number(generated),
    }));
}

/** Returns the command line of plain `explore` with two workers. It has no `--timeout`, which limits compiling. */
export const exploreCommand = (root: string, { spec, config, options }: Model): readonly string[] => [
  ...[process.execPath, join(root, "bin/talus.js"), "explore", spec, "--config", config, "--workers", "2"],
  ...options,
];
