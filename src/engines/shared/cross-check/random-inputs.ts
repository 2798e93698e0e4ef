// Random inputs for a Boolean circuit. A term is twice the index of its node, plus 1 if it is negated: `t >> 1` is the
// node, and `t & 1` the sign.
import type { Sampler } from "../../../semantics/evaluator/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { Evaluator } from "../../../solver/term/evaluate.ts";
import type { IntegerTerm } from "../../../solver/term/integer-table.ts";
import { nodeKind, not, type Term, type TermTable } from "../../../solver/term/term-table.ts";

/** For the node of an input, the terms that must hold where it is true. */
export type Requirements = ReadonlyMap<number, readonly Term[]>;

/** Collects the constraints of the form `input => term`, such as "the selected action is enabled". */
export function requirementsIn(terms: TermTable, constraints: readonly Term[]): Requirements {
  const found = new Map<number, Term[]>();
  for (const t of constraints) {
    // an implication is stored as ~(input /\ ~term)
    if ((t & 1) === 0 || terms.kind(t >> 1) !== nodeKind.and) continue;
    const [a, b] = [terms.first(t >> 1), terms.second(t >> 1)];
    for (const [input, other] of [
      [a, b],
      [b, a],
    ])
      if ((input & 1) === 0 && terms.kind(input >> 1) === nodeKind.variable)
        found.set(input >> 1, [...(found.get(input >> 1) ?? []), not(other)]);
  }
  return found;
}

/** The values of a node during steering. */
const unset = 0;
const setTrue = 1;
const setFalse = 2;

/** Deeper terms are evaluated without steering, which would overflow the stack. */
const maxDepth = 400;

/** The maximum depth of nested sums that are searched for an integer input. */
const maxSumDepth = 6;

/**
 * A random assignment to the inputs of a circuit. Uniform bits hardly ever pick a valid element of each of fifty sets.
 * So `steer` walks down from a term that should hold, and sets the inputs that it meets. This is the backtrace of PODEM
 * (Goel, 1981), without backtracking.
 *
 * An input is set only once. Those that are still free when `model` reads them are drawn then.
 */
export class RandomInputs {
  /** Evaluates terms independently of the steering. */
  readonly model: Evaluator;
  readonly #terms: TermTable;
  readonly #random: Sampler;
  readonly #requirements: Requirements;
  /** The value of each node: `unset`, `setTrue` or `setFalse`. */
  readonly #known: Uint8Array;
  readonly #integers = new Map<number, bigint>();

  constructor(terms: TermTable, requirements: Requirements, random: Sampler) {
    this.#terms = terms;
    this.#random = random;
    this.#requirements = requirements;
    this.#known = new Uint8Array(terms.size);
    this.#known[0] = setTrue; // node 0 is the constant TRUE
    const density = 1 + random.below(7); // in eighths, for both sparse and dense sets
    this.model = new Evaluator(terms, {
      boolean: (node) => (this.#known[node] ||= random.below(8) < density ? setTrue : setFalse) === setTrue,
      integer: (variable) => this.#setOnce(variable, this.#distance() - this.#distance()),
    });
  }

  /** Tries to make `t` true by setting free inputs. Returns whether it is true. Cost: each node is visited once. */
  steer(t: Term, depth = 0): boolean {
    const node = t >> 1;
    const isWanted = (t & 1) === 0;
    if (this.#known[node] === unset) {
      spend(ticks.termVisit);
      const value = depth > maxDepth ? this.model.truth(t) === isWanted : this.#steerNode(t, isWanted, depth + 1);
      this.#known[node] ||= value ? setTrue : setFalse;
    }
    return (this.#known[node] === setTrue) === isWanted;
  }

  /** Returns the value of the node of `t`, which is `wanted` if possible. */
  #steerNode(t: Term, wanted: boolean, depth: number): boolean {
    const terms = this.#terms;
    const node = t >> 1;
    /** Steers `u` toward a value, and returns the value that it has. */
    const toward = (u: Term, value: boolean): boolean => this.steer(value ? u : not(u), depth) === value;
    const kind = terms.kind(node);
    if (kind === nodeKind.variable)
      return wanted && (this.#requirements.get(node) ?? []).every((u) => this.steer(u, depth));
    if (kind === nodeKind.atom) {
      this.#steerAtom(node, wanted);
      return this.model.truth(t) === wanted;
    }
    const a = terms.first(node);
    const b = terms.second(node);
    const coin = this.#random.below(2) === 0;
    if (kind === nodeKind.ite) return toward(toward(a, coin) ? b : terms.third(node), wanted);
    if (kind === nodeKind.and) return toward(coin ? a : b, wanted) && toward(coin ? b : a, wanted);
    // the remaining kind is exclusive or
    const first = toward(a, coin);
    return first !== toward(b, first !== wanted);
  }

  /** Puts a free integer at or near the boundary of a comparison. */
  #steerAtom(node: number, wanted: boolean): void {
    const { relation, a, b } = this.#terms.integers.comparison(this.#terms.first(node));
    const gap = !wanted ? 1n + this.#distance() : relation === "le" ? -this.#distance() : 0n; // a - b
    if (!this.#aim(a, () => this.model.value(b) + gap, 0)) this.#aim(b, () => this.model.value(a) - gap, 0);
  }

  /** Sets a free summand of `i` so that `i` has the target value. Returns false if it finds none. */
  #aim(i: IntegerTerm, target: () => bigint, depth: number): boolean {
    spend(ticks.termVisit);
    const node = this.#terms.integers.node(i);
    if (node.kind === "variable" && !this.#integers.has(node.variable)) {
      this.#setOnce(node.variable, target());
      return true;
    }
    if (depth === maxSumDepth) return false;
    if (node.kind === "ite") return this.#aim(this.model.truth(node.condition) ? node.a : node.b, target, depth + 1);
    return (
      node.kind === "add" &&
      (this.#aim(node.a, () => target() - this.model.value(node.b), depth + 1) ||
        this.#aim(node.b, () => target() - this.model.value(node.a), depth + 1))
    );
  }

  /** Sets a variable unless it is already set, clamped to its range, on which the simplification of terms relies. */
  #setOnce(variable: number, value: bigint): bigint {
    const { integers } = this.#terms;
    const { low, high } = integers.range(integers.variableTerm(variable));
    const clamped = low !== null && value < low ? low : high !== null && value > high ? high : value;
    const kept = this.#integers.get(variable) ?? clamped;
    this.#integers.set(variable, kept);
    return kept;
  }

  /** Draws a distance, usually a small one, because specs compare with small constants. */
  #distance(): bigint {
    return BigInt(this.#random.below(this.#random.below(3) > 0 ? 4 : 2 ** this.#random.below(10)));
  }
}
