// What the value of an expression may depend on, also through its free locals. This decides how long it is cached.
import { type Effect, effectOf, mayDraw, mayHaveOther, readsOnlyState } from "../../../core/ir/effects.ts";
import type { Argument, Program, VariableId } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { throughLocals } from "./bound-expressions.ts";

type Test = (program: Program, e: Argument) => boolean;

const inAnyPart =
  (test: Test): Test =>
  (program, e) =>
    throughLocals(program, e).some((part) => test(program, part));

export const draws = inAnyPart(mayDraw);

/** A computed key counts as that of a register. */
function isRegisterAccess(e: Argument): boolean {
  const hasComputedKey =
    e.kind === "builtin" && ["TLCGet", "TLCGetOrDefault"].includes(e.operator) && e.arguments[0].kind !== "literal";
  return hasComputedKey || effectOf(e) === "register" || effectOf(e) === "write-register";
}

export const usesRegister = inAnyPart(reaches(isRegisterAccess));

const cacheable: readonly (Effect | null)[] = [null, "print", "assert", "outside", "random", "level", "config"];

/** Whether it may read a file, a register, the clock or a random value. */
export const readsBeyondState = inAnyPart((program, e) => !readsOnlyState(program, e));

/** Whether it may read statistics, the clock or the trace, or has an effect that is not classified. */
export const observesSearch = inAnyPart(reaches((e) => !cacheable.includes(effectOf(e)) && !isRegisterAccess(e)));

const readsRun = inAnyPart(mayHaveOther(["print", "assert", "outside", "random"]));

/** The variables that it may read, primed or not; null if it may read those of an instance. */
export function variablesBehind(program: Program, e: Argument): readonly VariableId[] | null {
  const parts = throughLocals(program, e).flatMap((root) => [...reachable(root, (x) => evaluatedParts(x, program))]);
  if (parts.some((part) => part.kind === "replaced")) return null;
  return [...new Set(parts.flatMap((part) => (part.kind === "variable" ? [part.variable] : [])))];
}

/** Whether it is a random value that a prime does not change. */
export const isConstantDraw: Test = (program, e) =>
  draws(program, e) && !readsRun(program, e) && variablesBehind(program, e)?.length === 0;
