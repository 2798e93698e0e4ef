// Paths through the product of the states with an automaton. Safety needs only the automaton with one state.
import { invariant } from "../../base/invariant.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Relation } from "./relations.ts";
import { anywhere, type StateSets, type Vector } from "./state-sets.ts";

/** A set of the product: a diagram for each state of the automaton. */
export type Region = readonly number[];

/** Steps that take the automaton from one state to another. */
export interface Link {
  readonly from: number;
  readonly to: number;
  readonly relation: Relation;
}

/** A state of the product; `at` is that of the automaton. */
export interface Point {
  readonly at: number;
  readonly vector: Vector;
}

/**
 * Returns a path from `start` to a goal that stays `within` a region; null if there is none. `goalsIn` selects the
 * goals of a set. The links take turns, each on all states so far, which is much cheaper than a breadth-first search,
 * but does not give a shortest path.
 */
export function findPath(
  sets: StateSets,
  links: readonly Link[],
  start: Region,
  goalsIn: (set: number, at: number) => number,
  within?: Region,
): readonly Point[] | null {
  const turns: { readonly link: Link; readonly source: number; readonly before: number }[] = [];
  const reached = [...start];
  const goalAt = (): number => reached.findIndex((set, at) => set !== ZERO && goalsIn(set, at) !== ZERO);
  while (goalAt() < 0) {
    const known = turns.length;
    for (const link of links) {
      const [source, before] = [reached[link.from], reached[link.to]];
      const image = sets.intersection(sets.image(source, link.relation), within?.[link.to] ?? anywhere);
      reached[link.to] = sets.union(before, image);
      if (reached[link.to] !== before) turns.push({ link, source, before });
    }
    if (turns.length === known) return null;
  }
  const at = goalAt();
  const path = [{ at, vector: sets.draw(goalsIn(reached[at], at), () => 0) }];
  for (const { link, source, before } of turns.reverse()) {
    if (link.to !== path[0].at || sets.has(before, path[0].vector)) continue;
    const vector = predecessor(sets, source, link.relation, path[0].vector);
    invariant(vector !== null, "a state of an image has a predecessor");
    path.unshift({ at: link.from, vector });
  }
  return path;
}

/** Returns a state of the set from which the relation leads to `target`; null if there is none. */
export function predecessor(sets: StateSets, root: number, step: Relation, target: Vector): Vector | null {
  const { nodes, order, relations } = sets;
  const source: number[] = [];
  const visited = new PairMap();
  const search = (node: number, relation: Relation): boolean => {
    if (node === ZERO || relation.formula === ZERO) return false;
    if (node === ONE) return true;
    if (visited.get(node, relation.formula) !== missing) return false;
    visited.set(node, relation.formula, ONE);
    const position = nodes.level(node);
    const { id, labels } = order[position];
    for (source[id] = 0; source[id] < labels.length; source[id]++) {
      const child = nodes.child(node, source[id]);
      if (child !== ZERO && search(child, relations.follow(relation, position, source[id], target[id]))) return true;
    }
    return false;
  };
  return search(root, step) ? source : null;
}
