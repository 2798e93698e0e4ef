import type { Problem } from "../core/ir/ir.ts";
import { refusalsOf } from "../portfolio/run/judge.ts";

/** Whether `prove` supports every check of a problem. A postcondition, for example, needs the explicit search. */
export function isProvable(problem: Problem): boolean {
  // `refusalsOf` lists the checks beyond safety. Of those, `prove` supports the temporal properties.
  const unsupported = refusalsOf({ ...problem, liveness: [] });
  return unsupported.names.length === 0;
}
