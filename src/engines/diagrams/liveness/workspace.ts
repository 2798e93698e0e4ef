import { LimitReached, tuning, workwatch } from "../../../runtime/index.ts";
import type { Term } from "../../../solver/term/term-table.ts";
import type { Transition } from "../circuit.ts";
import type { Link, Region } from "../find-path.ts";
import { ZERO } from "../node-table.ts";
import { type Relation, Relations } from "../relations.ts";
import { Saturation } from "../saturation.ts";
import { type Diagram, StateSets } from "../state-sets.ts";

/** The steps of a transition that satisfy a term; the transition null stands for stuttering. They take the tableau
 *  from one state to another. Unlike a `Link`, an edge survives a garbage collection. */
export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly transition: Transition | null;
  readonly term: Term;
}

/** A computation that yields wherever it can be paused. */
export type Pausable<T> = Generator<void, T>;

/**
 * The sets of states that the fixpoints work on. A garbage collection replaces `sets`, and renumbers `reachable` and
 * the regions that it is given, in place. Every other node and relation is then invalid.
 */
export class Workspace {
  sets: StateSets;
  reachable: number;
  readonly #memoryBytes: number;
  /** By their steps. Their caches serve many closures. */
  readonly #saturations = new Map<string, Saturation>();
  #saturationBytes = 0;
  #running: Saturation | undefined;
  #liveBytes = 0;
  #mustStop = (): boolean => false;

  constructor(reachable: Diagram, memoryBytes: number) {
    this.sets = new StateSets(reachable.sets.relations);
    this.reachable = this.sets.copy(reachable);
    this.#memoryBytes = memoryBytes;
  }

  get bytes(): number {
    return this.sets.bytes + this.#saturationBytes + (this.#running?.bytes ?? 0);
  }

  relationOf({ transition, term }: Pick<Edge, "transition" | "term">): Relation {
    const { relations } = this.sets;
    return transition === null ? relations.test({ term }) : relations.stepsWhere(transition, term);
  }

  linksOf(edges: readonly Edge[]): readonly Link[] {
    return edges
      .map((edge) => ({ from: edge.from, to: edge.to, relation: this.relationOf(edge) }))
      .filter(({ relation }) => relation.formula !== ZERO);
  }

  /** Returns the states of a region that the edges lead to from within it. */
  image(region: Region, edges: readonly Edge[]): number[] {
    const { sets } = this;
    const found = region.map(() => ZERO);
    for (const edge of edges) {
      const { from, to } = edge;
      if (region[from] === ZERO || found[to] === region[to]) continue;
      found[to] = sets.union(found[to], sets.intersection(sets.image(region[from], this.relationOf(edge)), region[to]));
    }
    return found;
  }

  /** Adds to `region` the states that the edges lead to without leaving `within`, which contains it. It may collect
   *  garbage. */
  *close(region: number[], edges: readonly Edge[], within: number[]): Pausable<void> {
    const pending = new Set([...region.keys()].filter((at) => region[at] !== ZERO));
    for (const at of pending) {
      pending.delete(at);
      const outgoing = edges.filter(({ from }) => from === at);
      const loops = outgoing.filter(({ to, transition }) => to === at && transition !== null);
      if (loops.length > 0) yield* this.#saturate(region, at, loops, within);
      for (const edge of outgoing) {
        const { sets } = this;
        const { to } = edge;
        if (to === at || region[to] === within[to]) continue;
        const before = region[to];
        region[to] = sets.union(before, sets.intersection(sets.image(region[at], this.relationOf(edge)), within[to]));
        if (region[to] !== before) pending.add(to);
        yield* this.pause(region, within);
      }
    }
  }

  /** Yields, and collects garbage if there is much. */
  *pause(...live: readonly number[][]): Pausable<void> {
    const wanted = Math.min(tuning.diagrams.liveness.minGarbage, this.#memoryBytes / 4);
    if (this.bytes > Math.max(wanted, 2 * this.#liveBytes)) this.#collect(live);
    yield;
  }

  /** Saturates in rounds of growing work, as the search for the reachable states does. */
  *#saturate(region: number[], at: number, loops: readonly Edge[], within: number[]): Pausable<void> {
    const isFull = (): boolean => 2 * this.bytes > this.#memoryBytes; // a table may still double
    let isFresh = false;
    for (let work: number = tuning.diagrams.liveness.firstRound; region[at] !== within[at]; work *= 2) {
      const [before, worked] = [region[at], workwatch()];
      this.#mustStop = () => isFull() || worked() > work;
      const steps = [...new Set(this.linksOf(loops).map(({ relation }) => relation))];
      const key = steps.map(({ formula }) => formula).join();
      const known = this.#saturations.get(key);
      const saturation = known ?? new Saturation(this.sets, () => this.#mustStop(), steps);
      this.#saturations.delete(key);
      this.#saturationBytes -= known?.bytes ?? 0;
      this.#running = saturation;
      region[at] = saturation.run(before, within[at]);
      const [wasFull, hasGrown] = [isFull(), region[at] !== before];
      this.#running = undefined;
      if (!saturation.isStopped) {
        this.#saturations.set(key, saturation);
        this.#saturationBytes += saturation.bytes;
        return;
      }
      if (wasFull && !hasGrown && isFresh) throw new LimitReached("memory");
      if (wasFull) this.#collect([region, within]);
      isFresh = wasFull;
      yield* this.pause(region, within);
    }
  }

  #collect(live: readonly number[][]): void {
    const old = this.sets;
    const { relations } = old;
    const isLarge = relations.bytes > this.#memoryBytes / 8;
    this.sets = new StateSets(isLarge ? new Relations(relations.circuit, relations.order) : relations);
    const copy = (root: number): number => this.sets.copy({ sets: old, root });
    this.reachable = copy(this.reachable);
    for (const region of live) for (const [at, root] of region.entries()) region[at] = copy(root);
    this.#saturations.clear();
    this.#saturationBytes = 0;
    this.#liveBytes = this.bytes;
  }
}
