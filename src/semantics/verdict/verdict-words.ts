import type { Check } from "../../core/ir/ir.ts";

/** Returns the kind of a violated check, as verdicts name it. */
export function kindOfProperty({ about }: Check): "invariant" | "action-property" | "initial-property" {
  if (about === "state") return "invariant";
  return about === "step" ? "action-property" : "initial-property";
}

/**
 * Returns the location of an evaluation error, as verdicts name it. `check` is null for Init and Next, and a constraint
 * counts as part of Next.
 */
export function placeOfError(check: Check | null): "next" | "invariant" | "property" {
  if (check === null || check.role === "restriction") return "next";
  return check.role === "required" && check.about === "state" ? "invariant" : "property";
}
