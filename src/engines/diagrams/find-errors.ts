// Finds the states of a diagram that have an error, and a path to one of them.
import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { TRUE } from "../../solver/term/term-table.ts";
import { findPath } from "./find-path.ts";
import { ONE, ZERO } from "./node-table.ts";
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
  const guardsAt = Map.groupBy(new Set(guards), ({ position }) => position);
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

/** Returns a path from an initial state to a reachable error. */
export function pathToError(sets: StateSets, initial: number, errorsIn: ErrorFilter): readonly Vector[] {
  const links = sets.relations.steps.map((relation) => ({ from: 0, to: 0, relation }));
  const path = findPath(sets, links, [initial], errorsIn);
  invariant(path !== null, "a state of the diagram is reachable");
  return path.map(({ vector }) => vector);
}
