import type { Problem } from "../core/ir/ir.ts";
import { refusalsOf } from "../portfolio/run/judge.ts";

/** Whether `prove` supports every check of a problem. A postcondition, for example, needs the explicit search. */
export function isProvable(problem: Problem): boolean {
  return refusalsOf({ ...problem, liveness: [] }).names.length === 0;
}
