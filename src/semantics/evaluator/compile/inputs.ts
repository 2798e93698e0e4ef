// What the value of an expression may depend on, also through its free locals. This decides how long it is cached.
import { type Effect, effectOf, mayDraw, mayHaveOther, writesRegister } from "../../../core/ir/effects.ts";
import type { Argument, Program, VariableId } from "../../../core/ir/ir.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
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

const accessesRegister = inAnyPart(reaches(isRegisterAccess));
const writers = perProgram((program) => program.definitions.filter(({ body }) => writesRegister(program, body)));

/** Whether it may read or write a register, in a program whose steps may write one. */
export const usesRegister: Test = (program, e) => writers(program).length > 0 && accessesRegister(program, e);

/** Whether a second evaluation in the same states may give another value. */
export const isUnrepeatable: Test = (program, e) => draws(program, e) || usesRegister(program, e);

const cacheable: readonly (Effect | null)[] = [null, "print", "assert", "outside", "random", "level", "config"];

/** Whether it may read statistics, the clock or the trace, or has an effect that is not classified. */
export const observesSearch = inAnyPart(reaches((e) => !cacheable.includes(effectOf(e)) && !isRegisterAccess(e)));

/** Whether it may depend on the run: on registers, the level, statistics or the like. */
export const readsRun = inAnyPart(mayHaveOther(["print", "assert", "outside", "random"]));

/** The variables that it may read, primed or not; null if it may read those of an instance. */
export function variablesBehind(program: Program, e: Argument): readonly VariableId[] | null {
  const parts = throughLocals(program, e).flatMap((root) => [...reachable(root, (x) => evaluatedParts(x, program))]);
  if (parts.some((part) => part.kind === "replaced")) return null;
  return [...new Set(parts.flatMap((part) => (part.kind === "variable" ? [part.variable] : [])))];
}

/** Whether it is a random value that a prime does not change. */
export const isConstantDraw: Test = (program, e) =>
  draws(program, e) && !readsRun(program, e) && variablesBehind(program, e)?.length === 0;
