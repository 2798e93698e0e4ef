import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import { equalValues } from "../../../core/value/compare.ts";
import type { FunctionValue, RecordValue, TupleValue, Value } from "../../../core/value/value.ts";
import { tuning } from "../../../runtime/index.ts";

export type Mapping = FunctionValue | RecordValue | TupleValue;

/** A variable or an element of one. It is a slot, unless it is a function whose domain has never changed. */
export class Part {
  /** For a function that is split into its elements: one of its values. */
  like: Mapping | null = null;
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

  /** Returns the elements of a value with the domain of this split function; null for any other. */
  elementsOf(value: Value): readonly Value[] | null {
    const { like } = this;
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

  /** Joins each function within this part into one slot if its domain is different in `value`. */
  widen(value: Value): void {
    const elements = this.elementsOf(value);
    if (elements === null) this.join();
    else for (const [i, child] of this.children.entries()) child.widen(elements[i]);
  }

  join(): void {
    this.like = null;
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
      if (part.like === null) this.slots.push(part);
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
