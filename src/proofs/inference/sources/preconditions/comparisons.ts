// Adds comparisons among the scalar terms of a cube. Those that its literals imply let a lemma skip a term: from
// `a < b` and `b <= c` it may use `a < c`. Those that merely hold in the state split the cube into cases.
import { spend, ticks } from "../../../../runtime/index.ts";
import { not } from "../../logic/connectives.ts";
import { isScalar } from "../../logic/evaluate.ts";
import { atMost, equal, less } from "../../logic/formulas.ts";
import { constant, constantOf, isComparison, type Node, use } from "../../logic/node.ts";
import { expanded, withParts } from "../../logic/rewrite.ts";
import { linear } from "../../logic/terms.ts";
import { type Ranges, within } from "../../sample/survey.ts";
import { costs, surchargeOf } from "../cost.ts";
import type { Cube } from "./cube.ts";

/** Longer terms are not compared. */
const maxTermSize = 11;

export function addComparisons(cube: Cube): void {
  const classes = new TermClasses(cube);
  const { terms } = classes;
  const bounds = new DifferenceBounds(
    terms,
    cube.literals.map(({ formula }) => formula),
  );
  const offer = (f: Node, cost: number, isImplied: boolean): void =>
    cube.add(f, cost + surchargeOf(f) + (isImplied ? 0 : costs.guess), isImplied ? "implied" : "guess");
  for (const [i, a] of terms.entries()) {
    const isOrdered = typeof cube.valueOf(a) === "number" && classes.isOrdered(a);
    for (const f of bounds.constantTests(a)) offer(withParts(f, [a, f.parts[1]]), 1.05, true);
    const [above, below] = [bounds.gap(a, null), bounds.gap(null, a)];
    if (isOrdered && above < Infinity) offer(atMost(a, constant(above)), 1.2, true);
    if (isOrdered && below < Infinity) offer(atMost(constant(0 - below), a), 1.2, true);
    for (const [j, b] of terms.entries()) {
      if (i === j || !classes.areRelated(a, b)) continue;
      const [gap, reverse] = [bounds.gap(a, b), bounds.gap(b, a)];
      const isStrict = gap < 0 || reverse < 0;
      const differ = isStrict || bounds.areUnequal(a, b);
      if (i < j && (differ || !isOrdered))
        offer(not(equal(a, b)), isStrict ? costs.weakened + 0.2 : costs.atom, differ);
      if (i < j) offer(equal(a, b), costs.atom, gap === 0 && reverse === 0);
      if (!isOrdered) continue;
      offer(atMost(a, b), gap === 0 && reverse !== 0 ? costs.atom : costs.weakened, gap <= 0);
      offer(less(a, b), costs.atom, gap < 0);
      if (gap === 1 || gap === -2) offer(atMost(a, b, gap), 1.3, true);
    }
  }
}

/** Returns the term without its offset; null for a constant. */
function baseOf(term: Node): Node | null {
  const [base] = linear(term);
  return base === null || constantOf(base) !== undefined ? null : base;
}

/** The scalar terms of a cube. Two are related if they have one sort, or if its literals compare them. */
class TermClasses {
  readonly #cube: Cube;
  readonly #terms = new Map<number, Node>();
  /** A union-find structure over sorts and the hashes of terms. */
  readonly #parents = new Map<unknown, unknown>();
  readonly #ordered: unknown[] = [];

  constructor(cube: Cube) {
    this.#cube = cube;
    for (const { formula } of cube.literals) this.#visit(formula, cube.ranges);
    for (const x of cube.variables.keys()) this.#note(use(x), cube.ranges);
  }

  get terms(): readonly Node[] {
    return [...this.#terms.values()];
  }

  areRelated(a: Node, b: Node): boolean {
    return this.#find(a.hash) === this.#find(b.hash);
  }

  isOrdered(term: Node): boolean {
    return this.#ordered.some((member) => this.#find(member) === this.#find(term.hash));
  }

  #visit(n: Node, ranges: Ranges): void {
    if (n.op === "call") return this.#visit(expanded(n), ranges);
    const [a, b] = n.parts;
    const key = n.op === "apply" ? baseOf(b) : null;
    if (key !== null) this.#union(key.hash, this.#cube.survey.placeOf(a, ranges)?.keys.sort);
    if (isComparison(n)) {
      const bases = n.parts.flatMap((part) => baseOf(part) ?? []);
      for (const base of bases) this.#note(base, ranges);
      this.#union(bases[0]?.hash, bases[1]?.hash);
      if (n.op.startsWith("<")) this.#ordered.push(...bases.map(({ hash }) => hash));
    }
    for (const part of n.parts) this.#visit(part, within(n, ranges));
  }

