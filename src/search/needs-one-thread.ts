import { builtin, compositionProperty } from "../core/ir/builtins.ts";
import type { Argument, Problem } from "../core/ir/ir.ts";
import { mayCreateModelValue } from "../core/ir/may-create-model-value.ts";
import { reaches } from "../core/ir/reaches.ts";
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

const prints = reaches((e) => e.kind === "builtin" && (e.operator === "Print" || e.operator === "PrintT"));

const writesRegister = reaches((e) => e.kind === "builtin" && e.operator === "TLCSet");

/** Whether the expression has an effect, or reads a statistic, that differs between threads. */
const observesSearch = reaches((e) => {
  if (e.kind !== "builtin" || builtin(e.operator).effect === undefined) return false;
  if (e.operator === "TLCGet" || e.operator === "TLCGetOrDefault") return !isSameInAllThreads(e.arguments[0]);
  return !["Print", "PrintT", "Assert", "TLCSet"].includes(e.operator);
});

/** Whether TLCGet of this key is the same in all threads. That holds for a register, and for the level: all threads
 *  finish one level before they start the next. */
function isSameInAllThreads(key: Argument): boolean {
  if (key.kind !== "literal") return false;
  const { value } = key;
  return typeof value !== "string" || value.startsWith("s:") || value === "level" || value === compositionProperty;
}
