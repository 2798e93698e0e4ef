import { freeLocals } from "../../../src/core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Program } from "../../../src/core/ir/ir.ts";
import type { Context } from "../context.ts";
import { type Closure, type Environment, lookup } from "../environment.ts";

/** Whether the step of a fold only adds terms to its accumulator, which is the parameter at `index`. The terms, and the
 *  conditions for adding them, must not read the accumulator. Then neither the result nor whether it is defined depends on
 *  the order of the elements. */
export const isSum = ({ machine, env }: Context, step: Argument, index: number): boolean =>
  step.kind === "lambda" && addsTo(machine.program, step.body, step.parameters[index].id, env);

function addsTo(program: Program, e: Argument, accumulator: LocalId, env: Environment | null): boolean {
  const reads = (part: Argument): boolean => freeLocals(part).has(accumulator);
  const adds = (part: Argument): boolean => addsTo(program, part, accumulator, env);
  if (e.kind === "local") return e.id === accumulator;
  if (e.kind === "if") return !reads(e.condition) && adds(e.then) && adds(e.else);
  if (e.kind !== "builtin" && e.kind !== "apply" && e.kind !== "apply-local") return false;
  const index = e.arguments.findIndex(reads);
  if (index < 0 || e.arguments.findLastIndex(reads) !== index || !adds(e.arguments[index])) return false;
  if (e.kind === "builtin")
    return e.arguments.length === 2 && (e.operator === "+" || (e.operator === "-" && index === 0));
  const callee = e.kind === "apply" ? { ...program.definitions[e.definition], env: null } : closureOf(e, env);
  // `env` has no binding for an operator that is passed to the callee
  if (callee === null || callee.recursive || callee.parameters.some(({ arity }) => arity > 0)) return false;
  return addsTo(program, callee.body, callee.parameters[index].id, callee.env);
}

function closureOf({ id, name }: Extract<Expr, { kind: "apply-local" }>, env: Environment | null): Closure | null {
  const binding = lookup(env, id, name);
  return binding.kind === "closure" ? binding : null;
}
