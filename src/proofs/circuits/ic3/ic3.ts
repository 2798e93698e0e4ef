import type { BadTerm, TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { bitLiteral, type Cube, sortCube, subsumes } from "../../../../encodings/finite-domains/cube.ts";
import { Queries } from "./queries.ts";
import { StepCache } from "./step-cache.ts";

export type Ic3Result =
  /** No bad state is reachable; the negations of the cubes together are inductive (relative to well-formedness) and
   *  exclude everything bad. `isSymmetric`: all images of each cube are among them. */
  | { readonly kind: "proved"; readonly cubes: readonly Cube[]; readonly isSymmetric: boolean }
  /** `bad` is reachable in so many steps, or in a few less; of an escape: no state that is reachable in that many is in
   *  one of the cubes. */
  | { readonly kind: "reachable"; readonly depth: number; readonly bad: BadTerm; readonly excluded: readonly Cube[] }
  /** The images of a clause under the symmetries that were given exclude an initial state. */
  | { readonly kind: "asymmetric" }
  | { readonly kind: "stopped" };

export interface Ic3Progress {
  readonly frames: number;
  readonly clauses: number;
  readonly queries: number;
}

export interface Ic3Options {
  /** The images of a cube under the symmetries of the system, the cube itself first; they are learned with it. Null:
   *  too many. */
  readonly images: (cube: Cube) => readonly Cube[] | null;
  /** Asked often; true ends the search. Also the place to yield to the event loop: a promise is awaited. */
  readonly stop: () => Promise<boolean>;
  /** Bits that are to stay in clauses as long as possible. */
  readonly preferred?: (bit: number) => boolean;
  /** Returns the system with the lemmas that are known by now in `wellFormed`; the same object until there are more. */
  readonly strengthened?: () => TransitionSystem;
}

/** Cubes that are images of one another, excluded from the same frames. An answer for the first is one for all. */
type Orbit = readonly Cube[];

interface Obligation {
  readonly cube: Cube;
  readonly level: number;
  readonly depth: number; // steps from here to something bad
}

/** IC3, property directed reachability (Bradley, VMCAI'11; Een, Mishchenko, Brayton, FMCAD'11): frames of clauses,
 *  proof obligations by level, predecessors lifted by unsatisfiable cores, clauses generalized by cores and by dropping
 *  literals. */
export class Ic3 {
  #system: TransitionSystem;
  #queries: Queries;
  /** The queries of the solvers that have been replaced. */
  #earlierQueries = 0;
  #steps: StepCache;
  readonly #preferred: readonly number[];
  readonly #options: Ic3Options;
  /** Level k: cubes whose highest frame is k; level 0 is not used. */
  #frames: Orbit[][] = [[]];
  /** How often a bit literal has occurred in clauses: literals that occur often are dropped last. */
  readonly #activity: Float64Array;
  #asymmetric = false;
  /** All images of what is learned are learned, so that each frame has the symmetries of the system. If not, each orbit
   *  is a single cube. */
  #isSymmetric = true;

  constructor(system: TransitionSystem, options: Ic3Options) {
    this.#system = system;
    this.#options = options;
    this.#activity = new Float64Array(system.bits.length * 2);
    this.#preferred = system.bits.flatMap((_, i) => (options.preferred?.(i) === true ? [i] : []));
    this.#queries = new Queries(system, this.#preferred);
    this.#steps = new StepCache(system.bits.length);
    for (const bit of this.#preferred) for (const value of [true, false]) this.#activity[bitLiteral(bit, value)] = 1e12;
  }

  progress(): Ic3Progress {
    const clauses = this.#frames.flat().reduce((n, orbit) => n + orbit.length, 0);
    return { frames: this.#frames.length - 1, clauses, queries: this.#earlierQueries + this.#queries.count };
  }

  async run(): Promise<Ic3Result> {
    const initial = this.#queries.initialBad();
    if (initial !== null) return { kind: "reachable", depth: 0, bad: initial, excluded: [] };
    this.#addFrame();
    for (;;) {
      const last = this.#frames.length - 1;
      for (let found = this.#queries.bad(last); found !== null; found = this.#queries.bad(last)) {
        const ended = await this.#block({ cube: found.cube, level: last, depth: 0 }, found.bad);
        if (ended !== null) return ended;
        if (this.#asymmetric) return { kind: "asymmetric" };
      }
      if (await this.#stop()) return { kind: "stopped" };
      const fixed = this.#propagate();
      if (fixed !== null) return { kind: "proved", cubes: fixed, isSymmetric: this.#isSymmetric };
      this.#addFrame();
    }
  }

  #addFrame(): void {
    this.#frames.push([]);
    this.#queries.addLevel();
  }

  /** Whether the search has to end. If not, it takes in new lemmas. */
  async #stop(): Promise<boolean> {
    if (await this.#options.stop()) return true;
    const system = this.#options.strengthened?.() ?? this.#system;
    if (system !== this.#system) this.#continueWith(system);
    return false;
  }

  /** Keeps the frames, which stay valid with more lemmas. The stored steps do not: a lemma may exclude their sources. */
  #continueWith(system: TransitionSystem): void {
    this.#steps = new StepCache(system.bits.length);
    this.#earlierQueries += this.#queries.count;
    this.#system = system;
    this.#queries = new Queries(system, this.#preferred);
    for (let level = 1; level < this.#frames.length; level++) {
      this.#queries.addLevel();
      for (const cube of this.#frames[level].flat()) this.#queries.exclude(cube, level);
    }
  }

  /** Returns a part of the cube that no step from F_level enters; null if a step enters the cube. */
  #blockedPart(cube: Cube, level: number, relative: boolean): Cube | null {
    if (this.#steps.enters(cube, level)) return null;
    const answer = this.#queries.predecessors(cube, level, relative);
    if (answer.kind === "none") return answer.core;
    this.#steps.add(this.#queries.source, this.#queries.target, level);
    return null;
  }

  /** Excludes a bad cube from its level, or finds that it is reachable. */
  async #block(first: Obligation, bad: BadTerm): Promise<Ic3Result | null> {
    const queue: Obligation[] = [first];
    while (queue.length > 0) {
      if (await this.#stop()) return { kind: "stopped" };
      const obligation = takeLowest(queue);
      const { cube, level, depth } = obligation;
      if (level === 0 || this.#queries.containsInitial(cube)) {
        return { kind: "reachable", depth: depth + level, bad, excluded: this.#cubes(this.#frames.length - 1) };
      }
      if (this.#isExcluded(cube, level)) continue;
      const answer = this.#queries.predecessors(cube, level - 1, true);
      if (answer.kind === "some") {
        this.#steps.add(this.#queries.source, this.#queries.target, level - 1);
        queue.push(obligation, { cube: this.#queries.liftedPredecessor(cube), level: level - 1, depth: depth + 1 });
        continue;
      }
      const clause = this.#generalize(this.#awayFromInit(answer.core, cube), level);
      const top = this.#learn(clause, level);
      if (this.#asymmetric) return null;
      // of a step out of the shapes it matters that the behaviour to it is no longer than there are frames: those say
      // what is near
      const isLonger = top + 1 + depth > this.#frames.length - 1;
      if (top < this.#frames.length - 1 && !(isLonger && bad.wrong === "escape"))
        queue.push({ cube, level: top + 1, depth });
    }
    return null;
  }

  /** What F_level excludes. */
  #cubes(level: number): readonly Cube[] {
    return this.#frames.slice(level).flat(2);
  }

  #isExcluded(cube: Cube, level: number): boolean {
    return this.#frames.slice(level).some((frame) => frame.some((orbit) => orbit.some((c) => subsumes(c, cube))));
  }

  /** Adds the cube's literals back one by one until the core excludes all initial states again. */
  #awayFromInit(core: Cube, cube: Cube): Cube {
    if (!this.#queries.containsInitial(core)) return core;
    let result = core;
    for (const literal of cube) {
      if (result.includes(literal)) continue;
      result = sortCube([...result, literal]);
      if (!this.#queries.containsInitial(result)) return result;
    }
    return cube;
  }

  /** Drops literals as long as the rest is inductive relative to F_(level - 1). */
  #generalize(cube: Cube, level: number): Cube {
    let result = cube;
    const order = [...cube].sort((a, b) => this.#activity[a] - this.#activity[b]);
    for (const literal of order) {
      if (result.length === 1 || !result.includes(literal)) continue;
      const smaller = sortCube(result.filter((l) => l !== literal));
      if (this.#queries.containsInitial(smaller)) continue;
      const core = this.#blockedPart(smaller, level - 1, true);
      if (core !== null) result = this.#awayFromInit(core, smaller);
    }
    return result;
  }

  /** Adds a clause, and its images, as far up as it is inductive; the level it got to. */
  #learn(cube: Cube, level: number): number {
    let top = level;
    while (top < this.#frames.length - 1 && this.#blockedPart(cube, top, true) !== null) top++;
    const images = this.#options.images(cube);
    if (images === null && this.#isSymmetric) this.#endSymmetry();
    const orbit = images ?? [cube];
    if (orbit.some((image) => image !== cube && this.#queries.containsInitial(image))) this.#asymmetric = true;
    if (this.#isSymmetric) {
      this.#exclude(orbit, top);
      return top;
    }
    for (const image of orbit) {
      const holds = image === cube || this.#blockedPart(image, top - 1, true) !== null;
      if (holds) this.#exclude([image], top);
    }
    return top;
  }

  /** A cube has too many images to learn them all: from now on each cube is checked on its own. */
  #endSymmetry(): void {
    this.#isSymmetric = false;
    this.#frames = this.#frames.map((frame) => frame.flat().map((cube) => [cube]));
  }

  #exclude(orbit: Orbit, level: number): void {
    for (const literal of orbit.flat()) this.#activity[literal]++;
    if (this.#isExcluded(orbit[0], level)) return;
    for (let k = 1; k <= level; k++) {
      this.#frames[k] = this.#frames[k].filter(([first]) => !orbit.some((c) => subsumes(c, first)));
    }
    this.#insert(orbit, level);
  }

  #insert(orbit: Orbit, level: number): void {
    this.#frames[level].push(orbit);
    for (const cube of orbit) {
      this.#queries.exclude(cube, level);
      this.#steps.exclude(cube, level);
    }
  }

  /** Moves clauses up that hold one step later; the cubes of the inductive invariant if some frame equals the next. */
  #propagate(): readonly Cube[] | null {
    for (let level = 1; level < this.#frames.length - 1; level++) {
      const kept: Orbit[] = [];
      for (const orbit of this.#frames[level]) {
        if (this.#blockedPart(orbit[0], level, false) === null) {
          kept.push(orbit);
          continue;
        }
        this.#insert(orbit, level + 1);
      }
      this.#frames[level] = kept;
      if (kept.length === 0) return this.#cubes(level + 1);
    }
    return null;
  }
}

/** Removes and returns an obligation of the lowest level; of several the last one, which goes on where the search
 *  is. */
function takeLowest(queue: Obligation[]): Obligation {
  let best = queue.length - 1;
  for (let i = queue.length - 1; i >= 0; i--) if (queue[i].level < queue[best].level) best = i;
  return queue.splice(best, 1)[0];
}
