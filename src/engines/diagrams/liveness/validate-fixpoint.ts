// Validates each step that removes states or edges from the search for a fair cycle, so that saturation, the operations
// on sets and the computation of ranks need not be trusted. These tests only read diagrams, and throw `InternalError`.
import { invariant } from "../../../base/invariant.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import type { Region } from "../find-path.ts";
import { leadInto } from "../lead-into.ts";
import { ONE, ZERO } from "../node-table.ts";
import { missing, PairMap } from "../pair-map.ts";
import type { Relation } from "../relations.ts";
import type { StateSets } from "../state-sets.ts";
import type { Edge, Workspace } from "./workspace.ts";

/** For each position of the order, a number for each value of its slot. */
export type Ranks = readonly (readonly number[])[];

/** Requires that every step from `source` that ends in `within` ends in `target`. */
export function validateClosure(
  space: Workspace,
  edges: readonly Edge[],
  source: Region,
  target: Region,
  within: Region,
): void {
  const open = edges.filter(({ from, to }) => source[from] !== ZERO && target[to] !== within[to]);
  for (const group of Map.groupBy(open, ({ from, to }) => `${from} ${to}`).values()) {
    const [{ from, to }] = group;
    const steps = group.map((edge) => space.relationOf(edge));
    invariant(
      leadInto(space.sets, steps, source[from], target[to], within[to]),
      "a step of the fixpoint keeps every fair cycle",
    );
  }
}

/**
 * Requires that no step of `before` from the set lowers the rank of a slot, and that `after` has each one that raises
 * none. If that holds for all edges, ranks are constant on a cycle, so `after` has every step that lies on one.
 */
export function validateRanks(sets: StateSets, root: number, before: Relation, after: Relation, ranks: Ranks): void {
  const { nodes, relations } = sets;
  const [pairs, known] = [new PairMap(), new PairMap()];
  let count = 0;
  // `kept` is null below a slot whose rank has risen
  const hasStep = (node: number, step: Relation, kept: Relation | null): boolean => {
    if (node === ZERO || step.formula === ZERO) return false;
    if (step.formula === ONE && (kept === null || kept.formula === ONE)) return true;
    invariant(node !== ONE, "a step that raises no rank is kept");
    spend(ticks.diagramNode);
    const found = pairs.get(step.formula, kept?.formula ?? missing);
    const pair = found === missing ? pairs.set(step.formula, kept?.formula ?? missing, ++count) : found;
    if (known.get(node, pair) !== missing) return known.get(node, pair) === ONE;
    const position = nodes.level(node);
    let some = false;
    for (let from = 0; from < nodes.arity(node); from++) {
      const child = nodes.child(node, from);
      if (child === ZERO) continue;
      for (const { value, rest } of relations.moves(step, position, from)) {
        const rise = ranks[position][value] - ranks[position][from];
        if (!hasStep(child, rest, kept === null || rise !== 0 ? null : relations.follow(kept, position, from, value)))
          continue;
        invariant(rise >= 0, "no step lowers a rank");
        some = true;
      }
    }
    known.set(node, pair, some ? ONE : ZERO);
    return some;
  };
  if (root === ZERO) return;
  for (const node of sets.nodesOf(root)[Math.min(before.position, after.position)]) hasStep(node, before, after);
}
