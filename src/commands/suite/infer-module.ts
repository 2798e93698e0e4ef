// Finds the module of a configuration that is not named after one. It is a guess, so the module has to define
// everything that the configuration names.
import { posix } from "node:path";
import { loadError } from "../../frontend/model/in-doubt.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { readIndependentModel } from "../../frontend/model/read-model.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";

/** The options of a run that decide how a module is read. */
export type Reading = Pick<ModelRequest, "libraries" | "pluscal">;

/** The likeliest module of a configuration. */
export interface Inferred {
  readonly spec: string;
  /** Why the configuration does not fit it; null if it does. */
  readonly reason: string | null;
}

/** Picks the only module among `files`, or else the longest whose name starts a word of the configuration's, as `Lamp`
 *  does in `LampSmall.cfg` and `mc_lamp.cfg`. Returns null if there is none, or more than one. */
export function inferModule(
  config: string,
  files: readonly string[],
  host: FileHost,
  reading: Reading,
): Inferred | null {
  // the trace specs that TLC writes are not candidates
  const modules = files.filter((file) => file.endsWith(".tla") && !/_TTrace_\d+\.tla$/.test(file));
  const name = posix.basename(config, ".cfg");
  const lengthOf = (module: string): number => posix.basename(module).length;
  const named = modules.filter((module) => startsWord(posix.basename(module, ".tla"), name));
  const longest = named.filter((module) => named.every((other) => lengthOf(other) <= lengthOf(module)));
  const candidates = modules.length === 1 ? modules : longest;
  if (candidates.length !== 1) return null;
  return { spec: candidates[0], reason: misfitOf({ ...reading, spec: candidates[0], config }, host) };
}

function startsWord(word: string, name: string): boolean {
  const starts = [...name.matchAll(/(?<![A-Za-z])[a-z0-9]|[A-Z]/g)].map(({ index }) => index);
  return starts.some((start) => name.toLowerCase().startsWith(word.toLowerCase(), start));
}

function misfitOf(request: ModelRequest, host: FileHost): string | null {
  try {
    const model = readIndependentModel(request, host);
    // a value for an undeclared constant is only a warning, but here it points to another module
    return (loadError(model) ?? model.diagnostics.find(({ code }) => code === "W391"))?.message ?? null;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return "an expression is nested too deeply";
  }
}
