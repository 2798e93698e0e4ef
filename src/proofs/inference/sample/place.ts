import { domainList, equalValues, hashValue, isFunction, rangeList, type Value } from "../../../core/value/index.ts";
import { exactText } from "../../../core/value/print.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import type { Sort } from "../types/sorts.ts";
import { elementsOf, fieldsOf, isScalar, itemsOf, lookUp } from "../logic/evaluate.ts";

/** Field names that mark the kind of a message, even if all kinds have the same fields. */
const tagName = /(^m?_?|msg|message|_)(type|kind|tag)$/i;

/** A part of the state, such as "the ballots of the messages", with the distinct values that the sample has there. */
export class Place {
  readonly values: readonly Value[];
  readonly #sort: Sort | undefined;
  readonly #parts = new Map<string, Place>();
  #tag: string | null | undefined;
  #isFixed: boolean | undefined;

  constructor(values: readonly Value[], sort?: Sort) {
    spend(values.length * ticks.element);
    this.values = [...new Map(values.map((value) => [hashValue(value), value])).values()];
    this.#sort = sort;
  }

  get sort(): Sort | undefined {
    return this.#sort?.root;
  }

  get elements(): Place {
    return this.#part("element", "element", elementsOf);
  }

  get keys(): Place {
    return this.#part("key", "key", (value) => (isFunction(value) ? domainList(value) : []));
  }

  /** The values of its functions, at any key. */
  get range(): Place {
    return this.#part("value", "value", (value) => (isFunction(value) ? rangeList(value) : []));
  }

  get lengths(): Place {
    return this.#part("length", "key", (value) => (isFunction(value) ? [rangeList(value).length] : []));
  }

  get sizes(): Place {
    return this.#part("size", "size", (value) => [elementsOf(value).length]);
  }

  /** The values of its functions at one key. */
  at(key: Value): Place {
    const sort = typeof key === "object" ? "value" : `.${key}`;
    return this.#part(`at ${exactText(key)}`, sort, (value) => [lookUp(value, key)].filter((v) => v !== undefined));
  }

  /** Its records that have this value in a field. */
  where(field: Value, wanted: Value): Place {
    const hasIt = (value: Value): boolean => equalValues(lookUp(value, field) ?? !wanted, wanted);
    return this.#part(`${exactText(field)} is ${exactText(wanted)}`, null, (value) => (hasIt(value) ? [value] : []));
  }

  /** Whether all its functions have the same domain. */
  get isFixed(): boolean {
    this.#isFixed ??= this.values.every((v) => !isFunction(v) || rangeList(v).length === this.keys.values.length);
    return this.#isFixed;
  }

  /** The field that tells its kinds of records apart; null if it has only one kind. */
  get tag(): string | null {
    if (this.#tag === undefined) {
      const records = this.values.filter((value) => fieldsOf(value) !== null);
      const labels = (fieldsOf(records[0]) ?? []).filter((field) => {
        const { values } = this.at(field);
        const areLabels = values.length > 1 && values.every((value) => isScalar(value) && typeof value !== "number");
        return areLabels && records.every((record) => lookUp(record, field) !== undefined);
      });
      const decidesFields = (field: string): boolean =>
        !this.isFixed && this.at(field).values.every((value) => this.where(field, value).isFixed);
      this.#tag = labels.find((field) => tagName.test(field)) ?? labels.find(decidesFields) ?? null;
    }
    return this.#tag;
  }

  /** Whether it holds sequences whose length varies. */
  get hasSequences(): boolean {
    return !this.isFixed && this.values.every((value) => !isFunction(value) || itemsOf(value) !== null);
  }

  #part(name: string, sort: string | null, valuesIn: (value: Value) => readonly Value[]): Place {
    const part =
      this.#parts.get(name) ??
      new Place(this.values.flatMap(valuesIn), sort === null ? this.#sort : this.#sort?.part(sort));
    this.#parts.set(name, part);
    return part;
  }
}
