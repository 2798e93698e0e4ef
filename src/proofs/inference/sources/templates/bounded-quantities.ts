import { call } from "../../../../core/ir/build.ts";
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Expr, Program } from "../../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../../core/ir/mentioned-variables.ts";

const orders: readonly string[] = ["<", ">", "\\leq", "\\geq"];
const maxQuantities = 8;

/** Returns formulas that compare each counter with each quantity that one of the `facts` bounds, such as the size of a
 *  filtered set. A protocol cannot test such a quantity, so it often keeps a counter that tracks it. */
export function boundedQuantities(
  program: Program,
  facts: readonly Expr[],
  counters: readonly Expr[],
): readonly Expr[] {
  const quantities = facts
    .flatMap((fact) => (fact.kind === "builtin" && orders.includes(fact.operator) ? fact.arguments : []))
    .filter((side) => side.kind === "builtin" || side.kind === "apply")
    .filter((side) => freeLocals(side).size === 0 && mentionedVariables(program, side).size > 0)
    .slice(0, maxQuantities);
  return quantities.flatMap((quantity) =>
    counters.flatMap((counter) =>
      (["=", "\\leq", "\\geq"] as const).map((relation) => call(relation, quantity, counter)),
    ),
  );
}
