import { ownValue } from "../../base/own-value.ts";
import { posix } from "node:path";
import type { Expectation } from "./expectation.ts";
import { canonical, folderOf } from "./find-files.ts";
import { isObject, jsonIn } from "./read-expectations.ts";

/** A model of a manifest, with the seconds that it took elsewhere. */
export interface ManifestModel {
  readonly config: string;
  readonly spec: string;
  readonly expected: Expectation;
  readonly seconds: number | null;
}

const verdicts: Readonly<Record<string, Expectation["verdict"]>> = {
  success: "holds",
  "safety failure": "violated",
  "liveness failure": "violated",
  "deadlock failure": "deadlock",
  "assumption failure": "assumption",
};

/** Models that take longer than this are only begun, as the CI of the TLA+ Examples does. */
const longestSeconds = 30;
const smokeSeconds = 5;
/** Steps that are unrolled where a manifest asks for a symbolic checker. */
const symbolicLength = 5;

/** The models of a `manifest.json` in the form of the TLA+ Examples; null for any other file of that name. `files`: paths
 *  of all files that are there. A manifest names its files from the root of its repository. */
export function readManifest(path: string, text: string, files: ReadonlySet<string>): readonly ManifestModel[] | null {
  const manifest = jsonIn(text);
  if (!isObject(manifest) || !Array.isArray(manifest["modules"])) return null;
  const folder = folderOf(path);
  const here = (name: unknown): string | null => {
    const parts = typeof name === "string" ? name.split("/") : [];
    const candidates = parts.map((_, i) => canonical(posix.join(folder, ...parts.slice(i))));
    return candidates.find((candidate) => files.has(candidate)) ?? null;
  };
  return manifest["modules"].filter(isObject).flatMap((module) => {
    const spec = here(module["path"]);
    const models: readonly unknown[] = Array.isArray(module["models"]) ? module["models"] : [];
    return models.filter(isObject).flatMap((model) => {
      const config = here(model["path"]);
      if (spec === null || config === null) return [];
      const seconds = secondsOf(model["runtime"]);
      return [{ config, spec, expected: { ...expectedOf(model, seconds) }, seconds }];
    });
  });
}

function expectedOf(model: Readonly<Record<string, unknown>>, seconds: number | null): Expectation {
  const { mode, result, distinctStates } = model;
  if (result === "unknown") return { skip: "its manifest has no expected result" };
  const verdict = ownValue(verdicts, String(result)) ?? "holds";
  const isLong = seconds === null || seconds > longestSeconds;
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

/** Of "00:01:30"; null for "unknown". */
function secondsOf(runtime: unknown): number | null {
  const parts = /^(\d+):(\d+):(\d+)$/.exec(String(runtime))?.slice(1).map(Number);
  return parts === undefined ? null : parts.reduce((sum, part) => sum * 60 + part, 0);
}
