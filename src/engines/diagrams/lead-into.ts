import { spend, ticks } from "../../runtime/index.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Relation } from "./relations.ts";
import { anywhere, type StateSets } from "./state-sets.ts";

type Triple = readonly [source: number, target: number, within: number];

/**
 * Whether every step from `source` that ends in `within` ends in `target`. It builds no node, so it shares neither
 * operations nor caches with the algorithms whose results it validates.
 */
export function leadInto(
  sets: StateSets,
  steps: readonly Relation[],
  from: number,
  to: number,
  within = anywhere,
): boolean {
  const { nodes, relations } = sets;
  const [pairs, triples, visited] = [new PairMap(), new PairMap(), new PairMap()];
  let count = 0;
  const idIn = (ids: PairMap, a: number, b: number): number => {
    const known = ids.get(a, b);
    return known === missing ? ids.set(a, b, ++count) : known;
  };
  const idOf = (source: number, target: number, bound: number): number =>
    bound === anywhere ? idIn(pairs, source, target) : idIn(triples, idIn(pairs, source, target), bound);
  const isTrivial = (source: number, target: number, bound: number): boolean =>
    source === ZERO || bound === ZERO || bound === target;
  const leads = (relation: Relation, source: number, target: number, bound: number): boolean => {
    if (isTrivial(source, target, bound) || relation.formula === ZERO) return true;
    if (source === target && relation.formula === ONE) return true;
    if (source === ONE) return false;
    spend(ticks.diagramNode);
    const id = idOf(source, target, bound);
    if (visited.get(id, relation.formula) !== missing) return true; // a failure ends the whole test
    visited.set(id, relation.formula, ONE);
    for (let old = 0; old < nodes.arity(source); old++) {
      const child = nodes.child(source, old);
      if (child === ZERO) continue;
      for (const { value, rest } of relations.moves(relation, nodes.level(source), old))
        if (!leads(rest, child, sets.below(target, value), sets.below(bound, value))) return false;
    }
    return true;
  };
  // a relation changes nothing above its position, so all of them share the descent to there
  const layers: (readonly Triple[])[] = [isTrivial(from, to, within) ? [] : [[from, to, within]]];
  const descend = (layer: readonly Triple[]): readonly Triple[] => {
    const next = new Map<number, Triple>();
    spend(layer.length * ticks.diagramNode);
    for (const [source, target, bound] of layer)
      for (let value = 0; value < nodes.arity(source); value++) {
        const triple = [nodes.child(source, value), sets.below(target, value), sets.below(bound, value)] as const;
        if (!isTrivial(...triple)) next.set(idOf(...triple), triple);
      }
    return [...next.values()];
  };
  return steps.every((step) => {
    while (layers.length <= step.position) layers.push(descend(layers[layers.length - 1]));
    return layers[step.position].every(([source, target, bound]) => leads(step, source, target, bound));
  });
}
