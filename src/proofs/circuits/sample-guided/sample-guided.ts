// Infers an inductive invariant from counterexamples to induction and a sample of reachable states.
//
// IC3 must prove each clause for a frame before it may keep it, and on consensus protocols learns thousands that hold
// only up to some depth. Here a clause is kept if no sampled state refutes it, and is proved only once the property
// rests on it, as in inductive proof slicing (Schultz et al., 2024). A false clause leads, through the clauses that
// support it, to a reachable state that the sample has missed.
import { invariant } from "../../../base/invariant.ts";
import type { Wrong } from "../../../core/ir/wrong.ts";
import { randomFrom } from "../../../semantics/evaluator/runtime/random.ts";
import { tuning, workwatch } from "../../../runtime/index.ts";
import { type Cube, sortCube } from "../../../../encodings/finite-domains/cube.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Knowledge } from "./carry-over.ts";
import { enumerateMoves } from "./enumerate-moves.ts";
import { type Lemma, Lemmas, lengthOf } from "./lemmas.ts";
import { LiteralGroup, type Permutation } from "./literal-group.ts";
import { Moves } from "./moves.ts";
import { Separator, type Witness } from "./separator.ts";
import { StateTable } from "./state-table.ts";
import { Walks } from "./walks.ts";

/** The share of the later work that goes to further moves. */
const movesShare = 0.25;

/** For each literal of a new clause: the starts of the walks that test it, and the windows of the sample that are searched for
 *  them. */
const nearMisses = { states: 32, attempts: 24, window: 50_000 } as const;

/** The states with an overflow that are passed on to widen the domains. */
const maxSources = 200;

export type SampleGuidedResult =
  /** If the symmetries are real, the negations of the cubes are inductive together and exclude everything bad.
   *  `isSymmetric`: all images of each cube are among them. */
  | { readonly kind: "proved"; readonly cubes: readonly Cube[]; readonly isSymmetric: boolean }
  /** The last state of the path is bad, or has a bad step. Each cube is one state. */
  | { readonly kind: "error"; readonly wrong: Wrong | "endless"; readonly path: readonly Cube[] }
  /** These states are reachable, and a step from each overflows the domains. */
  | { readonly kind: "overflow"; readonly sources: readonly Cube[] }
  /** A guessed symmetry does not hold. */
  | { readonly kind: "asymmetric" };

export interface SampleGuidedProgress {
  readonly states: number;
  readonly lemmas: number;
  readonly queries: number;
}

export class SampleGuided {
  readonly #system: TransitionSystem;
  readonly #random: () => number;
  readonly #frontier: readonly number[];
  /** The cubes of an earlier search that have not been taken over yet. */
  readonly #untried: Cube[];
  readonly #sample: StateTable;
  readonly #group: LiteralGroup;
  readonly #moves: Moves;
  readonly #walks: Walks;
  readonly #separator: Separator;
  readonly #lemmas: Lemmas;
  readonly #enumeration: Generator<void>;
  /** The work seconds of the enumeration; Infinity once it has ended. */
  #enumerated = 0;
  /** No lemma contains one of the first so many states of the sample. */
  #tested = 0;

  /** `swaps` generate the guessed symmetries. `earlier` is the knowledge of another search, over this system's bits. */
  constructor(system: TransitionSystem, swaps: readonly Permutation[], seed: number, earlier?: Knowledge) {
    this.#system = system;
    this.#random = randomFrom(seed);
    this.#frontier = earlier?.frontier ?? [];
    this.#untried = [...(earlier?.cubes ?? [])];
    this.#sample = earlier?.sample ?? new StateTable(system.bits.length);
    this.#group = new LiteralGroup(system.bits.length, swaps, this.#random);
    this.#moves = new Moves(system);
    this.#enumeration = enumerateMoves(system, this.#moves);
    this.#walks = new Walks(this.#sample, this.#moves, this.#random);
    this.#separator = new Separator(system, this.#sample, this.#group, this.#random);
    this.#lemmas = new Lemmas(system, this.#moves);
  }

