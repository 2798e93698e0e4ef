import type { Check, NamedExpr } from "../../core/ir/ir.ts";

/** Whether the conjunct of an obligation is the initial condition or the action of a property, such as a refinement.
 *  The candidate has to imply it, and no obligation assumes it. */
export const isProperty = (conjunct: NamedExpr & Partial<Check>): boolean =>
  conjunct.about === "initial state" || conjunct.about === "step";

/** Returns the check that a counterexample for this conjunct violates. */
export const checkOf = (conjunct: NamedExpr & Partial<Check>): Check => ({
  ...conjunct,
  role: "required",
  about: conjunct.about ?? "state",
});
