// A value that must be a Boolean may have other cases, such as that of a PlusCal variable without an initial value.
// Evaluation fails in those cases.
import { builtins } from "../../src/core/ir/builtins.ts";
import type { Expr, Program } from "../../src/core/ir/ir.ts";
import { boolean } from "../../src/core/ir/sort.ts";
import { type Formula, no, yes } from "./formula.ts";
import { isBoolean, test } from "./lifted.ts";
import type { FirstOrderScope, Lifter } from "./lifter.ts";

/** Returns the condition that the value of `e` is not a Boolean. */
export const isNotBoolean = (lifter: Lifter, e: Expr, scope: FirstOrderScope): Formula =>
  isFormula(lifter.evaluator.program, e) ? no : test(lifter.value(e, scope), (v) => (isBoolean(v) ? no : yes));

/** Whether the syntax shows that the value is a Boolean, if there is one. */
function isFormula(program: Program, e: Expr): boolean {
  switch (e.kind) {
    case "and":
    case "or":
    case "exists":
    case "forall":
    case "unchanged":
    case "box-action":
    case "angle-action":
      return true;
    case "literal":
      return typeof e.value === "boolean";
    case "builtin":
      return builtins[e.operator].gives === boolean;
    case "let":
    case "prime":
      return isFormula(program, e.body);
    case "if":
      return isFormula(program, e.then) && isFormula(program, e.else);
    case "apply": {
      const { recursive, body } = program.definitions[e.definition];
      return !recursive && isFormula(program, body);
    }
    default:
      return false;
  }
}
