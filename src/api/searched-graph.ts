import type { Checked } from "../answer/index.ts";
import { type Arrival, traverseGraph } from "../search/traverse-graph.ts";

export type { Arrival };

/** Yields the states and steps that `explore` has found, by a second traversal.
 *  Precondition: it finds the same states. Throws if their number differs after a complete search. */
export function* searchedGraph({ problem, warnings, details: { search } }: Checked, seed: number): Generator<Arrival> {
  if (problem === null || search === undefined) return;
  const symmetry = warnings.some(({ code }) => code === "W607") ? null : problem.symmetry;
  let count = 0;
  for (const arrival of traverseGraph({ ...problem, symmetry }, seed, search.distinct + (search.whole ? 1 : 0))) {
    if (arrival.status === "new") count++;
    yield arrival;
  }
  if (search.whole && count !== search.distinct)
    throw new Error("the states depend on the search itself, so a second pass cannot enumerate them");
}
