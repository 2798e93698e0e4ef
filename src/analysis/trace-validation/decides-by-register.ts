import { readsChangingRegister } from "../../core/ir/changing-registers.ts";
import { influencingParts } from "../../core/ir/effects.ts";
import type { Argument, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";

/** Whether the steps of an action may depend on a changing register. A read that only decides what to print, store or
 *  assert does not count, as in `IF TLCGet(1) % 1000 = 0 THEN PrintT(x) ELSE TRUE`. */
export const decidesByRegister = reaches(
  (e, program) => e.kind === "builtin" && e.operator.startsWith("TLCGet") && readsChangingRegister(program, e),
  (e, program) => (isTrueIfDefined(program, e) ? [] : influencingParts(e, program)),
);

function isTrueIfDefined(program: Program, e: Argument): boolean {
  const isTrue = (part: Argument): boolean => isTrueIfDefined(program, part);
  switch (e.kind) {
    case "literal":
      return e.value === true;
    case "builtin":
      return e.operator === "=>" ? isTrue(e.arguments[1]) : ["PrintT", "TLCSet", "Assert"].includes(e.operator);
    case "if":
      return isTrue(e.then) && isTrue(e.else);
    case "and":
      return e.items.every(isTrue);
    case "apply": {
      const { recursive, body } = program.definitions[e.definition];
      return !recursive && isTrue(body);
    }
    default:
      return false;
  }
}
