// Most steps of most specs lie on no cycle: a message is never unsent, and a phase never undone. The fixpoint would
// remove their states layer by layer; ranks remove the steps at once.
import { spend, ticks } from "../../../runtime/index.ts";
import { FALSE, type Term, TRUE } from "../../../solver/term/term-table.ts";
import type { Transition } from "../circuit.ts";
import { ONE, ZERO } from "../node-table.ts";
import { missing, PairMap } from "../pair-map.ts";
import type { Relation } from "../relations.ts";
import type { StateSets } from "../state-sets.ts";
import { type Ranks, validateRanks } from "./validate-fixpoint.ts";
import type { Edge, Pausable, Workspace } from "./workspace.ts";

/** Drops steps that lie on no cycle within the region, until ranks show no more. Returns `given` if there are none. */
export function* pruneEdges(space: Workspace, region: number[], given: readonly Edge[]): Pausable<readonly Edge[]> {
  const isInside = ({ from, to }: Edge): boolean => region[from] !== ZERO && region[to] !== ZERO;
  for (let edges = given.every(isInside) ? given : given.filter(isInside); ;) {
    const changes = new SlotChanges(space.sets);
    const isTaken = edges.map((edge) => changes.add(region[edge.from], space.relationOf(edge)));
    const ranks = changes.ranks();
    const oneWay = changes.oneWay(ranks);
    if (oneWay.length === 0 && !isTaken.includes(false)) return edges;
    yield* space.pause(region);
    const { terms } = space.sets.relations.circuit;
    const kept: Edge[] = [];
    for (const [i, edge] of edges.entries()) {
      const { from, transition } = edge;
      const term = isTaken[i] ? terms.and(edge.term, keepsRanks(space.sets, transition, oneWay, ranks)) : FALSE;
      validateRanks(space.sets, region[from], space.relationOf(edge), space.relationOf({ transition, term }), ranks);
      if (term !== FALSE) kept.push({ ...edge, term });
      yield* space.pause(region);
    }
    edges = kept;
  }
}

/** For each slot, the graph of the changes that steps make to its value. */
export class SlotChanges {
  readonly #sets: StateSets;
  /** By position and new value: the old values. */
  readonly #sources: readonly (readonly Set<number>[])[];
  readonly #visited = new PairMap();

  constructor(sets: StateSets) {
    this.#sets = sets;
    this.#sources = sets.order.map(({ labels }) => labels.map(() => new Set()));
  }

  /** Adds the steps from a set that is not empty, and returns whether there are any. */
  add(root: number, relation: Relation): boolean {
    const nodes = this.#sets.nodesOf(root)[relation.position];
    return nodes.filter((node) => this.#visit(node, relation)).length > 0;
  }

  /** The rank of a value is the number of those that lead to it. A change raises it, unless it can be undone. */
  ranks(): Ranks {
    return this.#sources.map((sources) =>
      sources.map((_, value) => {
        const ancestors = new Set([value]);
        for (const ancestor of ancestors) for (const source of sources[ancestor]) ancestors.add(source);
        spend(ancestors.size * ticks.element);
        return ancestors.size;
      }),
    );
  }

  /** Returns the positions of the slots whose rank some step raises. */
  oneWay(ranks: Ranks): readonly number[] {
    return [...ranks.keys()].filter((position) =>
      this.#sources[position].some((sources, to) =>
        [...sources].some((from) => ranks[position][from] !== ranks[position][to]),
      ),
    );
  }

  #visit(node: number, relation: Relation): boolean {
    if (relation.formula === ZERO || relation.formula === ONE) return relation.formula === ONE;
    const known = this.#visited.get(node, relation.formula);
    if (known !== missing) return known === ONE;
    spend(ticks.diagramNode);
    const { nodes, relations } = this.#sets;
    const position = nodes.level(node);
    let hasStep = false;
    for (let from = 0; from < nodes.arity(node); from++) {
      const child = nodes.child(node, from);
      if (child === ZERO) continue;
      for (const { value, rest } of relations.moves(relation, position, from)) {
        if (!this.#visit(child, rest)) continue;
        hasStep = true;
        if (value !== from) this.#sources[position][value].add(from);
      }
    }
    this.#visited.set(node, relation.formula, hasStep ? ONE : ZERO);
    return hasStep;
  }
}

/** Returns the condition under which a transition changes the rank of none of these slots. */
function keepsRanks(sets: StateSets, transition: Transition | null, positions: readonly number[], ranks: Ranks): Term {
  const { terms, state } = sets.relations.circuit;
  const keepsRank = (position: number): Term => {
    const slot = sets.order[position];
    const [before, after] = [state.guardsOf(slot), transition?.writes.get(slot)];
    if (after === undefined) return TRUE;
    const classes = [...Map.groupBy(slot.labels.keys(), (value) => ranks[position][value]).values()];
    const isAmong = (guards: readonly Term[], values: readonly number[]): Term =>
      terms.any(values.map((value) => guards[value]));
    return terms.any(classes.map((values) => terms.and(isAmong(before, values), isAmong(after, values))));
  };
  return terms.all(positions.map(keepsRank));
}
