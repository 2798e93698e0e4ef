import { dirname, join } from "node:path";
import type { Diagnostic } from "../../../src/core/diagnostic/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { valueFlowCatalogue } from "../../../src/frontend/value-flow/catalogue.ts";
import { trivialEventualities } from "../../../src/commands/runner/answer/trivial-eventualities.ts";
import { outputOf } from "../../run-process.ts";
import { readTable } from "../../read-table.ts";

/** A row of models.tsv. The rules were made with the `known` models, and without the `held-out` ones. */
export interface PublicModel {
  readonly group: string;
  readonly name: string;
  readonly spec: string;
  readonly config: string;
}

/** Lists the models; throws if a checkout is at another revision. */
export function publicModels(root: string, checkouts: string): readonly PublicModel[] {
  return readTable(join(root, "bench/analyses/warnings/models.tsv")).map(
    ({ group, repository, revision, config, spec }) => {
      const checkout = join(checkouts, repository.replace("/", "+"));
      if (!outputOf(["git", "-C", checkout, "rev-parse", "HEAD"]).startsWith(revision))
        throw new Error(`${checkout} is not at revision ${revision}`);
      const name = `${repository}/${config}`;
      return { group, name, spec: join(checkout, dirname(config), spec), config: join(checkout, config) };
    },
  );
}

/** Reads a model, with the texts of `edits` in place of those files. */
export function read(
  { spec, config }: Pick<PublicModel, "spec" | "config">,
  edits: Record<string, string> = {},
): Model {
  return readModel({ spec, config }, memoryHost(edits, diskHost()));
}

/** The warnings about comparisons and accidental truths, as `check` gets them. */
export function warningsOf(model: Model): readonly Diagnostic[] {
  const { problem, diagnostics } = pose(model);
  const trivial = problem === null ? [] : trivialEventualities(model, problem);
  return [...diagnostics.filter(({ code }) => code in valueFlowCatalogue), ...trivial];
}
