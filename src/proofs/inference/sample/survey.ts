import { remember } from "../../../base/remember.ts";
import { call, literal, variable } from "../../../core/ir/build.ts";
import type { Expr, Problem } from "../../../core/ir/ir.ts";
import { isElement, makeSet, type Value } from "../../../core/value/index.ts";
import { tuning } from "../../../runtime/index.ts";
import { type Sort, Sorts } from "../types/sorts.ts";
import { elementsOf, isScalar, isSet } from "../logic/evaluate.ts";
import {
  boundBy,
  constant,
  constantOf,
  isComparison,
  type Node,
  node,
  type Variable,
  variableOf,
} from "../logic/node.ts";
import { expanded } from "../logic/rewrite.ts";
import { linear } from "../logic/terms.ts";
import { mentionsIntegers } from "./cut-integers.ts";
import { Place } from "./place.ts";

/** Returns the set over which a variable ranges. */
export type Ranges = (x: Variable) => Node | undefined;

/** Returns the ranges inside a binder. */
export const within =
  (n: Node, outer: Ranges): Ranges =>
  (x) =>
    x === boundBy(n) ? n.parts[0] : outer(x);

/** What the sample and the text say about the terms of a spec: their values and sorts, and the constant sets that contain
 *  them. It only guides the choice of lemmas. */
export class Survey {
  /** The place and the node of each state variable. */
  readonly variables: readonly Place[];
  readonly states: readonly Node[];
  /** Whether a lemma may quantify over Nat. Its certificate then needs a first-order proof. */
  allowsInfinite = false;
  readonly #problem: Problem;
  readonly #sets: readonly Node[];
  /** The sorts with which the spec uses the elements of each constant set, by its hash. */
  readonly #uses = new Map<number, Set<Sort>>();
  readonly #ofConstant = remember((value: Value) => new Place([value]));

  /** `formulas` are Next and the invariants, and `sets` the constant sets that the spec names. */
  constructor(
    problem: Problem,
    states: readonly (readonly Value[])[],
    formulas: readonly Node[],
    sets: readonly Node[],
  ) {
    const sorts = new Sorts(problem);
    const valuesOf = (index: number): readonly Value[] => states.map((state) => state[index]);
    this.variables = problem.program.variables.map((v) => new Place(valuesOf(v.id), sorts.of(variable(v), new Map())));
    this.states = problem.program.variables.map(({ id }) => node({ op: "state", index: id }));
    this.#problem = problem;
    this.#sets = sets.filter((set) => elementsOf(constantOf(set)).every(isScalar));
    for (const formula of formulas) this.#noteUses(formula, () => undefined);
  }

  /** Returns the place that a term reads; undefined if it computes its value. An offset is ignored. */
  placeOf(term: Node, ranges: Ranges): Place | undefined {
    const { head } = term;
    const inner = (): Place | undefined => this.placeOf(term.parts[0], ranges);
    switch (head.op) {
      case "state":
        return this.variables[head.index];
      case "constant":
      case "named":
        return this.#ofConstant(head.value);
      case "variable": {
        const set = ranges(head.variable);
        return set && this.elementsOf(set, ranges);
      }
      case "apply": {
        const [f, key] = [inner(), constantOf(term.parts[1])];
        return key === undefined || f?.hasSequences === true ? f?.range : f?.at(key);
      }
      case "length":
        return inner()?.lengths;
      case "size":
        return inner()?.sizes;
      case "offset":
      case "except":
      case "append":
      case "tail":
      case "slice":
        return inner();
      default:
        return undefined;
    }
  }

  /** Returns the place of the elements of a set. */
  elementsOf(set: Node, ranges: Ranges): Place | undefined {
    if (set.op === "domain") return this.placeOf(set.parts[0], ranges)?.keys;
    return set.op === "range" ? this.placeOf(set.parts[1], ranges) : this.placeOf(set, ranges)?.elements;
  }

  /**
   * Returns a constant set for a variable that stands for the values of a place, and now for `value`. It prefers a named
   * one that the spec uses for this sort, and that has few other elements. Null if no set fits.
   */
  homeOf(place: Place | undefined, value: Value): Node | null {
    const values = place?.values.filter((v) => typeof v === typeof value) ?? [];
    const distance = (set: Node): number => {
      const elements = elementsOf(constantOf(set));
      const uses = this.#uses.get(set.hash);
      const isUsedSo = uses && place?.sort && [...uses].some(({ root }) => root === place.sort);
      const missing = this.#isInfinite(set) ? 0 : values.filter((v) => !elements.includes(v)).length;
      const isSpelledOut = set.head.op === "named" && set.head.expr.kind !== "apply";
      const spare = elements.filter((v) => !values.includes(v)).length;
      return missing + 1.1 * spare + (isSpelledOut ? 0.5 : 0) + (isUsedSo === undefined ? 0 : isUsedSo ? -3 : 3);
    };
    const [best] = this.#sets
      .filter((set) => (this.allowsInfinite || !this.#isInfinite(set)) && hasElement(set, value))
      .map((set) => ({ set, distance: distance(set) }))
      .sort((a, b) => a.distance - b.distance);
    const isClose =
      best !== undefined && (typeof value !== "number" || best.distance <= Math.max(3, values.length / 2));
    if (isClose) return best.set;
    const numbers = [...values, value].filter((v) => typeof v === "number");
    const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
    if (this.allowsInfinite || values.length < 2 || max - min > tuning.inference.maxRange) return null;
    return numbers.length === 0 ? constant(makeSet([...values, value])) : interval(min, max);
  }

  /** Returns the finite constant sets of scalars that have a name. */
  namedSets(): readonly Expr[] {
    const finite = this.#sets.filter((set) => !this.#isInfinite(set));
    return finite.flatMap(({ head }) => (head.op === "named" && head.expr.kind === "apply" ? [head.expr] : []));
  }

  /** Whether the spec uses the elements of a set of integers with several sorts, such as terms and indices. */
  hasSeveralUses(set: Node): boolean {
    const sorts = new Set([...(this.#uses.get(set.hash) ?? [])].map(({ root }) => root));
    return typeof elementsOf(constantOf(set))[0] === "number" && sorts.size !== 1;
  }

  #isInfinite({ head }: Node): boolean {
    return head.op === "named" && mentionsIntegers(this.#problem.program, head.expr);
  }

  #noteUses(n: Node, ranges: Ranges): void {
    const note = (term: Node, sort: Sort | undefined): void => {
      const x = variableOf(linear(term)[0] ?? term);
      const set = x && ranges(x);
      if (set?.op === "named" && sort !== undefined)
        this.#uses.set(set.hash, new Set(this.#uses.get(set.hash)).add(sort));
    };
    const [a, b] = n.parts;
    if (n.op === "call") return this.#noteUses(expanded(n), ranges);
    if (isComparison(n)) for (const [p, q] of [n.parts, [b, a]]) note(p, this.placeOf(q, ranges)?.sort);
    if (n.op === "apply" || n.op === "except") note(b, this.placeOf(a, ranges)?.keys.sort);
    for (const part of n.parts) this.#noteUses(part, within(n, ranges));
  }
}

function interval(min: number, max: number): Node {
  const value = makeSet(Array.from({ length: max - min + 1 }, (_, i) => min + i));
  return node({ op: "named", value, expr: call("..", literal(min), literal(max)), key: `${min}..${max}` });
}

function hasElement(set: Node, value: Value): boolean {
  const known = constantOf(set);
  return isSet(known) && isElement(value, known);
}
