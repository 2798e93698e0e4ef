import { basename, dirname, join } from "node:path";
import { outputOf } from "../../run-process.ts";
import { readTable } from "../../read-table.ts";

export interface SampledModel {
  /** The repository and the path of the configuration. */
  readonly name: string;
  /** The folder of the checkout that holds the files `config` and `spec`. */
  readonly directory: string;
  readonly config: string;
  readonly spec: string;
}

/** Returns the models of `folder`/models.tsv whose names match the regular expression `only`. `checkouts` holds each
 *  repository as OWNER+NAME. Throws if one is at another revision. */
export function readSample(folder: string, checkouts: string, only: string): readonly SampledModel[] {
  return readTable(join(folder, "models.tsv")).flatMap(({ repository, revision, config, spec }) => {
    const name = `${repository}/${config}`;
    if (!new RegExp(only).test(name)) return [];
    const checkout = join(checkouts, repository.replace("/", "+"));
    if (!outputOf(["git", "-C", checkout, "rev-parse", "HEAD"]).startsWith(revision))
      throw new Error(`${checkout} is not at revision ${revision}`);
    return [{ name, directory: join(checkout, dirname(config)), config: basename(config), spec }];
  });
}
