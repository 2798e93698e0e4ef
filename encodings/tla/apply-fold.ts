// A recursion over a set must be unfolded once for each of its sizes, whereas a fold visits each possible element once.
import { local } from "../../src/core/ir/build.ts";
import { foldRecursionOf } from "../../src/core/ir/fold-recursion.ts";
import type { Definition, Expr, Program } from "../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../src/core/ir/mentions-prime.ts";
import { type Context, type Failure, derive, isUnsupported } from "./context.ts";
import { evaluate } from "./evaluate.ts";
import { callOperator } from "./names.ts";
import { foldSet } from "./operators/fold-set.ts";
import { foldSequence } from "./operators/sequences.ts";
import { leadsTo } from "./see-through.ts";
import { reachesEnabled } from "./static.ts";
import type { Sym } from "./values/sym.ts";

/** Returns the value of a `FoldRecursion` that `call` has entered with the context `cx`. Null: evaluate it as written.
 *
 *  The recursion passes its accumulator by name, and a fold computes each one. The two agree if no step can fail, and
 *  if the step does not read its arguments in another state. The explicit evaluator keeps the recursion, so the replay
 *  and the cross-check test this. */
export function foldInstead(cx: Context, definition: Definition, call: Expr): Sym | null {
  const { machine } = cx;
  const fold = foldRecursionOf(definition);
  // NOTE(recursion limit): under a limit, the depth must depend on the state alone
  if (fold === null || fold.call === call || machine.limits.unfoldings !== Infinity) return null;
  if (leadsTo(cx, fold.step.body, changesState)) return null;
  const [, base, collection] = definition.parameters.map(local);
  const elements = evaluate(cx, collection);
  const failures: Failure[] = [];
  const trial = derive(cx, { failures, applied: false });
  const step = (inside: Context, x: Sym, accumulator: Sym): Sym =>
    callOperator(derive(inside, { env: cx.env }), fold.step, [accumulator, x]);
  const { isTooDeep } = machine;
  try {
    const start = evaluate(trial, base);
    const value =
      fold.over === "set"
        ? foldSet(trial, start, elements, call.span, step)
        : foldSequence(trial, elements, start, call.span, step);
    if (failures.length > 0 && machine.feasible([cx.m.terms.any(failures.map(({ guard }) => guard))], true))
      return null;
    for (const failure of failures) cx.failures.push(failure);
    return value;
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    machine.isTooDeep = isTooDeep;
    return null;
  }
}

const changesState = (program: Program, e: Expr): boolean => mentionsPrime(program, e) || reachesEnabled(program, e);
