import type { Argument } from "./ir.ts";
import { reaches } from "./reaches.ts";

/** Whether the node `e` itself refers to the next state; its subexpressions are not examined. */
export function isPrimed(e: Argument): boolean {
  switch (e.kind) {
    case "prime":
    case "unchanged":
    case "box-action":
    case "angle-action":
      return true;
    default:
      return e.kind === "builtin" && e.operator === "\\cdot";
  }
}

/** Whether `e` depends on the next state. The expressions that its free locals stand for are not examined. */
export const mentionsPrime = reaches(isPrimed);
