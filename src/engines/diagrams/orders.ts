// Candidates for the order of the slots. The order decides the size of a diagram, and never its meaning.
import { compareValues, exactText, type Value } from "../../core/value/index.ts";
import { spend, ticks, tuning, workwatch } from "../../runtime/index.ts";
import type { Circuit } from "./circuit.ts";
import { aFunction, aSet, type Domains, keyOf, type Slot, split } from "../../../encodings/finite-domains/domains.ts";

export type Order = readonly Slot[];

/** Slots that should be close to each other. */
interface Edge {
  readonly slots: readonly Slot[];
  readonly weight: number;
}

/** Returns distinct orders: grouped by variable or by process, with and without shortening, in both directions. */
export function candidateOrders(domains: Domains, circuit: Circuit): readonly Order[] {
  const edges = edgesOf(circuit);
  const best = (orders: readonly Order[]): readonly Order[] =>
    [...new Map(orders.map((order) => [totalSpan(order, edges), order]))]
      .sort(([a], [b]) => a - b)
      .slice(0, tuning.diagrams.orders.groupings)
      .map(([, order]) => order);
  const declared = domains.roots.flatMap(subtree).filter(({ labels }) => labels.length > 1);
  const grouped = best([declared, ...groupedByProcess(declared, domains)]);
  const all = new Set([...best(grouped.map((order) => shortened(order, edges))), ...grouped]);
  return [...all].flatMap((order) => [order, order.toReversed()]);
}

/** Returns the order with the slots that it lacks, each where it lengthens the edges least. */
export function extendedOrder(order: Order, domains: Domains, circuit: Circuit): Order {
  const known = new Set(order);
  const added = domains.varying.filter((slot) => !known.has(slot));
  const edges = added.length === 0 ? [] : edgesOf(circuit);
  return added.reduce((others, slot) => inserted(others, slot, others.length, edges), order);
}

function subtree(slot: Slot): readonly Slot[] {
  const members = [...slot.composites.values()].flatMap(({ members }) => members);
  return [slot, ...members.sort((a, b) => compareValues(keyOf(a), keyOf(b))).flatMap(subtree)];
}

/** The domain of any function may be the set of processes. A slot belongs to the first or the last one that it names. */
function groupedByProcess(declared: Order, domains: Domains): readonly Order[] {
  const mentioned = (value: Value): readonly string[] => {
    const { label, keys, values } = split(value);
    return [exactText(value), ...(label === aSet ? keys : values).flatMap(mentioned)];
  };
  const names = declared.map(({ path }) => path.flatMap(mentioned));
  const keySets = domains.slots.map(({ composites }) =>
    (composites.get(aFunction)?.members ?? []).map(keyOf).sort(compareValues).map(exactText),
  );
  return [...new Map(keySets.map((keys) => [keys.join(), keys])).values()].flatMap((keys) => {
    spend(declared.length * ticks.symbolicValue);
    const owners = names.map((own) => own.map((name) => keys.indexOf(name)).filter((index) => index >= 0));
    return [0, -1].map((end) =>
      [...declared.keys()]
        .sort((a, b) => (owners[a].at(end) ?? -1) - (owners[b].at(end) ?? -1))
        .map((i) => declared[i]),
    );
  });
}

/** Each transition ties its slots together, and each written slot to those that its value depends on. */
function edgesOf(circuit: Circuit): readonly Edge[] {
  const edges = new Map<string, Edge>();
  const add = (members: readonly Slot[]): void => {
    const slots = [...new Set(members)].sort((a, b) => a.id - b.id);
    if (slots.length > 1) edges.set(slots.map(({ id }) => id).join(), { slots, weight: 1 / slots.length });
  };
  for (const { guard, writes } of circuit.transitions) {
    if (writes.size === 0) continue;
    for (const [slot, terms] of writes) add([slot, ...circuit.slotsOf(terms)]);
    add([...writes.keys()]);
    add([...writes.keys(), ...circuit.slotsOf([guard, ...[...writes.values()].flat()])]);
  }
  return [...edges.values()];
}

/** Calls `visit` with the first and the last position of each edge that has a slot in the order. */
function visitSpans(
  order: Order,
  edges: readonly Edge[],
  visit: (edge: Edge, first: number, last: number) => void,
): void {
  const positions = new Int32Array(order.reduce((size, { id }) => Math.max(size, id + 1), 0)).fill(-1);
  for (let i = 0; i < order.length; i++) positions[order[i].id] = i;
  for (const edge of edges) {
    spend(1 + (edge.slots.length >> 2));
    let [first, last] = [order.length, -1];
    for (const { id } of edge.slots) {
      if (id >= positions.length || positions[id] < 0) continue;
      first = Math.min(first, positions[id]);
      last = Math.max(last, positions[id]);
    }
    if (last >= 0) visit(edge, first, last);
  }
}

function totalSpan(order: Order, edges: readonly Edge[]): number {
  let total = 0;
  visitSpans(order, edges, ({ weight }, first, last) => (total += weight * (last - first)));
  return total;
}

/** A local search for the least total span, which moves one slot at a time. */
function shortened(start: Order, edges: readonly Edge[]): Order {
  const worked = workwatch();
  for (let order = start; ;) {
    const before = order;
    for (const slot of before) {
      if (worked() > tuning.diagrams.orders.shortening) return order;
      const position = order.indexOf(slot);
      order = inserted(order.toSpliced(position, 1), slot, position, edges);
    }
    if (order.every((slot, i) => slot === before[i])) return before;
  }
}

/** Inserts a slot where the total span is least; at `preferred` unless another position is better. */
function inserted(others: Order, slot: Slot, preferred: number, edges: readonly Edge[]): Order {
  // the change in cost when the slot moves past each of the others
  const changes = new Float64Array(others.length);
  visitSpans(others, edges, ({ slots, weight }, first, last) => {
    if (slots.includes(slot)) {
      for (let i = 0; i < first; i++) changes[i] -= weight;
      for (let i = last + 1; i < others.length; i++) changes[i] += weight;
    } else {
      changes[first] += weight;
      changes[last] -= weight;
    }
  });
  const costs = [0];
  for (const [i, change] of changes.entries()) costs.push(costs[i] + change);
  const best = costs.reduce((least, cost, i) => (cost < costs[least] - 1e-9 ? i : least), preferred);
  return others.toSpliced(best, 0, slot);
}
