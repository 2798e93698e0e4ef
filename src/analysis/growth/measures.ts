// A state space is infinite only if some part of the state grows. This file finds the numbers, lengths and sizes in
// states. All entries of a function share their measures, as do all members of a set.
import { domainList, isFunction, isInteger, rangeList, type Value } from "../../core/value/index.ts";
import type { Path } from "../../engines/simulation/path.ts";
import { spend } from "../../runtime/index.ts";

/** The step from a value to its parts: `v.name`, `v[i]`, `i \in DOMAIN v` or `e \in v`. */
export type Selector = `.${string}` | "entry" | "key" | "member";

/** "negative" is the negation of a number. "size" is that of a set, and "domain" that of a function. */
export type MeasureKind = "number" | "negative" | "length" | "size" | "domain";

/** The values that a list of selectors reaches from a variable. */
export interface Location {
  readonly variable: number;
  readonly parent: { readonly location: Location; readonly selector: Selector } | null;
  readonly children: Map<Selector, Location>;
  readonly measures: Partial<Record<MeasureKind, Measure>>;
  /** The kinds of the values that were seen here, and their number. */
  readonly kinds: Set<string>;
  visits: number;
}

export interface Measure {
  readonly location: Location;
  readonly kind: MeasureKind;
  /** The maximum in the initial states, or else the first value. */
  start: number;
  max: number;
  /** The behaviour whose last step has set `max`. */
  path: Path;
  /** The number of steps that have raised `max`. */
  raises: number;
  /** The number of walks that have tried to raise it since. */
  failures: number;
}

const maxNesting = 6;
/** A record with more fields is a function on strings. */
const maxFields = 24;
const ticksPerValue = 3;

/** The maxima of all measures in the states so far. */
export class Measures {
  readonly all: Measure[] = [];
  readonly #roots: readonly Location[];

  constructor(variables: readonly number[]) {
    this.#roots = variables.map((variable) => newLocation(variable, null));
  }

  /** Measures the last state of a path. Precondition: its prefix was added. */
  add(path: Path): void {
    for (const root of this.#roots) {
      const value = path.state[root.variable];
      if (value !== path.prefix?.state[root.variable]) this.#visit(root, value, path, 0);
    }
  }

  #visit(location: Location, value: Value, path: Path, nesting: number): void {
    spend(ticksPerValue);
    location.visits++;
    location.kinds.add(typeof value === "object" ? value.kind : isInteger(value) ? "number" : typeof value);
    if (isInteger(value)) {
      this.#record(location, "number", Number(value), path);
      this.#record(location, "negative", 0 - Number(value), path);
    }
    if (typeof value === "string") this.#record(location, "length", value.length, path);
    if (typeof value !== "object" || nesting === maxNesting) return;
    const descend = (selector: Selector, parts: readonly Value[]): void => {
      const child = location.children.get(selector) ?? newLocation(location.variable, { location, selector });
      location.children.set(selector, child);
      for (const part of parts) this.#visit(child, part, path, nesting + 1);
    };
    if (value.kind === "set") {
      this.#record(location, "size", value.elements.length, path);
      descend("member", value.elements);
    } else if (value.kind === "tuple") {
      this.#record(location, "length", value.elements.length, path);
      descend("entry", value.elements);
    } else if (value.kind === "record" && value.fields.length <= maxFields) {
      for (const [i, name] of value.fields.entries()) descend(`.${name}`, [value.values[i]]);
    } else if (isFunction(value)) {
      this.#record(location, "domain", value.values.length, path);
      descend("key", domainList(value));
      descend("entry", rangeList(value));
    }
  }

  #record(location: Location, kind: MeasureKind, amount: number, path: Path): void {
    const measure = location.measures[kind];
    if (measure === undefined) {
      const first = { location, kind, start: amount, max: amount, path, raises: 0, failures: 0 };
      location.measures[kind] = first;
      this.all.push(first);
      return;
    }
    if (path.depth === 0) measure.start = Math.max(measure.start, amount);
    if (amount <= measure.max || amount === Infinity) return;
    if (path.depth > 0 && path !== measure.path) measure.raises++;
    measure.max = amount;
    measure.path = path;
    measure.failures = 0;
  }
}

function newLocation(variable: number, parent: Location["parent"]): Location {
  return { variable, parent, children: new Map(), measures: {}, kinds: new Set(), visits: 0 };
}

/** Returns the steps from the variable to a location. */
export function stepsTo({ parent }: Location): readonly NonNullable<Location["parent"]>[] {
  return parent === null ? [] : [...stepsTo(parent.location), parent];
}
