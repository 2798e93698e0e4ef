import type { Problem } from "../core/ir/ir.ts";
import { beyondSafety } from "../portfolio/run/skip-checks.ts";

/** Whether `prove` supports every check of a problem. A postcondition, for example, needs the explicit search. */
export function isProvable(problem: Problem): boolean {
  // Of the checks beyond safety, `prove` supports the temporal properties.
  const unsupported = beyondSafety({ ...problem, liveness: [] });
  return unsupported.length === 0;
}
