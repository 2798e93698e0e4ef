import type { Argument, Problem } from "../../core/ir/ir.ts";
import { orderedSetOf } from "../../core/ir/ordered-set.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { choiceOrderOf } from "../../core/value/choice-order.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { Walker } from "../../engines/shared/cross-check/walker.ts";
import { formulasOf } from "../../frontend/config/assemble.ts";
import { onText } from "../../frontend/value-flow/collect-sites.ts";
import { mayOrderResultsOf } from "../../frontend/value-flow/ordered-strings.ts";
import { textOperations } from "../../frontend/value-flow/text-operations.ts";
import { tuning } from "../../runtime/index.ts";

const usesOrder = reaches((e) => orderedSetOf(e) !== null);
const mayComputeText = reaches((e: Argument) => e.kind === "builtin" && onText.includes(e.operator));

/** Whether a choice may meet a string from `a \o b` or the like, whose operands usually hold sequences. The value flow
 *  decides, and random walks look for the operands that it cannot follow. */
export function meetsComputedStrings(posed: Problem): boolean {
  const { stringOrder } = posed.program;
  const formulas = formulasOf(posed);
  const isPossible = [usesOrder, mayComputeText].every((test) => formulas.some((e) => test(posed.program, e)));
  if (stringOrder === undefined || !isPossible) return false;
  if (mayOrderResultsOf(posed.program, formulas, textOperations(posed))) return true;
  const program = { ...posed.program, stringOrder: { ...stringOrder } }; // an order that has compared nothing yet
  const problem = { ...posed, program };
  const hasMet = (): boolean => choiceOrderOf(program)?.hasComparedComputed === true;
  const { ticks, ticksAtOnce, orderStates } = tuning.crossCheck;
  const probe = new Probe(problem, ticksAtOnce, ticks);
  // each is compiled once more, which is costly if there are many
  const checks = problem.checks.filter(({ expr }) => usesOrder(program, expr));
  for (const { states } of new Walker(problem, probe).walks(Infinity, [[]], orderStates))
    for (const [i, { values }] of states.entries()) {
      for (const check of checks) {
        const next = check.about === "step" ? states.at(i + 1)?.values : null;
        if (next !== undefined) probe.truth(check, i + 1, values, next);
      }
      if (hasMet()) return true;
    }
  return hasMet();
}
