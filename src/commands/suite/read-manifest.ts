import { ownValue } from "../../base/own-value.ts";
import { existsSync } from "node:fs";
import { posix, resolve } from "node:path";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import type { Expectation } from "./expectation.ts";
import { canonical, folderOf } from "./find-files.ts";
import { leftOut } from "./left-out.ts";
import { isObject, syntaxError } from "./read-expectations.ts";

/** A model listed in a manifest, with the run time that the manifest states. */
export interface ManifestModel {
  readonly config: string;
  /** Null if the manifest names no module. */
  readonly spec: string | null;
  readonly expected: Expectation;
  readonly seconds: number | null;
}

/** The verdict for each `result` of a manifest. */
const verdicts: Readonly<Record<string, Expectation["verdict"]>> = {
  success: "holds",
  "safety failure": "violated",
  "liveness failure": "violated",
  "deadlock failure": "deadlock",
  "assumption failure": "assumption",
};

/** Slower models get only a smoke test of `smokeSeconds`, as in the CI of the TLA+ Examples. */
const maxSeconds = 30;
const smokeSeconds = 5;
/** The bound for models that a manifest marks as symbolic. */
const symbolicLength = 5;

export interface Manifest {
  /** Null if the file is not a readable manifest of TLA+ models. */
  readonly models: readonly ManifestModel[] | null;
  /** Errors, and warnings about a file that may have been meant as such a manifest. */
  readonly diagnostics: readonly Diagnostic[];
}

type Entry = Readonly<Record<string, unknown>>;

/** Reads a `manifest.json` in the format of the TLA+ Examples. A model whose file is missing is listed too. Raises E741,
 *  E742 and W740. Other tools use the same file name, so only a file that names TLA+ modules or models has errors. */
export function readManifest(path: string, text: string): Manifest {
  const unread = (...diagnostics: readonly Diagnostic[]): Manifest => ({ models: null, diagnostics });
  const isAboutTla = /\.tla"/.test(text) || (/"modules"/.test(text) && /\.cfg"/.test(text));
  let manifest: unknown;
  try {
    manifest = JSON.parse(text.replace(/^\uFEFF/, " "));
  } catch (error) {
    return unread(isAboutTla ? syntaxError(path, text, error) : leftOut(path, "it is not JSON"));
  }
  const modules: unknown = isObject(manifest) ? manifest["modules"] : null;
  if (!Array.isArray(modules)) return isAboutTla ? unread(leftOut(path, 'it has no list of "modules"')) : unread();
  if (!isAboutTla && modules.length > 0) return unread();
  const diagnostics: Diagnostic[] = [];
  const reject = (field: string, words: string, value: unknown): void => {
    const written = typeof value === "string" ? JSON.stringify(value) : `"${field}"`;
    const start = text.indexOf(written);
    const span = start < 0 ? { start: 0, end: 0 } : { start, end: start + written.length };
    diagnostics.push(suiteDiagnostic("E742", { field, words }, { file: path, ...span }));
  };
  const entriesOf = (field: string, list: unknown = []): readonly Entry[] => {
    if (Array.isArray(list) && list.every(isObject)) return list;
    reject(field, "a list of objects", list);
    return [];
  };
  const listed = entriesOf("modules", modules).flatMap((module) =>
    entriesOf("models", module["models"]).map((model) => ({ module, model })),
  );
  const names = listed.flatMap(({ module, model }) => [module["path"], model["path"]]);
  const resolvePath = resolverOf(folderOf(path), names.filter(isPath));
  const models = listed.map(({ module, model }) => {
    const { result, mode } = model;
    if (result !== undefined && !results.includes(result)) reject("result", oneOf(results), result);
    if (mode !== undefined && !isObject(mode) && !modes.includes(mode))
      reject("mode", `${oneOf(modes)}, or an object`, mode);
    const config = resolvePath(isPath(model["path"]) ? model["path"] : "(a model without a path)");
    const spec = isPath(module["path"]) ? resolvePath(module["path"]) : null;
    const seconds = secondsOf(model["runtime"]);
    return { config, spec, expected: expectedOf(model, seconds), seconds };
  });
  return { models, diagnostics };
}

const results: readonly unknown[] = [...Object.keys(verdicts), "unknown"];
const modes: readonly unknown[] = ["exhaustive search", "symbolic", "simulate", "generate"];
const oneOf = (values: readonly unknown[]): string => `one of ${values.map((value) => `"${value}"`).join(", ")}`;
const isPath = (name: unknown): name is string => typeof name === "string";

/**
 * Returns the function that locates the files of a manifest in `folder`. Their `names` are relative to the root of its
 * repository, so one prefix stands for that folder in all of them. It ends in the folder's name unless that was renamed.
 * Among several candidates, the one that finds the most files wins.
 */
function resolverOf(folder: string, names: readonly string[]): (name: string) => string {
  const locate = (prefix: string, name: string): string =>
    canonical(posix.join(folder, name.startsWith(prefix) ? name.slice(prefix.length) : name));
  const prefixes = new Set(
    names.flatMap((name) => [...name.matchAll(/\//g)].map(({ index }) => name.slice(0, index + 1))),
  );
  const ownName = posix.basename(resolve(folder).replaceAll("\\", "/"));
  const named = [...prefixes].filter((prefix) => posix.basename(prefix) === ownName);
  const [{ prefix }] = (named.length > 0 ? [...named, ""] : ["", ...prefixes])
    .map((one) => ({ prefix: one, found: names.filter((name) => existsSync(locate(one, name))).length }))
    .sort((a, b) => b.found - a.found);
  return (name) => locate(prefix, name);
}

/** Translates a manifest's entry to an expectation. Its `mode` is "exhaustive search", "symbolic", or a simulation. */
function expectedOf(model: Readonly<Record<string, unknown>>, seconds: number | null): Expectation {
  const { mode, result, distinctStates } = model;
  if (result === "unknown") return { skip: "its manifest has no expected result" };
  const verdict = ownValue(verdicts, String(result)) ?? "holds";
  const isLong = seconds === null || seconds > maxSeconds;
  const limited: Expectation = isLong ? { timeout: smokeSeconds, partial: true } : {};
  if (mode === "symbolic") return { engine: "bounded", length: symbolicLength, ...limited, verdict };
  if (mode !== "exhaustive search") {
    const simulate = isObject(mode) && isObject(mode["simulate"]) ? mode["simulate"] : {};
    const walks = Number(simulate["traceCount"] ?? 0);
    return { engine: "walks", ...(walks > 0 ? { walks } : {}), ...limited, partial: true, verdict };
  }
  // TLC uses every declared SYMMETRY
  const states =
    verdict === "holds" && typeof distinctStates === "number" ? { states: distinctStates, symmetric: true } : {};
  return { ...limited, verdict, ...states };
}

/** Converts a time such as "00:01:30" to seconds; null for "unknown". */
function secondsOf(runtime: unknown): number | null {
  const parts = /^(\d+):(\d+):(\d+)$/.exec(String(runtime))?.slice(1).map(Number);
  return parts === undefined ? null : parts.reduce((sum, part) => sum * 60 + part, 0);
}
