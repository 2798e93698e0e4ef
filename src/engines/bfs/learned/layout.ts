import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import { equalValues } from "../../../core/value/compare.ts";
import type { FunctionValue, RecordValue, TupleValue, Value } from "../../../core/value/value.ts";
import { tuning } from "../../../runtime/index.ts";
import { Universe } from "./universe.ts";

export type Mapping = FunctionValue | RecordValue | TupleValue;

/** A variable or an element of one. It is a slot, unless it is a function whose domain has never changed, or a set
 *  that is split. */
export class Part {
  /** For a function that is split into its elements: one of its values. */
  like: Mapping | null = null;
  /** For a variable that is split into the elements of its sets. */
  universe: Universe | null = null;
  /** False once that has been tried. */
  maySplitSet = true;
  /** Whether it says if its key is in a set. */
  isBit = false;
  children: readonly Part[] = [];
  /** Its number in preorder, and its slots from `first` to before `end`. */
  index = 0;
  first = 0;
  end = 0;
  /** Its argument in the parent; the state is a tuple of the variables. */
  readonly key: Value;

  constructor(key: Value, value: Value, depth: number) {
    this.key = key;
    if (depth === 0 || !isFunction(value)) return;
    const keys = domainList(value);
    if (keys.length === 0 || keys.length > tuning.learning.maxElements) return;
    this.like = value;
    this.children = rangeList(value).map((element, i) => new Part(keys[i], element, depth - 1));
  }

  get isSlot(): boolean {
    return this.children.length === 0;
  }

  /** Gives a slot to each element of `sets` too, or joins the part if there is no such universe. */
  splitSet(sets: readonly Value[]): void {
    this.maySplitSet = false;
    this.universe = (this.universe ?? new Universe([])).extend(sets);
    this.children = (this.universe?.elements ?? []).map((element) => new Part(element, false, 0));
    for (const child of this.children) child.isBit = true;
  }

  /** Returns the values of the children in `value`; null if it has another domain, or is outside the universe. */
  elementsOf(value: Value): readonly Value[] | null {
    const { like, universe } = this;
    if (universe !== null) return universe.bitsOf(value);
    if (like === null || typeof value !== "object") return null;
    switch (like.kind) {
      case "tuple":
        return value.kind === "tuple" && value.elements.length === like.elements.length ? value.elements : null;
      case "record":
        return value.kind === "record" && areEqual(value.fields, like.fields) ? value.values : null;
      case "function":
        return value.kind === "function" && areEqual(value.keys, like.keys) ? value.values : null;
    }
  }

  /** Joins each function within this part into one slot if its domain is different in `value`. A universe grows. */
  widen(value: Value): void {
    const elements = this.elementsOf(value);
    if (elements !== null) for (const [i, child] of this.children.entries()) child.widen(elements[i]);
    else if (this.universe !== null) this.splitSet([value]);
    else this.join();
  }

  join(): void {
    this.like = this.universe = null;
    this.children = [];
  }
}

export const areEqual = (a: readonly Value[], b: readonly Value[]): boolean =>
  a === b || (a.length === b.length && a.every((key, i) => equalValues(key, b[i])));

/** Divides the variables into slots, so that a state is a vector. Widening `variables` requires a new layout. */
export class Layout {
  readonly variables: readonly Part[];
  readonly parts: Part[] = [];
  readonly slots: Part[] = [];
  /** For each part, the index of its parent; `parts.length` for a variable. */
  readonly parents: Int32Array;

  constructor(variables: readonly Part[]) {
    const parents: number[] = [];
    const place = (part: Part, parent: number): void => {
      part.index = this.parts.push(part) - 1;
      parents.push(parent);
      part.first = this.slots.length;
      if (part.isSlot) this.slots.push(part);
      for (const child of part.children) place(child, part.index);
      part.end = this.slots.length;
    };
    for (const variable of variables) place(variable, -1);
    this.variables = variables;
    this.parents = Int32Array.from(parents, (parent) => (parent < 0 ? parents.length : parent));
  }
}

/** Splits the variables of a state, each as deeply as its limit of slots allows. */
export function splitVariables(state: readonly Value[]): readonly Part[] {
  const size = (part: Part): number =>
    part.children.reduce((sum, child) => sum + size(child), part.like === null ? 1 : 0);
  return state.map((value, i) => {
    for (let depth: number = tuning.learning.maxDepth; ; depth--) {
      const part = new Part(i + 1, value, depth);
      if (size(part) <= tuning.learning.maxElements) return part;
    }
  });
}
