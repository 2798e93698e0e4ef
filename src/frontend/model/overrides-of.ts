import type { Overrides } from "../config/config.ts";
import type { ModelRequest } from "./model.ts";

/** Errors that only show up when a missing part of the configuration is needed; what could not be read of it may well
 *  have given that part. */
export const ofMissingConfig: ReadonlySet<string> = new Set(["E332", "E333", "E390"]);

/** What a request puts in place of the configuration. */
export function overridesOf(request: ModelRequest): Overrides {
  const { init, next, invariants, properties, constantInit, deadlock } = request;
  return {
    ...(init === undefined ? {} : { init }),
    ...(next === undefined ? {} : { next }),
    ...(invariants === undefined ? {} : { invariants }),
    ...(properties === undefined ? {} : { properties }),
    ...(constantInit === undefined ? {} : { constantInit }),
    ...(deadlock === undefined ? {} : { checkDeadlock: deadlock }),
  };
}
