import { dirname, join, resolve } from "node:path";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import { heldOut, messages, models } from "../../performance/speed/industry-models.ts";
import { readTable } from "../../read-table.ts";

/** The tables whose `spec` is in the folder of `config`. */
const besideConfig = ["performance/policy/models.tsv", "analyses/warnings/models.tsv"];
/** Those in which both are paths in the repository. */
const withPaths = ["analyses/goals/small.tsv", "analyses/goals/protocols.tsv"];

/** Returns the public models of the benchmarks, each once. `checkouts` holds their repositories as OWNER+NAME. */
export function publicModels(
  root: string,
  checkouts: string,
): readonly Required<Pick<ModelRequest, "spec" | "config">>[] {
  const rowsOf = (tables: readonly string[]) => tables.flatMap((table) => readTable(join(root, "bench", table)));
  const paths = [
    ...rowsOf(besideConfig).map(({ repository, spec, config }) => [repository, join(dirname(config), spec), config]),
    ...rowsOf(withPaths).map(({ repository, spec, config }) => [repository, spec, config]),
    ...[...models, ...heldOut, ...messages].map(({ repository, spec, config }) => [
      repository,
      spec,
      join(dirname(spec), config),
    ]),
  ];
  const requests = paths.map(([repository, ...files]) => {
    const [spec, config] = files.map((file) => resolve(checkouts, repository.replace("/", "+"), file));
    return { spec, config };
  });
  return [...new Map(requests.map((request) => [`${request.spec} ${request.config}`, request])).values()];
}
