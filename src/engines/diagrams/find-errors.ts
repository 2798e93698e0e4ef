// Finds the states of a diagram that have an error, and a path to one of them.
import { invariant } from "../../base/invariant.ts";
import { groupBy } from "../../base/group-by.ts";
import { remember } from "../../base/remember.ts";
import { TRUE } from "../../solver/term/term-table.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Relation } from "./relations.ts";
import type { StateSets, Vector } from "./state-sets.ts";

/** Returns the states of a set that have one particular error. */
export type ErrorFilter = (root: number) => number;

/** Returns the filter of an error in a set that is not empty; null if it has none. */
export function findError(sets: StateSets, root: number, checksDeadlock: boolean): ErrorFilter | null {
  const { relations } = sets;
  for (const condition of relations.circuit.errors) {
    const test = relations.test(condition);
    if (sets.enables(root, test)) return (set) => sets.image(set, test);
  }
  if (!checksDeadlock) return null;
  const deadlocked = deadlockFilter(sets);
  return deadlocked(root) === ZERO ? null : deadlocked;
}

/** Removes the states that enable a transition, bottom-up, so that each guard meets only what the lower ones leave. */
function deadlockFilter(sets: StateSets): ErrorFilter {
  const { nodes, order, relations } = sets;
  const guards = relations.circuit.transitions.map((transition) => relations.test({ term: TRUE, transition }));
  const guardsAt = groupBy(new Set(guards), ({ position }) => position);
  const disabling = (node: number, position: number): number =>
    (guardsAt.get(position) ?? []).reduce((rest, guard) => sets.minus(rest, sets.image(rest, guard)), node);
  const deadlocked: ErrorFilter = remember((node: number) => {
    if (node === ZERO || node === ONE) return disabling(node, order.length);
    const position = nodes.level(node);
    return disabling(
      nodes.make(position, nodes.arity(node), (value) => deadlocked(nodes.child(node, value))),
      position,
    );
  });
  return deadlocked;
}

/** Returns a path from an initial state to a reachable error. The steps take turns, each on all states so far, which
 *  is much cheaper than a breadth-first search, but does not give a shortest path. */
export function pathToError(sets: StateSets, initial: number, errorsIn: ErrorFilter): readonly Vector[] {
  const turns: { readonly before: number; readonly step: Relation }[] = [];
  let reached = initial;
  while (errorsIn(reached) === ZERO) {
    const known = reached;
    for (const step of sets.relations.steps) {
      const before = reached;
      reached = sets.union(before, sets.image(before, step));
      if (reached !== before) turns.push({ before, step });
    }
    invariant(reached !== known, "a state of the diagram is reachable");
  }
  const path = [sets.draw(errorsIn(reached), () => 0)];
  for (const { before, step } of turns.reverse())
    if (!sets.has(before, path[0])) path.unshift(predecessor(sets, before, step, path[0]));
  return path;
}

/** Precondition: `target` is in the image of the set. */
function predecessor({ nodes, order, relations }: StateSets, root: number, step: Relation, target: Vector): Vector {
  const source: number[] = [];
  const visited = new PairMap();
  const search = (node: number, relation: Relation): boolean => {
    if (node === ZERO || node === ONE) return node === ONE;
    if (visited.get(node, relation.formula) !== missing) return false;
    visited.set(node, relation.formula, ONE);
    const position = nodes.level(node);
    const { id, labels } = order[position];
    for (source[id] = 0; source[id] < labels.length; source[id]++)
      for (const { value, rest } of relations.moves(relation, position, source[id]))
        if (value === target[id] && search(nodes.child(node, source[id]), rest)) return true;
    return false;
  };
  invariant(search(root, step), "a state of an image has a predecessor");
  return source;
}
