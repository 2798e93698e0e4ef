import type { Check } from "../../core/ir/ir.ts";

/** What verdicts call a property that is false. */
export function kindOfProperty({ about }: Check): "invariant" | "action-property" | "initial-property" {
  return about === "state" ? "invariant" : about === "step" ? "action-property" : "initial-property";
}

/** What verdicts call the place of something that cannot be evaluated; null: Init or Next. A constraint counts as part
 *  of Next. */
export function placeOfError(check: Check | null): "next" | "invariant" | "property" {
  if (check === null || check.role === "restriction") return "next";
  return check.role === "required" && check.about === "state" ? "invariant" : "property";
}
