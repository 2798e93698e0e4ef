import { builtin, type BuiltinName } from "../../core/ir/builtins.ts";
import type { Argument, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";

const outputOnly: readonly BuiltinName[] = ["Print", "PrintT", "Assert"];

const readsOtherInput = reaches(
  (e) =>
    e.kind === "builtin" &&
    (e.operator === "OutsideValue" || (builtin(e.operator).effect !== undefined && !outputOnly.includes(e.operator))),
);

/** Whether the value depends only on definitions and variables, and not on a file, register, clock or random choice. */
export const readsOnlyState = (program: Program, e: Argument): boolean => !readsOtherInput(program, e);
