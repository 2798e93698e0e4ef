import { junction, literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";

/** Returns one initial condition for each property with a safety part other than `[]P`, and one action if it has any. Each
 *  has the name of the property. A property without an initial condition gets TRUE, so that it always has an
 *  obligation. */
export function safetyProperties(problem: Problem): readonly Check[] {
  const parts = checksOf(problem, "required").filter(({ about }) => about !== "state");
  return [...Map.groupBy(parts, ({ name }) => name).values()].flatMap((own) => {
    const { initial = [], step = [] } = Object.groupBy(own, ({ about }) => (about === "step" ? "step" : "initial"));
    const joined = (checks: readonly Check[]): Check =>
      checks.length === 1
        ? checks[0]
        : {
            ...checks[0],
            expr: junction(
              "and",
              checks.map(({ expr }) => expr),
            ),
          };
    const always: Check = { ...own[0], expr: literal(true), about: "initial state" };
    return [initial.length === 0 ? always : joined(initial), ...(step.length === 0 ? [] : [joined(step)])];
  });
}
