import type { Span } from "../../base/span.ts";
import type { Binding, Check, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { close, type Frame, type Part, unfoldFully } from "../config/part.ts";

/**
 * Returns checks that hold only if a mutant's fairness conditions mean the same as the original's. Each changed
 * condition gets two: its WF and SF must have the same steps, and must be enabled in the same states. The checks fail
 * for a changed condition that is not built from WF, SF, conjunctions and \A.
 */
export function sameFairness(original: Problem, mutant: Problem): readonly Check[] {
  return original.fairness.flatMap((formula, i) => {
    if (formula === mutant.fairness[i]) return [];
    const before: Part = { expr: formula, frames: [] };
    const after: Part = { expr: mutant.fairness[i], frames: [] };
    return (["step", "state"] as const).map((about): Check => {
      const expr = agreement(mutant.program, before, after, about);
      return { name: "SameFairness", expr, span: formula.span, role: "required", about };
    });
  });
}

/**
 * Returns a formula that holds where two fairness formulas of the same structure agree; FALSE if their structures
 * differ. A `Part` is a subformula with its scope (`frames`), and `close` wraps it in the definitions that it needs.
 */
function agreement(program: Program, original: Part, mutant: Part, about: "step" | "state"): Expr {
  const { expr: before, frames: beforeFrames } = unfoldFully(program, original);
  const { expr: after, frames: afterFrames } = unfoldFully(program, mutant);
  const { span } = before;
  const relate = (operator: "<=>" | "=", left: Expr, right: Expr): Expr => {
    const operands = [close({ expr: left, frames: beforeFrames }), close({ expr: right, frames: afterFrames })];
    return { kind: "builtin", operator, arguments: operands, span };
  };
  const agreementOf = (left: Expr, right: Expr, rightFrames = afterFrames): Expr =>
    agreement(program, { expr: left, frames: beforeFrames }, { expr: right, frames: rightFrames }, about);

  if (before.kind === "and" && after.kind === "and" && before.items.length === after.items.length)
    return { ...before, items: before.items.map((item, i) => agreementOf(item, after.items[i])) };

  if (before.kind === "forall" && after.kind === "forall") {
    // the ranges must be equal, and the bodies must agree for each element
    const aliases = aliasFrames(after.bindings, before.bindings, span);
    const bindings = before.bindings.map(({ variable, set }) => ({
      variable,
      set: close({ expr: set, frames: beforeFrames }),
    }));
    const sameRanges = before.bindings.map(({ set }, i) => relate("=", set, after.bindings[i].set));
    const body = agreementOf(before.body, after.body, [...afterFrames, ...aliases]);
    return { kind: "and", items: [...sameRanges, { ...before, bindings, body }], span };
  }

  if (before.kind === "temporal" && after.kind === "temporal") {
    const compared = ([subscript, action, enabled]: readonly Expr[]): Expr =>
      about === "state" ? enabled : { kind: "angle-action", action, subscript, span };
    if (before.operator.endsWith("-fairness") && before.operator === after.operator)
      return relate("<=>", compared(before.arguments), compared(after.arguments));
  }
  return { kind: "literal", value: false, span };
}

/** Returns LET scopes that define each bound variable of the mutant as the corresponding one of the original. */
function aliasFrames(mutant: readonly Binding[], original: readonly Binding[], span: Span): readonly Frame[] {
  return mutant.flatMap(({ variable: { id, name, tuple } }, i): Frame[] => {
    const body: Expr = { kind: "local", id: original[i].variable.id, name, span };
    const definition = { id, name, parameters: [], body, recursive: false, span };
    return id === body.id ? [] : [{ kind: "definitions", definitions: [definition, ...(tuple ?? [])], isLet: true }];
  });
}
