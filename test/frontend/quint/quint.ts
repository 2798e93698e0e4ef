import { createRequire } from "node:module";
import { join } from "node:path";
import { spawnSync } from "cross-spawn";
import { afterAll, beforeAll, inject, vi } from "vitest";
import { findProgram } from "../../../src/base/platform.node.ts";
import { installed } from "../../installed.ts";

/** npm puts the `quint` of the development dependencies on the PATH of its scripts. */
export const hasQuint = installed(
  process.platform === "win32" || findProgram("quint") !== null,
  "Quint on the PATH (npm ci, then run the tests through npm or npx)",
);

/** Gives the tests of a file a compiler cache that lasts for this run of the tests. */
export function useOwnCache(): void {
  beforeAll(() => void vi.stubEnv("XDG_CACHE_HOME", join(inject("dist"), "cache")));
  afterAll(() => void vi.unstubAllEnvs());
}

/** Runs Quint, and throws if it fails. */
export function quint(words: readonly string[], cwd: string): void {
  const { status, stdout, stderr } = spawnSync("quint", words, { cwd, encoding: "utf8" });
  if (status !== 0) throw new Error(`quint ${words.join(" ")}: ${stdout}${stderr}`);
}

/** Loads a module of Quint's library. */
export const quintLibrary = (path: string) =>
  createRequire(import.meta.url)(`@informalsystems/quint/dist/src/${path}.js`);
export type Untyped = ReturnType<typeof quintLibrary>;

/** Parses modules and resolves their names, in this process. */
export function parseModules(text: string): Untyped {
  const path = { normalizedPath: "m.qnt", toSourceName: () => "m.qnt" };
  return quintLibrary("parsing/quintParserFrontend").parse(
    quintLibrary("idGenerator").newIdGenerator(),
    "m.qnt",
    path,
    text,
  );
}

/** Returns Quint's evaluator for parsed modules, with a fixed seed. */
export function evaluatorOf({ table }: Untyped): Untyped {
  const rng = quintLibrary("rng").newRng(1n);
  const recorder = quintLibrary("runtime/trace").newTraceRecorder(0, rng);
  return new (quintLibrary("runtime/impl/evaluator").Evaluator)(table, recorder, rng);
}

/** Returns numbers in [0, 1) from the linear congruential generator of Numerical Recipes. */
export function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}
