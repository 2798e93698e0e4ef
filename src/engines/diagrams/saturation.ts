import { spend, ticks } from "../../runtime/index.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Move, Relation } from "./relations.ts";
import { anywhere, type StateSets } from "./state-sets.ts";

/** The steps under which a node is closed, besides those that begin below it. */
interface Context {
  readonly id: number;
  readonly position: number;
  readonly steps: readonly Relation[];
  readonly byValue: (Division | null)[];
}

/** The steps of a context from one value of its slot: those that change it, and the child's context with the others. */
interface Division {
  readonly changes: readonly Move[];
  readonly below: Context;
}

const bytesPerContext = 500;
const bytesPerStep = 24;

/**
 * Saturation (Ciardo, Lüttgen and Siminiceanu, TACAS 2001) closes each node under the steps that change nothing above
 * it, before its parent uses it. A step that only reads a slot is handed down to the children, and fires where it first
 * writes (Molnár and Majzik, Petri Nets 2019).
 *
 * An image is added to its target before it is saturated. Saturating it alone would find most of the target again.
 *
 * The search can be confined to a set, which is followed node by node (Zhao and Ciardo, ATVA 2009).
 */
export class Saturation {
  isStopped = false;
  readonly #sets: StateSets;
  readonly #mustStop: () => boolean;
  readonly #stepsAt: readonly Relation[][];
  readonly #contexts = new Map<string, Context>();
  /** For the node that is being closed at each position: the values whose children have grown. */
  readonly #pending: readonly Uint8Array[];
  readonly #saturated = new PairMap();
  /** Numbers the pairs of a confining node and a context, downwards from -2. */
  readonly #confined = new PairMap();
  #confinedCount = 1;
  #contextBytes = 0;
  #firings = 0;

  /** Once `mustStop` returns true, no more steps are taken, in later runs either. */
  constructor(sets: StateSets, mustStop: () => boolean, steps = sets.relations.steps) {
    this.#sets = sets;
    this.#mustStop = mustStop;
    this.#stepsAt = Array.from({ length: sets.order.length + 1 }, () => []);
    for (const step of steps) this.#stepsAt[step.position].push(step);
    this.#pending = sets.order.map(({ labels }) => new Uint8Array(labels.length));
  }

  /** Besides those of the sets. */
  get bytes(): number {
    return this.#saturated.bytes + this.#confined.bytes + this.#contextBytes;
  }

  /** Returns the states that are reachable from a set; if it is stopped, the set and some of them.
   *  Precondition: the set is a subset of `within`, which no path may leave. */
  run(root: number, within = anywhere): number {
    return this.#saturate(root, this.#context(0, []), within);
  }

  #saturate(node: number, context: Context, within: number): number {
    if (node === ONE || node === within) return node;
    const key = within === anywhere ? context.id : this.#keyOf(within, context);
    const known = this.#saturated.get(node, key);
    if (known !== missing) return known;
    if (this.#stops()) return node;
    const sets = this.#sets;
    const { nodes } = sets;
    const pending = this.#pending[context.position];
    const base = nodes.open(pending.length);
    for (let value = 0; value < pending.length; value++) {
      const child = nodes.child(node, value);
      pending[value] = child === ZERO ? 0 : 1;
      nodes.put(base + value, child);
    }
    for (let from = 0, idle = 0; idle < pending.length; from = (from + 1) % pending.length, idle++) {
      if (pending[from] === 0) continue;
      pending[from] = 0;
      idle = 0;
      const { changes, below } = this.#divide(context, from);
      nodes.put(base + from, this.#saturate(nodes.at(base + from), below, sets.below(within, from)));
      for (const { value, rest } of changes) {
        if (this.#stops()) break;
        const allowed = sets.below(within, value);
        if (allowed === nodes.at(base + value)) continue;
        const image = sets.intersection(sets.image(nodes.at(base + from), rest), allowed);
        const grown = sets.union(nodes.at(base + value), image);
        if (grown === nodes.at(base + value)) continue;
        nodes.put(base + value, grown);
        pending[value] = 1;
      }
    }
    const result = nodes.closeLike(node, base);
    if (result !== node) this.#saturated.set(result, key, result);
    return this.#saturated.set(node, key, result);
  }

  #keyOf(within: number, { id }: Context): number {
    const known = this.#confined.get(within, id);
    return known === missing ? this.#confined.set(within, id, -++this.#confinedCount) : known;
  }

  #stops(): boolean {
    spend(ticks.diagramEdge);
    if (++this.#firings % 32 === 0) this.isStopped ||= this.#mustStop();
    return this.isStopped;
  }

  #divide({ position, steps, byValue }: Context, value: number): Division {
    const known = byValue[value];
    if (known !== null) return known;
    spend(ticks.diagramMove * (1 + steps.length));
    const changes: Move[] = [];
    const inherited = new Set<Relation>();
    for (const step of steps)
      for (const move of this.#sets.relations.moves(step, position, value))
        if (move.value !== value) changes.push(move);
        else if (move.rest.formula !== ONE) inherited.add(move.rest);
    byValue[value] = { changes, below: this.#context(position + 1, [...inherited]) };
    return byValue[value];
  }

  #context(position: number, inherited: Relation[]): Context {
    const key = `${position} ${Int32Array.from(inherited, ({ formula }) => formula).sort()}`;
    const known = this.#contexts.get(key);
    if (known !== undefined) return known;
    const steps = [...this.#stepsAt[position], ...inherited];
    const byValue = this.#sets.order.at(position)?.labels.map(() => null) ?? [];
    const context = { id: this.#contexts.size, position, steps, byValue };
    this.#contexts.set(key, context);
    this.#contextBytes += bytesPerContext + bytesPerStep * steps.length;
    return context;
  }
}
