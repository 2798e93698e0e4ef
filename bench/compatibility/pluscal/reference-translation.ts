import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findAlgorithm } from "../../../src/frontend/pluscal/index.ts";
import { runProcessSync } from "../../run-process.ts";

/** Runs pcal.trans on a copy of the spec. Returns the translation, or null if the algorithm is rejected. */
export function referenceTranslation(
  classPath: string,
  name: string,
  text: string,
  flags: readonly string[] = [],
): string | null {
  const cwd = mkdtempSync(join(tmpdir(), "talus-pluscal-"));
  try {
    writeFileSync(join(cwd, name), text);
    const command = [
      "java",
      "-XX:TieredStopAtLevel=1",
      "-XX:+UseSerialGC",
      "-cp",
      classPath,
      "pcal.trans",
      "-nocfg",
      ...flags,
      name,
    ];
    const { stdout, stderr, error } = runProcessSync(command, { cwd, seconds: 60 });
    if (!stdout.includes("pcal.trans Version")) throw error ?? new Error(`pcal.trans did not start: ${stderr}`);
    if (!stdout.includes("New file")) return null;
    const written = readFileSync(join(cwd, name), "utf8");
    const body = findAlgorithm(written)?.translation?.body;
    return body == null ? null : written.slice(body.start, body.end);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
