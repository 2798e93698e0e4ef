import { builtin } from "../../core/ir/builtins.ts";
import { writesTo } from "../../core/ir/changing-registers.ts";
import { mayHaveOther, writesRegister } from "../../core/ir/effects.ts";
import type { Argument, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { isInteger } from "../../core/value/compare.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { assumedRegisters } from "../evaluator/levelled.ts";
import type { Registers } from "../evaluator/runtime/surroundings.ts";

const counts: readonly Value[] = ["diameter", "distinct", "duration", "generated", "level", "queue"];

/** Whether TLCGet of this key gives an integer throughout a search. It does for a count of the search, and for a
 *  register that an ASSUME sets to an integer, if every later TLCSet that may write it stores an integer. */
export function holdsInteger(program: Program, key: Value): boolean {
  if (counts.includes(key)) return true;
  const first = firstValues(program).get(printValue(key))?.value;
  if (first === undefined || !isInteger(first)) return false;
  return writesTo(program, key).every((write) => write.kind === "builtin" && givesInteger(program, write.arguments[1]));
}

const mayDependOnRun = mayHaveOther(["write-register", "register", "print", "assert", "outside"]);

/** The registers after the ASSUMEs; none if they may differ between runs, as with the seed. */
const firstValues = perProgram((program): Registers => {
  const mayDiffer = program.assumptions.some(
    ({ expr }) => writesRegister(program, expr) && mayDependOnRun(program, expr),
  );
  return mayDiffer ? new Map() : assumedRegisters(program, {});
});

/** Whether the outermost operator shows that the value is an integer, if there is a value. */
function givesInteger(program: Program, stored: Argument): boolean {
  const e = stored.kind === "lambda" ? stored : throughNames(program, stored);
  if (e.kind === "literal") return isInteger(e.value);
  if (e.kind === "if") return givesInteger(program, e.then) && givesInteger(program, e.else);
  return e.kind === "builtin" && builtin(e.operator).gives.kind === "integer";
}
