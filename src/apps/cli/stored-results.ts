// Keeps the results of `induct` between processes, in the user's cache directory. No proof rests on them; see `inductIn`.
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { buildId } from "../../base/build-id.ts";
import { cacheFolder, storeInCache } from "../../base/user-cache.node.ts";
import type { ResultStore } from "./induction-session.ts";
import type { Settings } from "./settings.ts";

/** Whether a run of `induct` uses the file. A profile has to show the cost of every obligation. */
export const storesResults = ({ options }: Settings): boolean =>
  !process.env.TALUS_NO_RESULT_CACHE && options.profile !== true;

/** The module is loaded late, since other commands hash nothing. */
const hashOf = (text: string): string => process.getBuiltinModule("node:crypto").hash("sha256", text);

/** Another build may encode a formula differently, so each has its own file. */
const pathOf = ({ request }: Settings): string =>
  join(cacheFolder("induct"), hashOf(JSON.stringify([buildId, resolve(request.spec)])));

/** Adds the results of earlier processes to the store. A missing or damaged file adds none. */
export function loadResults(settings: Settings, store: ResultStore): void {
  try {
    const [checksum, text = ""] = readFileSync(pathOf(settings), "utf8").split("\n");
    const entries: readonly (readonly [string, string])[] = checksum === hashOf(text) ? JSON.parse(text) : [];
    for (const [key, result] of entries) store.add(key, result);
  } catch {
    // the run is only slower
  }
}

/** Replaces the file, if the user has a cache directory that can be written. */
export function saveResults(settings: Settings, { entries }: ResultStore): void {
  const text = JSON.stringify([...entries]);
  try {
    if (entries.size > 0) storeInCache(pathOf(settings), `${hashOf(text)}\n${text}`);
  } catch {
    // the next run is only slower
  }
}
