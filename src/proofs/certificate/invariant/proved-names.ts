import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";

/** Returns the names of the properties that a proof of this problem establishes. */
export function provedNames(problem: Problem): readonly string[] {
  const names = new Set(checksOf(problem, "required").map((p) => p.name));
  return [...names, ...(problem.checkDeadlock ? ["no deadlock"] : []), "no evaluation error"];
}
