// Records the interface of a release from a checkout where it is built, in place of the previous one. Empty `intended/`
// afterwards. From the root of this repository:
//   npx esbuild test/released/record.ts --bundle --packages=external --format=esm |
//     node --input-type=module - CHECKOUT [SURFACE...]
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { type Build, printFacts } from "./facts.ts";
import { surfaces } from "./surfaces.ts";

const [root, ...names] = process.argv.slice(2);
const build: Build = { root: resolve(root), command: resolve(root, "bin/talus.js"), dist: resolve(root, "dist") };
for (const name of names.length > 0 ? names : Object.keys(surfaces))
  writeFileSync(`test/released/recorded/${name}.tsv`, printFacts(await surfaces[name](build)));
