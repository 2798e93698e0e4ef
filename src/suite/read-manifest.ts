import { ownValue } from "../base/own-value.ts";
import { existsSync } from "node:fs";
import { posix } from "node:path";
import type { Expectation } from "./expectation.ts";
import { canonical, folderOf, kindOf } from "./find-files.ts";
import { isObject, jsonIn } from "./read-expectations.ts";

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

/** Returns the models of a `manifest.json` in the format of the TLA+ Examples; null for any other format. A manifest's
 *  paths are relative to its repository's root, so they are matched against the existing files. A model whose file is
 *  missing is listed too. */
export function readManifest(path: string, text: string): readonly ManifestModel[] | null {
  const manifest = jsonIn(text);
  if (!isObject(manifest) || !Array.isArray(manifest["modules"])) return null;
  const folder = folderOf(path);
  // Drops leading folders from a path until the rest names a file below the manifest's own folder.
  const resolvePath = (name: unknown): string | null => {
    const parts = typeof name === "string" ? name.split("/") : [];
    const candidates = parts.map((_, i) => canonical(posix.join(folder, ...parts.slice(i))));
    const existing = candidates.find((candidate) => existsSync(candidate) && kindOf(candidate) === "file");
    return existing ?? candidates.find((candidate) => existsSync(folderOf(candidate) || ".")) ?? null;
  };
  return manifest["modules"].filter(isObject).flatMap((module) => {
    const spec = resolvePath(module["path"]);
    const models: readonly unknown[] = Array.isArray(module["models"]) ? module["models"] : [];
    return models.filter(isObject).map((model) => {
      const config = resolvePath(model["path"]) ?? canonical(posix.join(folder, "(a model without a path)"));
      const seconds = secondsOf(model["runtime"]);
      return { config, spec, expected: expectedOf(model, seconds), seconds };
    });
  });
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
  const states = verdict === "holds" && typeof distinctStates === "number" ? { states: distinctStates } : {};
  return { ...limited, verdict, ...states };
}

/** Converts a time such as "00:01:30" to seconds; null for "unknown". */
function secondsOf(runtime: unknown): number | null {
  const parts = /^(\d+):(\d+):(\d+)$/.exec(String(runtime))?.slice(1).map(Number);
  return parts === undefined ? null : parts.reduce((sum, part) => sum * 60 + part, 0);
}
