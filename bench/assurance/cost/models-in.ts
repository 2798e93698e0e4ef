import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";

/** Returns a model for each configuration below a folder whose name, up to an underscore, is that of a module beside it. */
export function modelsIn(folder: string): readonly ModelRequest[] {
  const configs = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".cfg"));
  return configs.sort().flatMap((path) => {
    const config = join(folder, path);
    const spec = [/\.cfg$/, /_[^_/\\]*\.cfg$/]
      .map((end) => config.replace(end, ".tla"))
      .find((one) => one !== config && existsSync(one));
    return spec === undefined ? [] : [{ spec, config }];
  });
}
