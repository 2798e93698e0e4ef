// Guided search: random walks that restart from rare states instead of from Init.
import type { Check } from "../../core/ir/ir.ts";
import { spend, tuning, workwatch } from "../../runtime/index.ts";
import { Archive } from "./archive.ts";
import { type Entry, Features } from "./features.ts";
import { type Path, prefixesOf, type Violation } from "./path.ts";
import { randomRenaming, renameNodes } from "./rename-nodes.ts";
import { shrinkPath } from "./shrink-path.ts";
import type { Stepped, Stepper } from "./stepper.ts";

/** A restart redraws one in this many weights, and keeps the others, which led to a rare state. */
const redrawEvery = 5;

/** Full-length walks from an initial state seed the archive, and later bring in new weights and initial states. */
const firstFresh = 5;
const freshEvery = 32;

/** One restart in `every` splices, and then takes `span` random steps. One splice in `ownEvery` uses its own path. */
const splicing = { every: 2, ownEvery: 3, span: 4 } as const;

/** Takes short walks from rare states of its archive. Each walk has random action weights (swarm testing), most of them
 *  inherited from the walk that found its first state. Some first replay the steps of another path (splicing). See
 *  docs/internals/explicit-search.md. */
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
  /** The work seconds since the start, and those of them that went into shrinking. */
  readonly #worked = workwatch();
  #shrinkSeconds = 0;
  /** The paths that end in a reported error. */
  readonly #closed = new WeakSet<Path>();

  /** `start` is any initial state. `poll` is called at each step, and may throw. */
  constructor(stepper: Stepper, start: Path, poll: () => void) {
    this.#stepper = stepper;
    this.#features = new Features(stepper.tools.problem, start.state, this.archive, this.#below);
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
    const { span, growth } = tuning.guided;
    if (this.#walks > this.#history[this.#history.length - 1].walks * growth.resolution)
      this.#history.push({ walks: this.#walks, cells: this.archive.discovered, coarse: this.archive.coarseCells });
    const isFresh = ++this.#walks <= firstFresh || this.#walks % freshEvery === 0;
    if (isFresh) this.#features.focus(this.#isWatched);
    const origin = isFresh ? null : this.#draw(length);
    if (origin !== null && "claim" in origin) return origin;
    const weights = this.#weights(origin);
    const splices = origin !== null && this.#below(splicing.every) === 0;
    let current = splices ? this.#splice(origin, weights, length) : (origin ?? this.#initial(weights));
    for (
      let stepsLeft = origin === null ? length : splices ? splicing.span : span;
      !("claim" in current);
      stepsLeft--
    ) {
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

  /** Adds the path that the stepper has just returned to the archive. `before` is the entry of its prefix. */
  adopt(path: Path, before: Entry | null): Entry {
    if (before === null) this.#features.focus(this.#isWatched);
    return this.#record(path, before?.weights ?? this.#weights(null), before);
  }

  /** Takes one step with new action weights, and does not record it. */
  randomStep(path: Path): Stepped {
    return this.#step(path, this.#weights(null));
  }

  /** Excludes a path that ends in an error, and its extensions, from restarts. */
  close(path: Path): void {
    this.#closed.add(path);
  }

  readonly #isOpen = ({ path }: Entry): boolean => {
    for (let at: Path | null = path; at !== null; at = at.prefix) if (this.#closed.has(at)) return false;
    return true;
  };

  readonly #isWatched = (check: Check): boolean => this.#stepper.checker.watch?.isOpen(check) ?? true;

  readonly #below = (limit: number): number => this.#stepper.sampler.below(limit);

  /** Draws an entry of fewer than `length` steps. That of a projection is shrunk first: a needless step may have used
   *  up a bound of the model, such as its last election. Shrinking may meet an error. */
  #draw(length: number): Entry | Violation | null {
    const cell = this.archive.draw(this.#below, length, this.#isOpen);
    if (cell === null) return null;
    const mayShrink = !cell.isShrunk && this.#shrinkSeconds <= tuning.guided.shrink.share * this.#worked();
    const isInCell = mayShrink ? this.#features.membershipOf(cell) : null;
    if (isInCell === null) return cell.entry;
    let { entry } = cell;
    const seconds = workwatch();
    cell.isShrunk = true;
    const steps = shrinkPath(this.#stepper, entry.path, isInCell, this.#poll);
    this.#shrinkSeconds += seconds();
    if ("claim" in steps) return steps;
    const { weights } = entry;
    while (entry.before !== null && steps.length > 0 && entry.depth >= steps[0].path.depth) entry = entry.before;
    for (const { path, signatures } of steps) entry = this.#features.record(path, weights, entry, signatures);
    if (entry.depth < cell.depth) [cell.entry, cell.depth] = [entry, entry.depth];
    cell.isShrunk = true; // recording a shallower entry has reset it
    return cell.entry;
  }

  /** Extends the entry by the steps of an archived path, or of a suffix of it, with the nodes permuted. Disabled steps
   *  are skipped. So a scenario that was hard to find, such as an election, is repeated by other nodes. */
  #splice(origin: Entry, weights: Uint16Array, length: number): Entry | Violation {
    const donor = this.#below(splicing.ownEvery) === 0 ? origin : (this.#draw(length) ?? origin);
    if ("claim" in donor) return donor;
    const names = randomRenaming(this.#features.nodes, this.#below);
    const skipped = donor.depth === 0 || this.#below(2) === 0 ? 0 : this.#below(donor.depth);
    let entry = origin;
    for (const step of prefixesOf(donor.path).slice(1 + skipped)) {
      if (entry.depth >= length) break;
      this.#poll();
      const stepped = this.#stepper.imitate(entry.path, renameNodes(step, names));
      if (stepped?.kind === "violation") return stepped;
      if (stepped !== null) entry = this.#record(stepped, weights, entry);
    }
    return entry;
  }

  /** Draws the action weights of a walk. Most are inherited from its origin, if it has one. */
  #weights(origin: Entry | null): Uint16Array {
    const { weights } = tuning.guided;
    spend(this.#untried.length);
    return this.#untried.map((_, action) =>
      origin !== null && this.#below(redrawEvery) > 0 ? origin.weights[action] : weights[this.#below(weights.length)],
    );
  }

  /** Samples an initial state. If sampling finds none, the last one is used again. */
  #initial(weights: Uint16Array): Entry | Violation {
    const start = this.#stepper.random(null, 0);
    if (start === null) return { path: this.#start, depth: 0, before: null, weights, contexts: [] };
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
