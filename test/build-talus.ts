import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { bundle } from "../build.js";
import { buildKernel } from "../build-kernel.js";
import { sourceFiles } from "./tidy/sources.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The folder with the bundled command (`start.mjs` runs it) and library. */
    readonly dist: string;
    /** The caller's NODE_EXTRA_CA_CERTS, for tests that run npm. */
    readonly extraCertificates: string | undefined;
  }
}

const cache = fileURLToPath(new URL("../node_modules/.cache", import.meta.url));

/** Bundling takes longer than most test files, so the last bundle is kept while its inputs stay the same. */
async function bundleOrCopy(dist: string): Promise<void> {
  const places = [
    "src",
    "encodings",
    "build.js",
    "build-kernel.js",
    "licenses.js",
    "package.json",
    "package-lock.json",
  ];
  const inputs = sourceFiles(places, [".ts", ".tsx", ".js", ".json", ".tla", ".css", ".html"]);
  const folder = join(cache, "last-bundle");
  const kept = join(folder, createHash("sha256").update(JSON.stringify(inputs)).digest("hex"));
  if (existsSync(kept)) return cpSync(kept, dist, { recursive: true });
  await bundle(dist);
  cpSync(dist, `${dist}.copy`, { recursive: true });
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  renameSync(`${dist}.copy`, kept);
}

/** Bundles the command and the library once for all tests. Where that fails, only the tests that need them fail. */
export default async function buildTalus(project: TestProject): Promise<() => Promise<void>> {
  await buildKernel();
  mkdirSync(cache, { recursive: true });
  const dist = mkdtempSync(join(cache, "talus-"));
  const build = (): Promise<void> =>
    bundleOrCopy(dist).catch((error: unknown) => console.warn(`Talus was not built: ${String(error).split("\n")[0]}`));
  writeFileSync(join(dist, "start.mjs"), 'import { main } from "./main.js"; await main(process.argv.slice(2));');
  await build();
  // Tests that import the source start its workers from here, see `workerFile`.
  process.env.TALUS_WORKERS_FOLDER = dist;
  // Node parses these certificates at every start, which takes longer than the start itself.
  project.provide("extraCertificates", process.env.NODE_EXTRA_CA_CERTS);
  delete process.env.NODE_EXTRA_CA_CERTS;
  project.onTestsRerun(build);
  project.provide("dist", dist);
  // a process that is ending may still write its cache there
  return () => rm(dist, { recursive: true, force: true, maxRetries: 5 });
}