  progress(): SampleGuidedProgress {
    return { states: this.#sample.size, lemmas: this.#lemmas.all.length, queries: this.#lemmas.queries };
  }

  knowledge(): Knowledge {
    const cubes = [...this.#lemmas.all.map(({ cubes }) => cubes[0]), ...this.#untried];
    return { system: this.#system, sample: this.#sample, frontier: [...this.#walks.suspects], cubes };
  }

  /** Yields between short pieces of work, so that the caller can end the search. */
  *run(): Generator<void, SampleGuidedResult> {
    const worked = workwatch();
    yield* this.#takeSample();
    const lemmas = this.#lemmas;
    for (; this.#untried.length > 0 && this.#walks.suspects.size === 0; yield)
      for (const cube of this.#untried.splice(0, 1))
        if (!this.#separator.isReached(cube)) lemmas.add(this.#orbit(cube));
    this.#tested = this.#sample.size;
    for (;;) {
      if (this.#walks.suspects.size > 0) return yield* this.#examine();
      const needed = lemmas.needed();
      const open = needed.filter(({ support }) => support === null);
      if (open.length === 0)
        return { kind: "proved", cubes: needed.flatMap(({ cubes }) => cubes), isSymmetric: this.#group.isWhole };
      const goal = open.reduce((a, b) => (lengthOf(b) < lengthOf(a) ? b : a));
      const isOpen = (): boolean => goal === lemmas.property || lemmas.all.includes(goal);
      while (isOpen() && this.#walks.suspects.size === 0 && !(yield* lemmas.prove(goal))) {
        const witness = yield* this.#exclude(lemmas.source(), lemmas.lift(goal.cubes[0]));
        if (witness !== null && !(yield* this.#refute(goal, witness))) return { kind: "asymmetric" };
        yield* this.#enumerate(movesShare * worked());
        yield;
      }
      yield;
    }
  }

  /** Collects moves and walks with them, until the sample is large, no longer grows or has a suspect. */
  *#takeSample(): Generator<void> {
    const { moves, seconds, states, rounds } = tuning.samples.first;
    yield* this.#enumerate(moves);
    const walking = workwatch();
    const sample = this.#sample;
    const maxSize = sample.size + states;
    if (this.#frontier.length > 0) this.#walks.run(rounds, states, this.#frontier);
    // further sources of overflows save rounds of widening
    let end: number = seconds;
    for (let size = 0; sample.size > size && sample.size < maxSize && walking() < end; yield) {
      size = sample.size;
      this.#walks.run(rounds, maxSize - size);
      if (this.#walks.suspects.size > 0) end = Math.min(end, 2 * walking());
    }
  }

  /** Continues to enumerate moves until that has taken so many work seconds in all. */
  *#enumerate(seconds: number): Generator<void> {
    for (; this.#enumerated < seconds; yield) {
      const worked = workwatch();
      this.#enumerated += this.#enumeration.next().done === true ? Infinity : worked();
    }
  }

  /** Adds a lemma that excludes a state for the values of these bits. Returns a sampled state with them instead. */
  *#exclude(state: Cube, bits: readonly number[]): Generator<void, Witness | null> {
    for (; ; yield) {
      const found = this.#separator.separate(state, bits);
      if (!("cube" in found)) return found;
      const cubes = this.#orbit(found.cube);
      const size = this.#sample.size;
      this.#walk(this.#nearMisses(cubes));
      if (cubes.some((cube) => this.#sample.find(cube, 1, size).length > 0)) continue;
      this.#lemmas.add(cubes);
      return null;
    }
  }

  #orbit(cube: Cube): readonly Cube[] {
    return this.#group.images(cube).map(({ literals }) => sortCube(literals));
  }

  /** Returns sampled states that miss one of the cubes by one literal. If it is reachable, then likely from these. */
  #nearMisses(cubes: readonly Cube[]): readonly number[] {
    const { size } = this.#sample;
    const { attempts, window, states } = nearMisses;
    const below = (count: number): number => Math.floor(this.#random() * count);
    return cubes[0].flatMap((_, missed) => {
      const found: number[] = [];
      for (let i = 0; i < attempts && found.length < states; i++) {
        const from = below(Math.max(1, size - window));
        const rest = cubes[below(cubes.length)].toSpliced(missed, 1);
        found.push(...this.#sample.find(rest, Math.ceil(states / 4), from, Math.min(size, from + window)));
      }
      return found;
    });
  }

  /** Takes the step by which a sampled state breaks an image of the goal. Returns false if it has none. */
  *#refute(goal: Lemma, { state, by }: Witness): Generator<void, boolean> {
    const lemmas = this.#lemmas;
    const target = goal.cubes[0]?.map((literal) => by[literal]);
    if (!(yield* lemmas.hasStep(this.#sample.cubeOf(state), target))) return false;
    if (target === undefined) {
      this.#walks.suspects.add(state);
      return true;
    }
    const successor = this.#sample.addBits(lemmas.target, state);
    lemmas.lift(target);
    this.#walk([successor]);
    return true;
  }

  /** Walks on from some states, and drops the lemmas that the sample now refutes. */
  #walk(starts: readonly number[]): void {
    const { rounds, states } = tuning.samples.burst;
    this.#walks.run(starts.length === 0 ? 0 : rounds, states, starts);
    for (const lemma of this.#lemmas.all)
      if (lemma.cubes.some((cube) => this.#sample.find(cube, 1, this.#tested).length > 0)) this.#lemmas.drop(lemma);
    this.#tested = this.#sample.size;
  }

  /** Returns the first error of the suspects, or else their overflows. */
  *#examine(): Generator<void, SampleGuidedResult> {
    const sample = this.#sample;
    // the oldest comes first, since what follows an evaluation error need not be a state
    const suspects = [...this.#walks.suspects].sort((a, b) => a - b);
    const count = Math.min(suspects.length, maxSources);
    const sources = Array.from({ length: count }, (_, i) => suspects[Math.floor((i * suspects.length) / count)]);
    for (const state of sources) {
      const isBad = yield* this.#lemmas.hasStep(sample.cubeOf(state), undefined);
      invariant(isBad, "the solver confirms what a walk has found");
      const { wrong } = this.#lemmas.bad();
      if (wrong !== "escape" && wrong !== "impossible")
        return { kind: "error", wrong, path: sample.pathTo(state).map((at) => sample.cubeOf(at)) };
    }
    return { kind: "overflow", sources: sources.map((state) => sample.cubeOf(state)) };
  }
}
