// Guided search: random walks that restart from rare states instead of from Init.
import { spend, tuning } from "../../runtime/index.ts";
import { Archive } from "./archive.ts";
import { type Entry, Features } from "./features.ts";
import type { Path, Violation } from "./path.ts";
import type { Stepped, Stepper } from "./stepper.ts";

/** Takes short walks from rare states of its archive. Each walk has random action weights (swarm testing), most of them
 *  inherited from the walk that found its first state. See docs/internals/explicit-search.md. */
export class GuidedWalker {
  readonly archive = new Archive<Entry>(tuning.guided.maxCells);
  /** The greatest depth so far. */
  longest = 0;
  readonly #stepper: Stepper;
  readonly #features: Features;
  readonly #poll: () => void;
  /** A buffer for `#step`: the weights of the actions that it has not tried yet. */
  readonly #untried: Uint16Array;
  #start: Path;
  /** The cells discovered after geometrically increasing numbers of walks. */
  readonly #history = [{ walks: 0, cells: 0, coarse: 0 }];
  #walks = 0;
  /** The paths that end in a reported error. */
  readonly #closed = new WeakSet<Path>();

  /** `start` is any initial state. `poll` is called at each step, and may throw. */
  constructor(stepper: Stepper, start: Path, poll: () => void) {
    this.#stepper = stepper;
    this.#features = new Features(stepper.tools.problem, start.state, this.archive);
    this.#poll = poll;
    this.#untried = new Uint16Array(stepper.actions.length);
    this.#start = start;
  }

  /**
   * Whether coverage still grows: the later half of the walks has found a noticeable share of all cells, or of the
   * coarse ones, whose progress a growing log would hide. Also true if there are too many cells to tell.
   */
  get isGrowing(): boolean {
    const { hasOverflowed, discovered, coarseCells } = this.archive;
    const { factor } = tuning.guided.growth;
    const earlier = this.#history.findLast(({ walks }) => 2 * walks <= this.#walks) ?? this.#history[0];
    return hasOverflowed || discovered > earlier.cells * factor || coarseCells > earlier.coarse * factor;
  }

  /** Takes one walk that ends at most `length` steps from an initial state, and returns its error, if any. A fresh walk
   *  starts in an initial state. Any other starts from the archive and is short, but each breakthrough extends it. */
  walk(length: number): Violation | null {
    const { freshEvery, firstFresh, span, growth } = tuning.guided;
    if (this.#walks > this.#history[this.#history.length - 1].walks * growth.resolution)
      this.#history.push({ walks: this.#walks, cells: this.archive.discovered, coarse: this.archive.coarseCells });
    const isFresh = ++this.#walks <= firstFresh || this.#walks % freshEvery === 0;
    const origin = isFresh ? null : this.archive.draw(this.#below, length, this.#isOpen);
    const weights = this.#weights(origin);
    let current = origin ?? this.#initial(weights);
    for (let stepsLeft = origin === null ? length : span; !("claim" in current); stepsLeft--) {
      if (stepsLeft <= 0 || current.depth >= length) return null;
      this.#poll();
      const stepped = this.#step(current.path, weights);
      if (stepped === null) return null;
      const { breakthroughs } = this.archive;
      current = stepped.kind === "path" ? this.#record(stepped, weights, current) : stepped;
      if (this.archive.breakthroughs > breakthroughs) stepsLeft = Math.max(stepsLeft, span);
    }
    this.longest = Math.max(this.longest, current.path?.depth ?? 0);
    return current;
  }

  /** Excludes a path that ends in an error, and its extensions, from restarts. */
  close(path: Path): void {
    this.#closed.add(path);
  }

  readonly #isOpen = ({ path }: Entry): boolean => {
    for (let at: Path | null = path; at !== null; at = at.prefix) if (this.#closed.has(at)) return false;
    return true;
  };

  readonly #below = (limit: number): number => this.#stepper.sampler.below(limit);

  /** Draws the action weights of a walk. Most are inherited from its origin, if it has one. */
  #weights(origin: Entry | null): Uint16Array {
    const { weights, redrawEvery } = tuning.guided;
    spend(this.#untried.length);
    return this.#untried.map((_, action) =>
      origin !== null && this.#below(redrawEvery) > 0 ? origin.weights[action] : weights[this.#below(weights.length)],
    );
  }

  /** Samples an initial state. If sampling finds none, the last one is used again. */
  #initial(weights: Uint16Array): Entry | Violation {
    const start = this.#stepper.random(null, 0);
    if (start === null) return { path: this.#start, depth: 0, weights, contexts: [] };
    if (start.kind === "violation") return start;
    this.#start = start;
    return this.#record(start, weights, null);
  }

  #record(path: Path, weights: Uint16Array, before: Entry | null): Entry {
    this.longest = Math.max(this.longest, path.depth);
    return this.#features.record(path, weights, before, this.#stepper.checker.signatures);
  }

  /** Tries the actions in weighted random order until one has a successor. */
  #step(path: Path, weights: Uint16Array): Stepped {
    const stepper = this.#stepper;
    const untried = this.#untried;
    const { generated } = stepper;
    untried.set(weights);
    let total = 0;
    for (let action = 0; action < weights.length; action++) total += weights[action];
    while (total > 0) {
      let action = 0;
      // roulette-wheel selection
      for (let rest = this.#below(total); rest >= untried[action]; action++) rest -= untried[action];
      total -= untried[action];
      untried[action] = 0;
      const stepped = stepper.random(path, action);
      if (stepped !== null) return stepped;
    }
    // a state whose successors were all rejected, by a constraint or as stuttering, is not a deadlock
    return stepper.generated === generated ? stepper.deadlock(path) : null;
  }
}
