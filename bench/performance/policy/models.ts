import { dirname, join, resolve } from "node:path";
import { readTable } from "../../read-table.ts";

export interface PolicyModel {
  /** Its line of `models.tsv`, from 1. */
  readonly number: number;
  readonly name: string;
  readonly isHeldOut: boolean;
  /** Returns the paths of its spec and its configuration. */
  readonly filesIn: (checkouts: string) => { readonly spec: string; readonly config: string };
}

/** Returns the public models on which the policy is recorded. They are halved by repository; both halves have guided it. */
export function policyModels(root: string): readonly PolicyModel[] {
  return readTable(join(root, "bench/performance/policy/models.tsv")).map(
    ({ repository, config: path, spec, part }, i) => {
      const filesIn: PolicyModel["filesIn"] = (checkouts) => {
        const config = resolve(checkouts, repository.replace("/", "+"), path);
        return { spec: join(dirname(config), spec), config };
      };
      return { number: i + 1, name: `${repository}/${path}`, isHeldOut: part === "held-out", filesIn };
    },
  );
}
