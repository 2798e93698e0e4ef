import type { Assignment } from "../../solver/term/assignment.ts";
import {
  applyFunction,
  domainList,
  equalValues,
  isElement,
  isFunction,
  isInteger,
  rangeList,
  type Value,
} from "../../core/value/index.ts";
import type { Choice, FunctionSym, IntegerTerm, SetSym, Sym } from "../../../encodings/tla/values/sym.ts";
import type { SymTable } from "../../../encodings/tla/values/sym-table.ts";
import { FALSE, not, type Term, TRUE } from "../../solver/term/term-table.ts";

/**
 * The objectives that make a symbolic state easy to read. They only rank the models of a query, so no verdict depends
 * on them.
 */
export interface StateCosts {
  /** One term for each element of a set or sequence that the initial value lacks: true where it is present. */
  readonly elements: readonly Term[];
  /** One term for each other location: true where it differs from the initial value. */
  readonly changes: readonly Term[];
  readonly magnitudes: readonly Magnitude[];
}

/** The absolute value of an integer of the state; 0 where the integer is absent or has its initial value. */
export interface Magnitude {
  readonly exceeds: (bound: bigint) => Term;
  readonly valueIn: (model: Assignment) => bigint;
}

/** Returns the costs of the values. `initial` has the preferred value for each of them, where there is one. */
export function stateCosts(m: SymTable, values: readonly (Sym | null)[], initial: readonly Value[]): StateCosts {
  const walk = new CostWalk(m);
  for (const [i, value] of values.entries()) if (value !== null) walk.visit(value, TRUE, initial.at(i));
  return walk;
}

const abs = (n: bigint): bigint => (n < 0n ? -n : n);

const isSet = (value: Value | undefined): value is Extract<Value, { kind: "set" }> =>
  typeof value === "object" && value.kind === "set";

const valueAtKey = (f: Value | undefined, key: Value): Value | undefined =>
  typeof f === "object" && isFunction(f) ? applyFunction(f, key) : undefined;

/** Traverses symbolic values and collects their costs. `initial` is always the preferred value of the current part. */
class CostWalk implements StateCosts {
  readonly elements: Term[] = [];
  readonly changes: Term[] = [];
  readonly magnitudes: Magnitude[] = [];
  readonly #m: SymTable;

  constructor(m: SymTable) {
    this.#m = m;
  }

  /** Adds the costs of a value that is part of the state where `guard` holds. */
  visit(s: Sym, guard: Term, initial: Value | undefined): void {
    const { terms } = this.#m;
    if (guard === FALSE) return;
    switch (s.kind) {
      case "ground":
        return this.#ground(s.value, guard, initial);
      case "bool":
        if (initial !== undefined) this.changes.push(terms.and(guard, initial === true ? not(s.term) : s.term));
        return;
      case "choice":
        return this.#choice(s, guard, initial);
      case "integer":
        return this.#integer(s.integer, guard, initial);
      case "set":
        return this.#set(s, guard, initial);
      case "function":
        return this.#function(s, guard, initial);
      case "union":
        for (const alternative of s.alternatives)
          this.visit(alternative.value, terms.and(guard, alternative.guard), initial);
        return;
      case "pointwise":
        if (s.form.kind === "known") this.visit(s.form.f, guard, initial);
        return;
      case "lazy":
        if (s.set.kind === "interval") for (const end of [s.set.low, s.set.high]) this.visit(end, guard, undefined);
    }
  }

  #ground(value: Value, guard: Term, initial: Value | undefined): void {
    if (guard === TRUE) return;
    if (initial !== undefined && equalValues(value, initial)) return;
    if (initial !== undefined) this.changes.push(guard);
    if (isInteger(value)) {
      const size = abs(BigInt(value));
      const valueIn = (model: Assignment): bigint => (model.truth(guard) ? size : 0n);
      if (size > 0n) this.magnitudes.push({ exceeds: (bound) => (size > bound ? guard : FALSE), valueIn });
    } else if (isSet(value)) {
      for (const element of value.elements) this.#element(this.#m.ground(element), guard, initial);
    } else if (typeof value === "object" && isFunction(value)) {
      const range = rangeList(value);
      for (const [i, key] of domainList(value).entries()) {
        if (initial !== undefined && valueAtKey(initial, key) === undefined) this.elements.push(guard);
        this.#ground(range[i], guard, undefined);
      }
    }
  }

  /** A choice is one of several concrete values, each with its guard. */
  #choice({ alternatives }: Choice, guard: Term, initial: Value | undefined): void {
    const { terms } = this.#m;
    const whereValue = (test: (value: Value) => boolean): Term =>
      terms.and(
        guard,
        terms.any(alternatives.filter(({ value }) => test(value.value)).map((alternative) => alternative.guard)),
      );
    const sizeOf = (value: Value | undefined): bigint =>
      value !== undefined && value !== initial && isInteger(value) ? abs(BigInt(value)) : 0n;
    if (initial !== undefined) this.changes.push(whereValue((value) => !equalValues(value, initial)));
    this.magnitudes.push({
      exceeds: (bound) => whereValue((value) => sizeOf(value) > bound),
      valueIn: (model) =>
        model.truth(guard)
          ? sizeOf(alternatives.find((alternative) => model.truth(alternative.guard))?.value.value)
          : 0n,
    });
  }

  #integer(n: IntegerTerm, guard: Term, initial: Value | undefined): void {
    const { terms, integers } = this.#m;
    const isComparable = initial !== undefined && isInteger(initial);
    const differs = isComparable ? terms.and(guard, not(integers.equal(n, integers.constant(BigInt(initial))))) : guard;
    if (initial !== undefined) this.changes.push(differs);
    const isOutside = (bound: bigint): Term =>
      terms.or(integers.less(integers.constant(bound), n), integers.less(n, integers.constant(-bound)));
    this.magnitudes.push({
      exceeds: (bound) => terms.and(differs, isOutside(bound)),
      valueIn: (model) => (model.truth(differs) ? abs(integers.decode(n, model)) : 0n),
    });
  }

  #set({ cells }: SetSym, guard: Term, initial: Value | undefined): void {
    const { terms } = this.#m;
    for (const cell of cells) {
      if (isIn(cell.value, initial)) this.changes.push(terms.and(guard, not(cell.guard)));
      else this.#element(cell.value, terms.and(guard, cell.guard), initial);
    }
  }

  #element(element: Sym, guard: Term, initial: Value | undefined): void {
    if (isIn(element, initial)) return;
    this.elements.push(guard);
    this.visit(element, guard, undefined);
  }

  #function({ cells, sequence }: FunctionSym, guard: Term, initial: Value | undefined): void {
    const { terms } = this.#m;
    for (const { key, value, guard: cellGuard } of cells) {
      const initialValue = key.kind === "ground" ? valueAtKey(initial, key.value) : undefined;
      const present = terms.and(guard, cellGuard);
      // a record with more fields is not a larger value
      const isField = key.kind === "ground" && typeof key.value === "string";
      if (initialValue !== undefined) this.changes.push(terms.and(guard, not(cellGuard)));
      else if (sequence || (cellGuard !== TRUE && !isField)) this.elements.push(present);
      if (key.kind !== "ground") this.visit(key, present, undefined);
      this.visit(value, present, initialValue);
    }
  }
}

function isIn(element: Sym, set: Value | undefined): boolean {
  return element.kind === "ground" && isSet(set) && isElement(element.value, set);
}
