import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { bundle } from "../build.js";

declare module "vitest" {
  interface ProvidedContext {
    /** The folder with the bundled command (`start.mjs` runs it) and library. */
    readonly dist: string;
    /** The caller's NODE_EXTRA_CA_CERTS, for tests that run npm. */
    readonly extraCertificates: string | undefined;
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
  // Node parses these certificates at every start, which takes longer than the start itself.
  project.provide("extraCertificates", process.env.NODE_EXTRA_CA_CERTS);
  delete process.env.NODE_EXTRA_CA_CERTS;
  project.onTestsRerun(build);
  project.provide("dist", dist);
  return () => rmSync(dist, { recursive: true, force: true });
}
