import type { Overrides } from "../config/config.ts";
import type { ModelRequest } from "./model.ts";

/**
 * The errors for a missing initial predicate, next-state relation and constant value. They may be spurious if the
 * configuration could not be read completely.
 */
export const missingConfigCodes: ReadonlySet<string> = new Set(["E332", "E333", "E390"]);

/** Returns the parts of the configuration that a request overrides. */
export function overridesOf(request: ModelRequest): Overrides {
  const { init, next, invariants, properties, constantInit, deadlock, prefersSpec } = request;
  return {
    ...(init === undefined ? {} : { init }),
    ...(next === undefined ? {} : { next }),
    ...(invariants === undefined ? {} : { invariants }),
    ...(properties === undefined ? {} : { properties }),
    ...(constantInit === undefined ? {} : { constantInit }),
    ...(prefersSpec === undefined ? {} : { prefersSpec }),
    ...(deadlock === undefined ? {} : { checkDeadlock: deadlock }),
  };
}