  #note(term: Node, ranges: Ranges): void {
    const cube = this.#cube;
    const sort = cube.survey.placeOf(term, ranges)?.sort;
    this.#union(term.hash, sort);
    if (sort?.isOrdered === true) this.#ordered.push(sort);
    const set = term.head.op === "variable" ? ranges(term.head.variable) : undefined;
    // the elements of a named set are of one kind, but a range of numbers may serve several sorts
    if (set?.op === "named" && !cube.survey.hasSeveralUses(set)) this.#union(term.hash, set.hash);
    if (cube.isGround(term) && term.size <= maxTermSize && isScalar(cube.valueOf(term)))
      this.#terms.set(term.hash, term);
  }

  #find(member: unknown): unknown {
    const parent = this.#parents.get(member);
    return parent === undefined ? member : this.#find(parent);
  }

  #union(a: unknown, b: unknown): void {
    const [x, y] = [this.#find(a), this.#find(b)];
    if (a !== undefined && b !== undefined && x !== y) this.#parents.set(x, y);
  }
}

/** The transitive closure of the comparisons, as a difference bound matrix. The term null stands for zero. */
class DifferenceBounds {
  readonly #indices: ReadonlyMap<number | undefined, number>;
  readonly #gaps: number[][];
  readonly #unequal: (readonly [Node | null, Node | null])[] = [];
  /** The comparisons with a constant that is not a number. */
  readonly #tests: Node[] = [];

  constructor(terms: readonly Node[], formulas: readonly Node[]) {
    const all = [null, ...terms];
    this.#indices = new Map(all.map((term, i) => [term?.hash, i]));
    const gaps = all.map((_, i) => all.map((_, j) => (i === j ? 0 : Infinity)));
    this.#gaps = gaps;
    for (const f of formulas.filter(isComparison)) {
      const [[a, p], [b, q]] = f.parts.map(linear);
      const [i, j] = [this.#indices.get(a?.hash), this.#indices.get(b?.hash)];
      if (a !== null && p === 0 && b !== null && constantOf(b) !== undefined && !f.op.startsWith("<"))
        this.#tests.push(f);
      if (i === undefined || j === undefined) continue;
      if (f.op === "#" && p === q) this.#unequal.push([a, b]);
      if (f.op !== "#") gaps[i][j] = Math.min(gaps[i][j], q - p - Number(f.op === "<"));
      if (f.op === "=") gaps[j][i] = Math.min(gaps[j][i], p - q);
    }
    spend(all.length ** 3 * ticks.scannedWords);
    // no path leads through zero: it would relate terms only by their numbers
    for (let k = 1; k < all.length; k++)
      for (const row of gaps) for (let j = 0; j < all.length; j++) row[j] = Math.min(row[j], row[k] + gaps[k][j]);
  }

  /** Returns the least d for which `a <= b + d` is implied. */
  gap(a: Node | null, b: Node | null): number {
    const [i, j] = [this.#indices.get(a?.hash), this.#indices.get(b?.hash)];
    return i === undefined || j === undefined ? Infinity : this.#gaps[i][j];
  }

  areUnequal(a: Node, b: Node): boolean {
    const match = (p: Node | null, q: Node | null): boolean => this.#areEqual(a, p) && this.#areEqual(b, q);
    return this.#unequal.some(([p, q]) => match(p, q) || match(q, p));
  }

  /** Returns the comparisons of a constant with a term that equals this one. */
  constantTests(term: Node): readonly Node[] {
    return this.#tests.filter(({ parts: [tested] }) => this.#areEqual(term, tested));
  }

  #areEqual(a: Node | null, b: Node | null): boolean {
    return this.gap(a, b) === 0 && this.gap(b, a) === 0;
  }
}
