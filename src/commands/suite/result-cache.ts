import type { Method } from "./choose-engine.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import type { CaseRequest, CaseRun } from "./run-case.ts";
import { areUnchanged, hashOf } from "./inputs.ts";
import { isObject, jsonIn } from "./read-expectations.ts";
import { isUnfinished } from "./found.ts";
import { formatVersions, unsupportedFormat } from "../../base/stored-formats.ts";

/** The last run of a model. */
interface CacheEntry {
  /** Its duration, by which the next run is scheduled. */
  readonly seconds: number;
  /** The result (`run`), its cache key (`question`) and its time limit in seconds; null if it cannot be reused. */
  readonly answered: { readonly question: string; readonly limit: number; readonly run: CaseRun } | null;
}

/** The cache of `talus test`: earlier results, by the path of the configuration. */
export class ResultCache {
  readonly #entries = new Map<string, CacheEntry>();
  readonly #build: string;

  /** `text` is the output of `toText`, or null for an empty cache; a malformed text counts as empty. If another build
   *  wrote it or someone edited it, only the times are used. */
  constructor(text: string | null, build: string) {
    this.#build = build;
    const parsed = text === null ? null : jsonIn(text);
    const stored = unsupportedFormat("results", parsed) === null && isObject(parsed) ? parsed : {};
    const results = isObject(stored["results"]) ? Object.entries(stored["results"]) : [];
    const isTrusted = stored["talus"] === this.#build && stored["hash"] === hashOf(json(stored["results"] ?? null));
    for (const [config, entry] of results) {
      if (!isObject(entry) || typeof entry["seconds"] !== "number") continue;
      const answered = isTrusted ? (entry["answered"] as CacheEntry["answered"]) : null; // its hash matched
      this.#entries.set(config, { seconds: entry["seconds"], answered });
    }
  }

  /** Returns the duration of a model's last run; null for a new model. */
  secondsOf(config: string): number | null {
    return this.#entries.get(config)?.seconds ?? null;
  }

  /** Returns the cached result of the same request on unchanged files, or null. The caller must validate a proof's
   *  certificate again. A result is reused under any time limit, except that an "unknown" is not reused under a longer
   *  one, and that a chosen depth needs the same one. */
  find(config: string, caseRequest: CaseRequest, host: FileHost): CaseRun | null {
    const answered = this.#entries.get(config)?.answered ?? null;
    if (answered === null) return null;
    const { run, question, limit } = answered;
    const isPartialChoice = caseRequest.engine === null && run.found.verdict === "holds" && run.found.steps !== "all";
    if (isUnfinished(run.found) && caseRequest.timeoutSeconds > limit) return null;
    if (isPartialChoice && caseRequest.timeoutSeconds !== limit) return null;
    const { engine } = caseRequest;
    if (question !== cacheKey(caseRequest, engine === null ? (run.chosen ?? { engine: "explore" }) : { engine }))
      return null;
    return run.inputs !== null && areUnchanged(run.inputs, host) ? run : null;
  }

  /** Records a run. If `isDecided` is false, only its time is kept: the run was undecided, and another may do
   *  better. */
  add(config: string, caseRequest: CaseRequest, run: CaseRun, seconds: number, isDecided: boolean): void {
    const isFinal = isDecided && run.inputs !== null;
    this.#entries.set(config, {
      seconds: Math.round(seconds * 1000) / 1000,
      answered: isFinal
        ? { question: cacheKey(caseRequest, run.chosen ?? run), limit: caseRequest.timeoutSeconds, run }
        : null,
    });
  }

  /** Serializes all results as one JSON object. */
  toText(): string {
    const results = Object.fromEntries([...this.#entries].sort(([a], [b]) => (a < b ? -1 : 1)));
    const hash = hashOf(json(results));
    return `${json({ formatVersion: formatVersions.results, talus: this.#build, hash, results })}\n`;
  }
}

function cacheKey({ request, length, depth, walks, witnesses, keepGoing, view }: CaseRequest, method: Method): string {
  const bounds = [method.length ?? length, method.depth ?? depth, walks];
  return JSON.stringify([request, method.engine, ...bounds, witnesses, keepGoing, view]);
}

const json = (value: unknown): string => JSON.stringify(value);
