import { spend, ticks, tuning } from "../../../runtime/index.ts";
import type { Evaluator } from "../../../solver/term/evaluate.ts";
import type { IntegerTerm } from "../../../solver/term/integer-table.ts";
import { floorDiv, floorMod } from "../../../solver/term/interval.ts";
import { nodeKind, type Term, type TermTable } from "../../../solver/term/term-table.ts";
import type { Age } from "../../../solver/term/younger.ts";

/**
 * An unknown value. It is the node of a free Boolean input that the value depends on, so that a case split on that
 * input may decide it. It is `undecidable` if no such split helps.
 */
type Unknown = number;

const undecidable: Unknown = 0;

/** Deeper terms are unknown, since they would overflow the stack. */
const maxDepth = 1000;

/**
 * Evaluates the terms of a step in three-valued logic, without a solver: the state before the step is fixed, and the
 * step's own inputs are free. A term is twice the index of its node, plus 1 if it is negated.
 */
export class PartialEvaluator {
  readonly #terms: TermTable;
  readonly #model: Evaluator;
  readonly #age: Age;
  /** The inputs of the step that the current case fixes, by node. */
  #fixed: (node: number) => boolean | undefined = () => undefined;
  #booleans = new Map<number, boolean | Unknown>();
  #integers = new Map<IntegerTerm, bigint | Unknown>();

  /** `age` marks the size of the term table before the step was encoded. `model` evaluates the older terms. */
  constructor(terms: TermTable, model: Evaluator, age: Age) {
    this.#terms = terms;
    this.#model = model;
    this.#age = age;
  }

  /** Returns the items whose term is not plainly false. */
  notFalse<T>(items: readonly T[], termOf: (item: T) => Term): readonly T[] {
    this.#beginCase(() => undefined);
    return items.filter((item) => this.#truth(termOf(item), 0) !== false);
  }

  /**
   * Returns true only if no inputs that agree with `fixed` make all the terms true. It splits on free inputs, and gives
   * up with false after a few cases.
   */
  excludes(all: readonly Term[], fixed: (node: number) => boolean | undefined = () => undefined): boolean {
    const cases = [fixed];
    for (let casesLeft: number = tuning.crossCheck.cases; casesLeft > 0; casesLeft--) {
      const assumed = cases.pop();
      if (assumed === undefined) return true;
      this.#beginCase(assumed);
      const value = all.reduce<boolean | Unknown>((known, t) => this.#and(known, t, 0), true);
      if (value === true || value === undecidable) return false;
      if (value === false) continue;
      for (const truth of [true, false]) cases.push((node) => (node === value ? truth : assumed(node)));
    }
    return cases.length === 0;
  }

  #beginCase(fixed: (node: number) => boolean | undefined): void {
    this.#fixed = fixed;
    this.#booleans = new Map();
    this.#integers = new Map();
  }

  #truth(t: Term, depth: number): boolean | Unknown {
    const node = t >> 1;
    if (node < this.#age.nodes) return this.#model.truth(t);
    let value = this.#booleans.get(node);
    if (value === undefined) {
      spend(2 * ticks.termVisit);
      value = depth > maxDepth ? undecidable : this.#gate(node, depth + 1);
      this.#booleans.set(node, value);
    }
    return typeof value === "boolean" ? value !== ((t & 1) === 1) : value;
  }

  #and(left: boolean | Unknown, t: Term, depth: number): boolean | Unknown {
    if (left === false) return false;
    const right = this.#truth(t, depth);
    if (typeof right === "boolean") return right && left;
    return left === true || left === undecidable ? right : left;
  }

  #gate(node: number, depth: number): boolean | Unknown {
    const terms = this.#terms;
    const kind = terms.kind(node);
    if (kind === nodeKind.variable) return this.#fixed(node) ?? node;
    if (kind === nodeKind.atom) {
      const { relation, a, b } = terms.integers.comparison(terms.first(node));
      return this.#onIntegers(a, b, depth, (x, y) => (relation === "le" ? x <= y : x === y));
    }
    const first = this.#truth(terms.first(node), depth);
    if (kind === nodeKind.and) return this.#and(first, terms.second(node), depth);
    if (typeof first !== "boolean") return first;
    if (kind === nodeKind.ite) return this.#truth(first ? terms.second(node) : terms.third(node), depth);
    const second = this.#truth(terms.second(node), depth);
    return typeof second === "boolean" ? first !== second : second;
  }

  #integer(i: IntegerTerm, depth: number): bigint | Unknown {
    if (i < this.#age.integers) return this.#model.value(i);
    const value = this.#integers.get(i) ?? (depth > maxDepth ? undecidable : this.#operation(i, depth + 1));
    this.#integers.set(i, value);
    return value;
  }

  #operation(i: IntegerTerm, depth: number): bigint | Unknown {
    spend(2 * ticks.termVisit);
    const node = this.#terms.integers.node(i);
    if (node.kind === "constant") return node.value;
    if (node.kind === "variable") return undecidable;
    if (node.kind !== "ite") return this.#onIntegers(node.a, node.b, depth, arithmetic[node.kind]);
    const condition = this.#truth(node.condition, depth);
    return typeof condition === "boolean" ? this.#integer(condition ? node.a : node.b, depth) : condition;
  }

  #onIntegers<T>(a: IntegerTerm, b: IntegerTerm, depth: number, apply: (x: bigint, y: bigint) => T): T | Unknown {
    const x = this.#integer(a, depth);
    if (typeof x !== "bigint") return x;
    const y = this.#integer(b, depth);
    return typeof y === "bigint" ? apply(x, y) : y;
  }
}

const arithmetic: Readonly<Record<"add" | "multiply" | "div" | "mod", (x: bigint, y: bigint) => bigint>> = {
  add: (x, y) => x + y,
  multiply: (x, y) => x * y,
  div: floorDiv,
  mod: floorMod,
};
