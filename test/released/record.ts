// Records the interface of a release from a checkout where it is built. From the root of this repository:
//   npx esbuild test/released/record.ts --bundle --packages=external --format=esm |
//     node --input-type=module - RELEASE CHECKOUT [SURFACE...]
import { mkdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { type Build, printFacts } from "./facts.ts";
import { surfaces } from "./surfaces.ts";

const [release, root, ...names] = process.argv.slice(2);
const build: Build = { root: resolve(root), command: resolve(root, "bin/talus.js"), dist: resolve(root, "dist") };
const folder = `test/released/recorded/${release}`;
mkdirSync(folder, { recursive: true });
for (const name of names.length > 0 ? names : Object.keys(surfaces))
  writeFileSync(`${folder}/${name}.tsv`, printFacts(await surfaces[name](build)));
