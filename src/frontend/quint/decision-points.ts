import type { DecisionPoint } from "../../core/trace/quint-notation.ts";
import { lastSegment, type QuintExpr } from "./quint-ir.ts";
import { typeOf } from "./quint-types.ts";
import type { Target } from "./scope.ts";

/** Returns the places that determine what `quint run --mbt` records about a step. */
export function decisionPoints({ reached, places, output }: Target): readonly DecisionPoint[] {
  const spanOf = ({ id }: { readonly id: number }): readonly DecisionPoint["span"][] =>
    [places.spans.get(id) ?? []].flat();
  const expressions = [...reached.uses.keys()];
  const definitions = [...reached.declarations, ...expressions.flatMap((e) => (e.kind === "let" ? e.opdef : []))];
  const named = definitions.flatMap((definition): readonly DecisionPoint[] => {
    if (definition.kind !== "def") return [];
    const { qualifier, expr } = definition;
    const name = lastSegment(definition.name);
    if (qualifier === "action")
      return spanOf(expr.kind === "lambda" ? expr.expr : expr).map((span) => ({ kind: "action", name, span }));
    if (qualifier !== "nondet" || expr.kind !== "app" || expr.opcode !== "oneOf") return [];
    return expr.args.flatMap(spanOf).map((span) => ({ kind: "nondet", name, type: typeOf(output, expr.id), span }));
  });
  const arms = expressions.flatMap((e) =>
    isSoleArm(e) ? e : e.kind === "app" && e.opcode === "actionAny" ? e.args : [],
  );
  return [...named, ...arms.flatMap(spanOf).map((span) => ({ kind: "arm", span }) as const)];
}

/** The translation of a block with one item is that item, at the location of the block. */
function isSoleArm(e: QuintExpr): boolean {
  if (e.kind !== "app" || e.args.length !== 1) return false;
  return e.opcode === "actionAny" || (e.opcode === "actionAll" && isSoleArm(e.args[0]));
}
