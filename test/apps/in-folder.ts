// Runs `talus tlc` and `talus apalache` in the test's own process, in a temporary working directory.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import type { Session } from "../../src/apps/cli/drop-ins.ts";

export type Files = Readonly<Record<string, string>>;

/** Writes the files to a new directory, and makes it the working directory until the test ends. Its parent is temporary
 *  too, so a test may write to `..`. */
export function enterFolder(files: Files): void {
  const before = process.cwd();
  const root = mkdtempSync(join(tmpdir(), "talus-drop-in-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, "here", name)), { recursive: true });
    writeFileSync(join(root, "here", name), text);
  }
  process.chdir(join(root, "here"));
  onTestFinished(() => {
    process.chdir(before);
    rmSync(root, { recursive: true });
  });
}

export const read = (path: string): string => readFileSync(path, "utf8");

/** The exit code and the standard output of a run. */
export interface Ran {
  readonly code: number;
  readonly output: string;
}

/** Runs the supervised half of a client in this thread, and interrupts it when it prints `stopAt`. */
export async function inSession(run: (session: Session) => Promise<number>, stopAt?: string): Promise<Ran> {
  let output = "";
  const interruption = new AbortController();
  const emit = (text: string): void => {
    output += text;
    if (stopAt !== undefined && text.includes(stopAt)) interruption.abort();
  };
  const code = await run({ emit, signal: interruption.signal, poll: () => {} });
  return { code, output };
}
