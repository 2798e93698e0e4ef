import type { Check, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { close, type Frame, type Part, unfoldFully } from "../config/part.ts";

/** Checks that hold only if a mutant's fairness conditions mean the same as the original's: each WF and SF has the same
 *  steps, and is enabled in the same states. They fail for a changed condition of any other form. */
export function sameFairness(original: Problem, mutant: Problem): readonly Check[] {
  return original.fairness.flatMap((formula, i) => {
    if (formula === mutant.fairness[i]) return [];
    const [a, b] = [formula, mutant.fairness[i]].map((expr): Part => ({ expr, frames: [] }));
    return (["step", "state"] as const).map((about): Check => {
      const expr = agreement(mutant.program, a, b, about);
      return { name: "SameFairness", expr, span: formula.span, role: "required", about };
    });
  });
}

/** Returns a formula that holds where two fairness formulas of the same structure agree; FALSE if their structures
 *  differ. */
function agreement(program: Program, original: Part, mutant: Part, about: "step" | "state"): Expr {
  const [{ expr: a, frames: framesA }, { expr: b, frames: framesB }] = [original, mutant].map((p) =>
    unfoldFully(program, p),
  );
  const { span } = a;
  const relate = (operator: "<=>" | "=", x: Expr, y: Expr): Expr => {
    const operands = [close({ expr: x, frames: framesA }), close({ expr: y, frames: framesB })];
    return { kind: "builtin", operator, arguments: operands, span };
  };
  const agreementOf = (x: Expr, y: Expr, frames = framesB): Expr =>
    agreement(program, { expr: x, frames: framesA }, { expr: y, frames }, about);
  if (a.kind === "and" && b.kind === "and" && a.items.length === b.items.length)
    return { ...a, items: a.items.map((item, i) => agreementOf(item, b.items[i])) };
  if (a.kind === "forall" && b.kind === "forall") {
    // The mutant's bound variables take the values of the original's.
    const renamed = b.bindings.flatMap(({ variable: { id, name, tuple } }, i): Frame[] => {
      const body: Expr = { kind: "local", id: a.bindings[i].variable.id, name, span };
      const definition = { id, name, parameters: [], body, recursive: false, span };
      return id === body.id ? [] : [{ kind: "definitions", definitions: [definition, ...(tuple ?? [])], isLet: true }];
    });
    const bindings = a.bindings.map(({ variable, set }) => ({ variable, set: close({ expr: set, frames: framesA }) }));
    const sets = a.bindings.map(({ set }, i) => relate("=", set, b.bindings[i].set));
    return {
      kind: "and",
      items: [...sets, { ...a, bindings, body: agreementOf(a.body, b.body, [...framesB, ...renamed]) }],
      span,
    };
  }
  if (a.kind !== "temporal" || b.kind !== "temporal" || !a.operator.endsWith("-fairness") || a.operator !== b.operator)
    return { kind: "literal", value: false, span };
  const [x, y] = [a, b].map(
    ({ arguments: [subscript, action, enabled] }): Expr =>
      about === "state" ? enabled : { kind: "angle-action", action, subscript, span },
  );
  return relate("<=>", x, y);
}
