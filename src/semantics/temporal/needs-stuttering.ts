// The level check misses an action that reaches a temporal operator through a parameter, as in `Often(A) == []<>A`.
// Such a formula need not be stuttering invariant, but lassos stutter only at their end.
import type { Expr } from "../../core/ir/ir.ts";
import { type Formula, subformulasOf } from "./formula.ts";
import type { Atom } from "./translate.ts";

/** The reason for leaving such a property undecided. */
export const stutteringReason =
  "a temporal operator gets an action through a parameter, and stuttering steps may change its value";

/** False only if every behaviour that satisfies the formula also does so without its finite stuttering. Removing a step
 *  cannot falsify `[]F`, so only the first step and the operands of `<>` matter. */
export function mayNeedStuttering(formula: Formula, atoms: readonly Atom[]): boolean {
  const acceptsStutteringStep = (f: Formula): boolean => {
    if (f.kind === "and" || f.kind === "or") return f.items.some(acceptsStutteringStep);
    if (f.kind !== "literal" || !atoms[f.atom].ofStep) return false;
    return bodyOf(atoms[f.atom].expr).kind !== (f.negated ? "box-action" : "angle-action");
  };
  const operands = subformulasOf(formula).flatMap((f) => (f.kind === "eventually" ? [f.body] : []));
  return [formula, ...operands].some(acceptsStutteringStep);
}

const bodyOf = (e: Expr): Expr => (e.kind === "let" ? bodyOf(e.body) : e);
