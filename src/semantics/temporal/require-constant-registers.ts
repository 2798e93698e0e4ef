import { readsChangingRegister } from "../../core/ir/changing-registers.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { NotCheckable } from "./quantifier-scopes.ts";

/** Throws `NotCheckable` if a temporal formula, or a part of one, depends on a register that the search may write. Such
 *  formulas are evaluated after the search, with the registers that the ASSUMEs leave. */
export function requireConstantRegisters(program: Program, e: Expr): void {
  if (readsChangingRegister(program, e))
    throw new NotCheckable("a temporal formula that reads a register which is written outside the ASSUMEs", e.span);
}
