import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Part } from "./parts.ts";

/** The inputs and the time that a measurement has. */
export interface Resources {
  /** Folders of checkouts, in search order. */
  readonly checkouts: readonly string[];
  readonly tlc?: string;
  readonly apalache?: string;
  /** `bin/talus.js` of another build. */
  readonly build?: string;
  readonly minutes: number;
}

/** A part to run, including Apalache if that is available. */
export interface PlannedRun extends Pick<Part, "name" | "line" | "minutes"> {
  /** The path of each checkout, by its name. */
  readonly checkouts: ReadonlyMap<string, string>;
}

/** Returns the parts that have their inputs and fit the time, in order, and a reason for each omission.
 *  It goes by the estimates, so a slow machine measures the same parts. */
export function planParts(
  parts: readonly Part[],
  resources: Resources,
): { readonly runs: readonly PlannedRun[]; readonly skipped: readonly string[] } {
  const runs: PlannedRun[] = [];
  const skipped: string[] = [];
  let left = resources.minutes;
  for (const { name, folders, line, apalache, minutes: ownMinutes } of parts) {
    const peer = resources.apalache === undefined ? undefined : apalache;
    const minutes = ownMinutes + (peer?.minutes ?? 0);
    const checkouts = new Map<string, string>();
    const missing = line.includes("$TLC") && resources.tlc === undefined ? ["--tlc"] : [];
    for (const checkout of new Set(folders.map(checkoutOf))) {
      const needed = folders.filter((folder) => checkoutOf(folder) === checkout);
      const parent = resources.checkouts.find((path) => needed.every((folder) => existsSync(resolve(path, folder))));
      if (parent === undefined) missing.push(checkout);
      else checkouts.set(checkout, resolve(parent, checkout));
    }
    if (missing.length > 0) skipped.push(`${name}: needs ${missing.join(", ")}`);
    else if (minutes > left) skipped.push(`${name}: its ${minutes} min do not fit --minutes`);
    else {
      left -= minutes;
      const build = resources.build !== undefined && line.startsWith("speed ") ? "--build $BUILD" : [];
      runs.push({ name, minutes, checkouts, line: [line, peer?.line ?? [], build].flat().join(" ") });
      if (peer !== apalache) skipped.push(`${name}, Apalache's times: needs --apalache`);
    }
  }
  return { runs, skipped };
}

const checkoutOf = (folder: string): string => folder.split(/[\\/]/)[0];
