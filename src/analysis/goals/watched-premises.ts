import type { Check, Problem } from "../../core/ir/ir.ts";
import { type Premise, premisesOf } from "./premises.ts";

/** Returns the negations of the premises that are about states and can cause a warning; see NOTE(watch). Their names are the
 *  same in each thread that poses the problem, also after other checks were dropped. */
export function watchedPremises(problem: Problem): ReadonlyMap<Premise, Check> {
  const watched = new Map<Premise, Check>();
  for (const [property, premises] of Map.groupBy(premisesOf(problem), ({ name }) => name))
    for (const [i, premise] of premises.entries()) {
      const { negations, guards, span } = premise;
      if (guards !== "subformula" && negations.length === 1 && negations[0].about === "state")
        watched.set(premise, { ...negations[0], name: `${property} ${i} ${span.start}`, span, role: "required" });
    }
  return watched;
}
