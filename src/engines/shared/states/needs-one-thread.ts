import { mayHave, mayHaveOther, writesRegister } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../../core/ir/may-create-model-value.ts";
import { searchedExpressions } from "./aspect.ts";

/** Whether the result of an explicit search or a simulation may depend on the order of the states or on the number of
 *  threads. Such a search gets one thread, whatever was requested. The reasons are:
 *  - each thread has its own registers, statistics and random values;
 *  - each thread orders new model values as it creates them;
 *  - only the first thread writes files;
 *  - under a VIEW, threads evaluate some states twice, which would print too many lines (NOTE(speculation)).
 *  An operator with an effect counts unless it is allowed here. */
export function needsOneThread(problem: Problem): boolean {
  const { program, view, fairness, liveness, postcondition } = problem;
  const perState = [...searchedExpressions(problem), ...fairness, ...liveness.map(({ expr }) => expr)];
  const evaluatedOnce = [...program.assumptions, ...(postcondition === null ? [] : [postcondition])];
  return (
    (view !== null && searchedExpressions(problem).some((e) => prints(program, e))) ||
    perState.some((e) => writesRegister(program, e) || observesSearch(program, e) || mayCreateModelValue(program, e)) ||
    // every thread evaluates the assumptions, so a register that only they write is a constant
    evaluatedOnce.some(({ expr }) => observesSearch(program, expr))
  );
}

const prints = mayHave(["print"]);

/** Whether the expression has an effect, or reads a statistic, that differs between threads. The level does not: all
 *  threads finish one level before they start the next. */
const observesSearch = mayHaveOther([
  "print",
  "assert",
  "outside",
  "property",
  "level",
  "register",
  "write-register",
  "exit",
]);
