import { spend, ticks } from "../../runtime/index.ts";
import { ONE, ZERO } from "./node-table.ts";
import { missing, PairMap } from "./pair-map.ts";
import type { Move, Relation } from "./relations.ts";
import type { StateSets } from "./state-sets.ts";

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
  #contextBytes = 0;
  #firings = 0;

  /** Once `mustStop` returns true, no more steps are taken. */
  constructor(sets: StateSets, mustStop: () => boolean) {
    this.#sets = sets;
    this.#mustStop = mustStop;
    this.#stepsAt = Array.from({ length: sets.order.length + 1 }, () => []);
    for (const step of sets.relations.steps) this.#stepsAt[step.position].push(step);
    this.#pending = sets.order.map(({ labels }) => new Uint8Array(labels.length));
  }

  get bytes(): number {
    return this.#sets.bytes + this.#saturated.bytes + this.#contextBytes;
  }

  /** Returns the states that are reachable from a set; if it is stopped, the set and some of them. */
  run(root: number): number {
    return this.#saturate(root, this.#context(0, []));
  }

  #saturate(node: number, context: Context): number {
    if (node === ONE) return node;
    const known = this.#saturated.get(node, context.id);
    if (known !== missing) return known;
    if (this.#stops()) return node;
    const { nodes } = this.#sets;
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
      nodes.put(base + from, this.#saturate(nodes.at(base + from), below));
      for (const { value, rest } of changes) {
        if (this.#stops()) break;
        const grown = this.#sets.union(nodes.at(base + value), this.#sets.image(nodes.at(base + from), rest));
        if (grown === nodes.at(base + value)) continue;
        nodes.put(base + value, grown);
        pending[value] = 1;
      }
    }
    const result = nodes.closeLike(node, base);
    if (result !== node) this.#saturated.set(result, context.id, result);
    return this.#saturated.set(node, context.id, result);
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
