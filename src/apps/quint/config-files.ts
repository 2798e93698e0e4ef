// The JSON files of `--apalache-config` and `--tlc-config`.
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { type ApalacheRequest, ignoredOptions, parseBoolean, parseCount } from "../apalache/arguments.ts";
import { parseJson, readOptionsFile } from "../apalache/option-files.ts";
import { invariantFilter } from "../apalache/tuning.ts";
import { UsageError } from "../cli/usage-error.ts";

/** Quint replaces these options with its own flags. */
const replaced = ["length", "init", "next", "inv", "temporal"];
/** These options affect only Apalache's own files. */
const aboutFiles = ["out-dir", "run-dir", "common", "max-error", "view"];
const accepted = ["no-deadlock", ...replaced, ...aboutFiles, ...ignoredOptions];

/** Reads the settings that Quint passes on to Apalache. Throws `UsageError` for any other that may affect the result. */
export function readApalacheConfig(path: string | undefined): Pick<ApalacheRequest, "noDeadlock" | "maxRuns" | "seed"> {
  const none = new Map<string, string>();
  const { options, tuning } = path === undefined ? { options: none, tuning: none } : readOptionsFile(path);
  const unknown = [...options.keys()].find((name) => !accepted.includes(name));
  if (unknown !== undefined) throw new UsageError(`the option ${unknown} in ${path} is not supported`);
  if (tuning.has("search.invariantFilter"))
    throw new UsageError("the tuning option search.invariantFilter is not supported");
  // this rejects the unsupported keys
  invariantFilter(new Map([...tuning].filter(([key]) => !/^search\.simulation(\.maxRun)?$/.test(key))), 0);
  return {
    noDeadlock: parseBoolean("no-deadlock", options.get("no-deadlock")) ?? false,
    maxRuns: parseCount("search.simulation.maxRun", tuning.get("search.simulation.maxRun"), 1) ?? 100,
    seed: parseCount("smt.randomSeed", tuning.get("smt.randomSeed"), 0),
  };
}

/** Reads the number of workers, which is undefined for "auto". The other settings are for Java. Throws `UsageError`. */
export function readTlcWorkers(path: string | undefined): number | undefined {
  const json = path === undefined ? {} : parseJson(path);
  if (!isJsonObject(json)) throw new UsageError(`${path}: expected an object, found ${JSON.stringify(json)}`);
  const workers = `${json.workers ?? "auto"}`;
  return workers === "auto" ? undefined : parseCount(`workers in ${path}`, workers, 1);
}
