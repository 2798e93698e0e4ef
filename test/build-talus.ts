import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { bundle } from "../build.js";

declare module "vitest" {
  interface ProvidedContext {
    /** The folder with the bundled command (`start.mjs` runs it) and library. */
    readonly dist: string;
  }
}

const cache = fileURLToPath(new URL("../node_modules/.cache", import.meta.url));

/** Bundles the command and the library once for all tests. Where that fails, only the tests that need them fail. */
export default async function buildTalus(project: TestProject): Promise<() => void> {
  mkdirSync(cache, { recursive: true });
  const dist = mkdtempSync(join(cache, "talus-"));
  const build = (): Promise<void> =>
    bundle(dist).catch((error: unknown) => console.warn(`Talus was not built: ${String(error).split("\n")[0]}`));
  writeFileSync(join(dist, "start.mjs"), 'import { main } from "./main.js"; await main(process.argv.slice(2));');
  await build();
  // Tests that import the source start its workers from here, see `workerFile`.
  process.env.TALUS_WORKERS_FOLDER = dist;
  project.onTestsRerun(build);
  project.provide("dist", dist);
  return () => rmSync(dist, { recursive: true, force: true });
}
