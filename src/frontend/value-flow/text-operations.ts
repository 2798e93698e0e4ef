import type { Argument, Expr, Problem } from "../../core/ir/ir.ts";
import { abandonAfter } from "../../runtime/index.ts";
import { type Context, SiteCollector } from "./collect-sites.ts";
import { isString } from "./flow.ts";
import { Interpreter } from "./interpreter.ts";

/** Returns the uses of `\o`, SubSeq and Tail that a known string may reach as an operand. It misses those whose operands
 *  the value flow cannot follow, as in a recursive operator, or beyond the limits of `tuning.valueFlow`. */
export function textOperations({ program, init, next, checks, liveness, fairness }: Problem): ReadonlySet<Argument> {
  const interpreter = new Interpreter(program);
  const sites = new SiteCollector(interpreter);
  const walk = (e: Expr | null, assigns: Context["assigns"]): void => {
    if (e !== null) sites.walk(e, null, { assigns, property: null, polarity: "positive" });
  };
  const found = new Set<Argument>();
  const inspect = (): void => {
    for (const { expr, scope } of sites.sequenceOperations) {
      const isText = (operand: Argument): boolean =>
        operand.kind !== "lambda" && interpreter.flowOf(operand, scope).atoms.values().some(isString);
      if (!found.has(expr) && expr.arguments.some(isText)) found.add(expr);
    }
  };
  abandonAfter(Infinity, () => {
    walk(init, "unprimed");
    const initial = sites.assignments.length;
    walk(next, "primed");
    for (const { expr } of [...checks, ...liveness, ...program.assumptions]) walk(expr, null);
    for (const e of fairness) walk(e, null);
    const apply = (assignments: typeof sites.assignments): boolean =>
      assignments.filter(({ variable, flow }) => interpreter.assign(variable, flow())).length > 0;
    apply(sites.assignments.slice(0, initial));
    // a variable that takes a computed string becomes unknown, so each round counts, and not only the fixed point
    do inspect();
    while (apply(sites.assignments));
  });
  return found;
}
