// The fixpoint of Emerson and Lei (LICS 1986), with strong fairness as in Kesten, Pnueli and Raviv (ICALP 1998). It runs
// forwards, so it needs only images and saturation.
import type { Conditions } from "../../../semantics/temporal/conditions.ts";
import type { Formula } from "../../../semantics/temporal/formula.ts";
import { ZERO } from "../node-table.ts";
import type { Predicates } from "./predicates.ts";
import { type Automaton, staying } from "./product.ts";
import { pruneEdges } from "./prune-edges.ts";
import { validateClosure } from "./validate-fixpoint.ts";
import type { Edge, Pausable, Workspace } from "./workspace.ts";

/** A fair cycle takes one of the `wanted` edges, unless all its states are `exempt`. Edges that stay in a state stand
 *  for a predicate of states. */
export interface Requirement {
  /** Selects them from the edges that may lie on a cycle. */
  readonly wanted: (edges: readonly Edge[]) => readonly Edge[];
  readonly exempt: readonly Edge[];
}

export interface Acceptance {
  /** Each `<>P` of the tableau is kept. */
  readonly promises: readonly Requirement[];
  /** The cycle has a step, and satisfies the recurring conditions and strong fairness. */
  readonly fairness: readonly Requirement[];
}

export function acceptanceOf(
  { recurring, strong }: Conditions,
  { tableau, cases }: Automaton,
  predicates: Predicates,
): Acceptance {
  const { table } = predicates;
  const states = [...cases.keys()];
  const where = (f: Formula): readonly Edge[] => predicates.restrict(staying(states), f);
  const recurs = (f: Formula): Requirement => {
    const items = f.kind === "or" ? f.items : [f];
    const ofState = where(table.or(items.filter((item) => !predicates.isOfStep(item))));
    const ofStep = table.or(items.filter(predicates.isOfStep));
    return { wanted: (edges) => [...ofState, ...predicates.restrict(edges, ofStep)], exempt: [] };
  };
  return {
    promises: tableau.promises.map((promise) => ({
      wanted: () => staying(states.filter((at) => !tableau.owes(at, promise))),
      exempt: [],
    })),
    fairness: [
      { wanted: (edges) => edges, exempt: [] },
      ...recurring.map(recurs),
      ...strong.map(({ enabled, taken }) => ({ ...recurs(taken), exempt: where(table.negated(enabled)) })),
    ],
  };
}

/**
 * Narrows a region, in place, to a hull of its fair cycles, and returns the edges that may lie on them. Every fair cycle
 * stays in the hull, which is validated. Every strongly connected component that the rest of the hull does not lead to
 * is fair, so the hull is empty exactly if there is no fair cycle.
 */
export function* fairHull(
  space: Workspace,
  region: number[],
  given: readonly Edge[],
  acceptance: Acceptance,
): Pausable<readonly Edge[]> {
  let edges = given;
  for (let isStable = false; !isStable && region.some((set) => set !== ZERO);) {
    const before = edges;
    isStable = true;
    for (const promise of acceptance.promises) if (yield* narrow(space, region, edges, promise)) isStable = false;
    edges = yield* pruneEdges(space, region, edges);
    for (const condition of acceptance.fairness) if (yield* narrow(space, region, edges, condition)) isStable = false;
    isStable &&= edges === before;
  }
  return edges;
}

/** Keeps the states that are exempt, or that a wanted edge leads to within the region. Returns whether any is lost. */
function* narrow(
  space: Workspace,
  region: number[],
  edges: readonly Edge[],
  requirement: Requirement,
): Pausable<boolean> {
  const { exempt } = requirement;
  const isAll = (part: readonly number[]): boolean => part.every((set, at) => set === region[at]);
  if (isAll(space.image(region, exempt))) return false;
  const wanted = requirement.wanted(edges);
  const reached = space.image(region, wanted);
  yield* space.close(reached, edges, region);
  const kept = space.image(region, exempt).map((set, at) => space.sets.union(set, reached[at]));
  const isNarrower = !isAll(kept);
  if (isNarrower) {
    validateClosure(space, wanted, region, reached, region);
    validateClosure(space, edges, reached, reached, region);
    validateClosure(space, staying([...region.keys()]), reached, kept, region);
    validateClosure(space, exempt, region, kept, region);
    region.splice(0, region.length, ...kept);
  }
  yield* space.pause(region);
  return isNarrower;
}
