import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Verdict } from "./verdict.ts";

/** What keeps a run from looking at every state: a section of the configuration with the name that it gives. */
export interface Restriction {
  readonly kind: "CONSTRAINT" | "ACTION_CONSTRAINT" | "VIEW";
  readonly name: string;
}

/** The constraints of a problem: behaviours that leave them are not followed. */
export function constraintsOf(problem: Problem): readonly Restriction[] {
  return checksOf(problem, "restriction").map(({ name, about }) => ({
    kind: about === "step" ? "ACTION_CONSTRAINT" : "CONSTRAINT",
    name,
  }));
}

/** What a search through states has not looked beyond. `isCut`: a constraint has kept it from a state or a step; one that
 *  all satisfy hides nothing. With a VIEW, the others are unknown. */
export function restrictionsOf(problem: Problem, isCut: boolean): readonly Restriction[] {
  const { view } = problem;
  return [
    ...(isCut || view !== null ? constraintsOf(problem) : []),
    ...(view === null ? [] : [{ kind: "VIEW" as const, name: view.name }]),
  ];
}

/** `CONSTRAINT Bound, VIEW Small`: as one reads them in a configuration. */
export function restrictionText(restrictions: readonly Restriction[]): string {
  return restrictions.map(({ kind, name }) => `${kind} ${name}`).join(", ");
}

/** The verdict, with what its claim is restricted to where it claims that something is free of errors. */
export function restricted(verdict: Verdict, within: readonly Restriction[]): Verdict {
  const claims = verdict.kind === "holds" || verdict.kind === "proved" || verdict.kind === "unknown";
  return claims && within.length > 0 ? { ...verdict, within } : verdict;
}
