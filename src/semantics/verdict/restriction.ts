// Restrictions are the parts of a configuration that hide states from a search: CONSTRAINT, ACTION_CONSTRAINT and VIEW.
// A verdict that finds no error must name them.
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Restriction } from "./verdict.ts";

/** Returns the constraints of a problem. Behaviours that violate them are not followed further. `nameOf` gives their
 *  names in a generated module. */
export function constraintsOf(problem: Problem, nameOf = (name: string): string => name): readonly Restriction[] {
  return checksOf(problem, "restriction").map(({ name, about }) => ({
    kind: about === "step" ? "ACTION_CONSTRAINT" : "CONSTRAINT",
    name: nameOf(name),
  }));
}

/** Returns the VIEW if it may hide errors. It does not once a search has completed it; see NOTE(completed view). */
export const trustedView = ({ view }: Problem): Problem["view"] => (view?.isComplete === true ? null : view);

/**
 * Returns the restrictions that may have hidden states from an explicit search. Constraints count only if one has
 * excluded a state or a step (`isCut`), or if a VIEW may hide states, since the merged states were never tested.
 */
export function restrictionsOf(problem: Problem, isCut: boolean): readonly Restriction[] {
  const view = trustedView(problem);
  return [
    ...(isCut || view !== null ? constraintsOf(problem) : []),
    ...(view === null ? [] : [{ kind: "VIEW" as const, name: view.name }]),
  ];
}

/** Prints restrictions as in a configuration: `CONSTRAINT Bound, VIEW Small`. */
export function restrictionText(restrictions: readonly Restriction[]): string {
  return restrictions.map(({ kind, name }) => `${kind} ${name}`).join(", ");
}
