import { cpSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { outputOf } from "../../run-process.ts";
import { instrument, type Mutant, trustedSources } from "./instrument.ts";
import { hashOf, stored } from "./stored.ts";

/** A copy of the project that holds all mutants, each behind a switch. */
export interface Sandbox {
  readonly folder: string;
  readonly mutants: readonly Mutant[];
  /** The site of each mutant: the number of the expression or block that it replaces. */
  readonly sites: readonly number[];
}

const configuration = `import base from "./vitest.config.ts";
import { configure } from "./bench/trusted-code/configure.js";
export default (environment) => configure(base(environment));`;

/** Returns the sandbox under `out`, with the current tests. It is built once for each version of the trusted code;
 *  delete it after a change to the other sources. */
export async function sandboxIn(out: string, root: string): Promise<Sandbox> {
  const sources = trustedSources(root);
  const folder = join(out, hashOf(JSON.stringify(sources)));
  const known = stored<Sandbox>(join(folder, "mutants.json"));
  if (known !== null) {
    for (const path of ["test", "bench"]) cpSync(join(root, path), join(folder, path), { recursive: true });
    return known;
  }
  rmSync(folder, { recursive: true, force: true });
  const paths = outputOf(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: root });
  for (const path of paths.split("\0").filter(Boolean)) cpSync(join(root, path), join(folder, path));
  // the packages are shared, but not the caches among them
  mkdirSync(join(folder, "node_modules"));
  for (const name of readdirSync(join(root, "node_modules")).filter((one) => one === ".bin" || one[0] !== "."))
    symlinkSync(join(root, "node_modules", name), join(folder, "node_modules", name));

  const { files, mutants } = await instrument(sources, join(out, "stryker"));
  const sites: number[] = [];
  for (const { name, content } of files) writeFileSync(join(folder, name), withOwnSwitch(name, content, sites));
  outputOf([process.execPath, "build.js"], { cwd: folder });
  writeFileSync(join(folder, "dist/start.mjs"), 'import { main } from "./main.js"; await main(process.argv.slice(2));');
  writeFileSync(join(folder, "mutants.config.js"), configuration);
  writeFileSync(join(folder, "mutants.json"), JSON.stringify({ folder, mutants, sites }));
  return { folder, mutants, sites };
}

/** Replaces the calls of Stryker's run time, which sees neither workers nor values, and fills `sites`. */
function withOwnSwitch(name: string, content: string, sites: number[]): string {
  const siteOf = (list: string): number => {
    const ids: readonly number[] = JSON.parse(`[${list}]`).map(Number);
    for (const id of ids) sites[id] = ids[0];
    return ids[0];
  };
  const body = content
    .replaceAll(/stryMutAct_\w+\("(\d+)"\)/g, "__isActive($1)")
    .replaceAll(/\(stryCov_\w+\(([^)]*)\),/g, (_, list) => `__hit(${siteOf(list)},`)
    .replaceAll(/stryCov_\w+\(([^)]*)\)/g, (_, list) => `__hit(${siteOf(list)})`);
  const path = relative(dirname(name), "bench/assurance/trusted-code/switch.js");
  const head = `import { hit as __hit, isActive as __isActive, state as __state } from "${path}";`;
  return [head, "__state.isLoading = true;", body, "__state.isLoading = false;"].join("\n");
}
