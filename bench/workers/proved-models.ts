import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { readTable } from "../corpus/table.ts";

/** A model that `prove` proves. */
export interface Model {
  readonly name: string;
  readonly spec: string;
  readonly config: string;
}

interface Manifest {
  readonly modules: readonly { readonly path: string; readonly models: readonly { readonly path: string }[] }[];
}

/** The models of a checkout of tlaplus/Examples that `prove` proves. */
export function publicModels(root: string, checkout: string): readonly Model[] {
  return readTable(join(root, "bench/tables/examples-proved.tsv")).flatMap(({ model: name }) => {
    const [folder] = name.split("/");
    const manifest = JSON.parse(
      readFileSync(join(checkout, "specifications", folder, "manifest.json"), "utf8"),
    ) as Manifest; // the repository's schema says so
    const path = `specifications/${name}.cfg`;
    return manifest.modules
      .filter((m) => m.models.some((model) => model.path === path))
      .map((m) => ({
        name: basename(name),
        spec: join(checkout, dirname(m.path), basename(m.path)),
        config: join(checkout, path),
      }));
  });
}
