import type { Argument } from "./ir.ts";
import { reaches } from "./reaches.ts";

/** Does `e` itself speak of the next state? */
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

/** Does the value of `e` depend on the next state, apart from what its free locals stand for? */
export const mentionsPrime = reaches(isPrimed);
