// A recursion over a set must be unfolded once for each of its sizes, whereas a fold visits each possible element once.
import { remember } from "../../src/base/remember.ts";
import { local } from "../../src/core/ir/build.ts";
import { foldRecursionOf } from "../../src/core/ir/fold-recursion.ts";
import type { Definition, Expr, Program } from "../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../src/core/ir/mentions-prime.ts";
import { sumRecursionOf } from "../../src/core/ir/sum-recursion.ts";
import { type Context, type Failure, type Machine, derive, isUnsupported, under } from "./context.ts";
import { bind } from "./environment.ts";
import { evaluate } from "./evaluate.ts";
import { callOperator } from "./names.ts";
import { inOrder } from "./operators/choose.ts";
import { foldSet } from "./operators/fold-set.ts";
import { arithmetic } from "./operators/integers.ts";
import { isSum } from "./operators/is-sum.ts";
import { foldSequence } from "./operators/sequences.ts";
import { leadsTo } from "./see-through.ts";
import { reachesEnabled } from "./static.ts";
import { elementsOf } from "./values/expand.ts";
import { merge } from "./values/merge.ts";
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
  const step = (inside: Context, x: Sym, accumulator: Sym): Sym =>
    callOperator(derive(inside, { env: cx.env }), fold.step, [accumulator, x]);
  return unlessFailing(cx, call, (trial) => {
    const start = evaluate(trial, base);
    return fold.over === "set"
      ? foldSet(trial, start, elements, call.span, step, isSum(cx, fold.step, 0))
      : foldSequence(trial, elements, start, call.span, step);
  });
}

/** The same for a `SumRecursion`, under the same conditions. A sum does not depend on the order of its terms, so it needs no
 *  CHOOSE, and raises no doubt about a symmetry. `call` is null for a shared value. */
export function sumInstead(cx: Context, definition: Definition, call: Expr | null): Sym | null {
  const sum = sumRecursionOf(definition);
  if (sum === null || sum.call === call || cx.machine.limits.unfoldings !== Infinity) return null;
  if (leadsTo(cx, sum.term, changesState)) return null;
  const { span } = sum.call;
  return unlessFailing(cx, call ?? definition, (trial) => {
    const cells = inOrder(trial, elementsOf(trial, evaluate(trial, sum.set), span), span);
    let total = evaluate(trial, sum.base);
    // from the last element, as the recursion adds them
    for (const { guard, value } of cells.toReversed()) {
      const present = under(trial, guard);
      if (present === null) continue;
      const env = bind(cx.env, sum.element, { kind: "value", value });
      const term = evaluate(derive(present, { env, iteration: env }), sum.term);
      total = merge(cx.m, guard, arithmetic(present, "+", term, total, span), total);
    }
    return total;
  });
}

/** The calls, and the definitions of shared values, at which a fold has failed. A step may contain its own call, as in the
 *  sum over a tree, so trying the fold again would double the work at each level. */
const needingRecursion = remember(() => new Set<Expr | Definition>(), new WeakMap<Machine, Set<Expr | Definition>>());

/** Returns null if the evaluation may fail or is unsupported, and from then on for this `site`. */
function unlessFailing(cx: Context, site: Expr | Definition, evaluateIn: (trial: Context) => Sym): Sym | null {
  const { machine } = cx;
  if (needingRecursion(machine).has(site)) return null;
  const failures: Failure[] = [];
  const { isTooDeep } = machine;
  try {
    const value = evaluateIn(derive(cx, { failures, applied: false }));
    if (failures.length === 0 || !machine.feasible([cx.m.terms.any(failures.map(({ guard }) => guard))], true)) {
      for (const failure of failures) cx.failures.push(failure);
      return value;
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    machine.isTooDeep = isTooDeep;
  }
  needingRecursion(machine).add(site);
  return null;
}

const changesState = (program: Program, e: Expr): boolean => mentionsPrime(program, e) || reachesEnabled(program, e);
