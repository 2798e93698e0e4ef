import type { Term } from "../../../solver/term/term-table.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import {
  type BitLiteral,
  bitLiteral,
  bitOf,
  type Cube,
  isPositive,
} from "../../../../encodings/finite-domains/cube.ts";
import type { BadTerm, TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Moves } from "./moves.ts";

/** Attempts to prove a lemma without one of the open lemmas in its unsat core. */
const maxTrims = 2;

/** The conjecture that no reachable state is in one of some cubes. That of the property has no cubes. */
export interface Lemma {
  /** The images of the first. */
  readonly cubes: readonly Cube[];
  /** The solver's literal that makes it hold before the step. */
  readonly activation: number;
  /** The lemmas relative to which its first cube is not entered; null while it is not proved. */
  support: readonly Lemma[] | null;
}

/** The conjectures that no sampled state refutes, and the solver that proves them relative to each other. */
export class Lemmas {
  readonly property: Lemma = { cubes: [], activation: 0, support: null };
  /** Those with the shortest clauses come first, so that the solver's cores prefer them. */
  all: readonly Lemma[] = [];
  queries = 0;
  readonly #system: TransitionSystem;
  readonly #moves: Moves;
  readonly #clauses: Clauses;
  readonly #bits: readonly number[];
  readonly #next: readonly number[];
  /** A step is taken, and the search continues after it. */
  readonly #step: number;
  readonly #bad: readonly number[];
  readonly #anyBad: number;

  constructor(system: TransitionSystem, moves: Moves) {
    const { table, step, kept } = system;
    const clauses = new Clauses(system);
    for (const t of system.inputs) clauses.cnf.assert(t);
    this.#system = system;
    this.#moves = moves;
    this.#clauses = clauses;
    this.#bits = system.bits.map(({ term }) => clauses.literal(term));
    this.#next = system.next.map((t) => clauses.literal(t));
    this.#step = clauses.literal(table.all([...step, ...kept]));
    const bad = system.bad.map((b) => table.all(this.#conditions(b)));
    this.#bad = bad.map((t) => clauses.literal(t));
    this.#anyBad = clauses.literal(table.any(bad));
  }

  add(cubes: readonly Cube[]): void {
    const { sat } = this.#clauses;
    const activation = sat.newVariable();
    for (const cube of cubes) sat.addClause([-activation, ...signed(this.#bits, cube).map((l) => -l)]);
    this.all = [...this.all, { cubes, activation, support: null }].sort((a, b) => lengthOf(a) - lengthOf(b));
  }

  /** Removes a false lemma. Those that rest on it are open again. */
  drop(refuted: Lemma): void {
    this.#clauses.sat.addClause([-refuted.activation]);
    this.all = this.all.filter((lemma) => lemma !== refuted);
    for (const lemma of [this.property, ...this.all]) if (lemma.support?.includes(refuted)) lemma.support = null;
  }

  /** Returns the property and all lemmas that it rests on, directly or not. */
  needed(): readonly Lemma[] {
    const needed = new Set([this.property]);
    for (const { support } of needed) for (const lemma of support ?? []) needed.add(lemma);
    return [...needed];
  }

  /** Proves a lemma relative to all, and records its support. Returns false if there is a counterexample to induction,
   *  which is then the current step. */
  *prove(goal: Lemma): Generator<void, boolean> {
    const broken = this.#breaking(goal.cubes[0]);
    let support = yield* this.#core(broken, this.all);
    if (support === null) return false;
    // each open lemma of the support is a further goal, so try to do without the longest
    const isSettled = (lemma: Lemma): boolean => lemma === goal || lemma.support !== null;
    const open = support.filter((lemma) => !isSettled(lemma));
    for (const doubtful of open.reverse().slice(0, maxTrims)) {
      const others: Set<Lemma> = new Set(support);
      if (!others.delete(doubtful)) continue;
      const fewer = this.all.filter((lemma) => isSettled(lemma) || others.has(lemma));
      support = (yield* this.#core(broken, fewer)) ?? support;
    }
    goal.support = support;
    return true;
  }

  /** Whether a step from this state enters the cube, or without a cube is bad. If so, it is then the current step. */
  hasStep(source: Cube, target: Cube | undefined): Generator<void, boolean> {
    return this.#solve([...signed(this.#bits, source), ...this.#breaking(target)]);
  }

  /** Returns the source of the current step, with the literal of each bit at its index. */
  source(): Cube {
    return this.#bits.map((literal, bit) => bitLiteral(bit, this.#clauses.isTrue(literal)));
  }

  /** Returns the value of a bit after the current step. */
  readonly target = (bit: number): boolean => this.#clauses.isTrue(this.#next[bit]);

  /** Returns what is bad about the current step. Precondition: the query had no cube. */
  bad(): BadTerm {
    return this.#system.bad[this.#bad.findIndex((literal) => this.#clauses.isTrue(literal))];
  }

  /** Records the move of the current step. Returns bits of its source such that each state that agrees in them has a
   *  step into the cube, or without a cube a bad one. */
  lift(target: Cube | undefined): readonly number[] {
    const { inputs, step, kept, next } = this.#system;
    const moves = this.#moves;
    moves.choose(this.#clauses);
    const terms =
      target === undefined ? this.#conditions(this.bad()) : [...step, ...kept, ...target.map((l) => next[bitOf(l)])];
    // the restrictions of the inputs are satisfiable in every state
    const outputs = terms.every((t) => moves.chosen(t) === t) ? terms : [...inputs, ...terms];
    const state = Int32Array.from(this.source(), (l) => (isPositive(l) ? -1 : 0));
    return moves.compile(outputs.map(moves.chosen)).justify(state);
  }

  #conditions({ about, term }: BadTerm): readonly Term[] {
    return about === "state" ? [term] : [...this.#system.step, term];
  }

  #breaking(cube: Cube | undefined): readonly number[] {
    return cube === undefined ? [this.#anyBad] : [this.#step, ...signed(this.#next, cube)];
  }

  /** Returns those of the lemmas that contradict the assumptions; null if all together do not. */
  *#core(assumptions: readonly number[], lemmas: readonly Lemma[]): Generator<void, readonly Lemma[] | null> {
    if (yield* this.#solve([...assumptions, ...lemmas.map(({ activation }) => activation)])) return null;
    const core = new Set(this.#clauses.sat.core());
    return lemmas.filter(({ activation }) => core.has(activation));
  }

  #solve(assumptions: readonly number[]): Generator<void, boolean> {
    this.queries++;
    this.#moves.resetInputs(this.#clauses);
    return this.#clauses.isSatisfiable(assumptions);
  }
}

export const lengthOf = ({ cubes }: Lemma): number => cubes[0]?.length ?? 0;

const signed = (literals: readonly number[], cube: readonly BitLiteral[]): number[] =>
  cube.map((l) => (isPositive(l) ? literals[bitOf(l)] : -literals[bitOf(l)]));
