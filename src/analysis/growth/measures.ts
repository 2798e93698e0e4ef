// A state space is infinite only if some part of the state grows. This file finds the numbers, lengths and sizes in
// states. All entries of a function share their measures, as do all members of a set.
import { domainList, isFunction, isInteger, rangeList, type Value } from "../../core/value/index.ts";
import { type Path, prefixesOf } from "../../engines/simulation/path.ts";
import { spend, tuning } from "../../runtime/index.ts";

/** The step from a value to its parts: `v.name`, `v[2]`, `v[i]`, `i \in DOMAIN v` or `e \in v`. */
export type Selector = `.${string}` | number | "entry" | "key" | "member";

/** "negative" is the negation of a number. "size" is that of a set, and "domain" that of a function. */
export type MeasureKind = "number" | "negative" | "length" | "size" | "domain";

/** The values that a list of selectors reaches from a variable. */
export interface Location {
  readonly variable: number;
  readonly parent: { readonly location: Location; readonly selector: Selector } | null;
  readonly children: Map<Selector, Location>;
  readonly measures: Partial<Record<MeasureKind, Measure>>;
  /** The kinds of the values that were seen here. Each model value is in `modelValues` instead. */
  readonly kinds: Set<string>;
  readonly modelValues: Set<Value>;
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
  /** The same, when it had just risen often enough to count. Its states are still small enough to explain. */
  example: Path;
  /** The first few values to which steps have raised `max`. */
  readonly firstMaxima: number[];
  /** Its largest value on the shortest paths that were found to each action; set by `findNeeds`. */
  needed: number;
  /** The number of steps that have raised `max`. */
  raises: number;
  /** The number of walks that have tried to raise it since. */
  failures: number;
}

type Emit = (location: Location, kind: MeasureKind, amount: number) => void;

const maxNesting = 6;
/** A longer tuple is a sequence. */
const maxPositions = 6;
const ticksPerValue = 3;
const keptMaxima = 3;

/** The maxima of all measures in the states so far. */
export class Measures {
  readonly all: Measure[] = [];
  readonly #roots: readonly Location[];
  readonly #fields: ReadonlySet<Value>;
  /** By action, the shortest path that ends with it. */
  readonly #shortest = new Map<number, Path>();

  /** A record without any of the `fields` is a function on strings, whose domain may depend on the constants. */
  constructor(variables: readonly number[], fields: ReadonlySet<Value>) {
    this.#fields = fields;
    this.#roots = variables.map((variable) => newLocation(variable, null));
  }

  /** Measures the last state of a path. Precondition: its prefix was added. */
  add(path: Path): void {
    this.#visitChanges(path, (location, kind, amount) => this.#record(location, kind, amount, path));
    const isShortest = path.depth > 0 && path.depth < (this.#shortest.get(path.action)?.depth ?? Infinity);
    if (isShortest) this.#shortest.set(path.action, path);
  }

  /** Sets `needed` of each measure. Bounds that are at least as large leave a path to every action that was taken. */
  findNeeds(): void {
    const paths = new Set(this.#shortest.values().flatMap(prefixesOf));
    for (const path of paths)
      this.#visitChanges(path, ({ measures }, kind, amount) => {
        const measure = measures[kind];
        if (measure !== undefined && amount < Infinity) measure.needed = Math.max(measure.needed, amount);
      });
  }

  /** Whether the last step of a path takes one of these measures more than `room` above its start. */
  exceeds(path: Path, held: readonly Measure[], room: number): boolean {
    let isAbove = false;
    this.#visitChanges(path, ({ measures }, kind, amount) => {
      const measure = measures[kind];
      isAbove ||= measure !== undefined && amount > measure.start + room && held.includes(measure);
    });
    return isAbove;
  }

  #visitChanges(path: Path, emit: Emit): void {
    for (const root of this.#roots) {
      const value = path.state[root.variable];
      if (value !== path.prefix?.state[root.variable]) this.#visit(root, value, emit, 0);
    }
  }

  #visit(location: Location, value: Value, emit: Emit, nesting: number): void {
    spend(ticksPerValue);
    location.visits++;
    if (typeof value === "object" && value.kind === "model") location.modelValues.add(value);
    else location.kinds.add(typeof value === "object" ? value.kind : isInteger(value) ? "number" : typeof value);
    if (isInteger(value)) {
      emit(location, "number", Number(value));
      emit(location, "negative", 0 - Number(value));
    }
    if (typeof value === "string") emit(location, "length", value.length);
    if (typeof value !== "object" || nesting === maxNesting) return;
    const descend = (selector: Selector, parts: readonly Value[]): Location => {
      const child = location.children.get(selector) ?? newLocation(location.variable, { location, selector });
      location.children.set(selector, child);
      for (const part of parts) this.#visit(child, part, emit, nesting + 1);
      return child;
    };
    if (value.kind === "set") {
      emit(location, "size", value.elements.length);
      descend("member", value.elements);
    } else if (value.kind === "tuple") {
      emit(location, "length", value.elements.length);
      const entries = descend("entry", value.elements);
      if (!isUniform(entries) && value.elements.length <= maxPositions)
        for (const [i, element] of value.elements.entries()) descend(i + 1, [element]);
    } else if (value.kind === "record" && value.fields.some((name) => this.#fields.has(name))) {
      for (const [i, name] of value.fields.entries()) descend(`.${name}`, [value.values[i]]);
    } else if (isFunction(value)) {
      emit(location, "domain", value.values.length);
      descend("key", domainList(value));
      descend("entry", rangeList(value));
    }
  }

  #record(location: Location, kind: MeasureKind, amount: number, path: Path): void {
    const measure = location.measures[kind];
    if (measure === undefined) {
      const values = { start: amount, max: amount, firstMaxima: [], needed: 0 };
      const first = { location, kind, ...values, path, example: path, raises: 0, failures: 0 };
      location.measures[kind] = first;
      this.all.push(first);
      return;
    }
    if (path.depth === 0) measure.start = Math.max(measure.start, amount);
    if (amount <= measure.max || amount === Infinity) return;
    if (path.depth > 0 && path !== measure.path) measure.raises++;
    if (measure.raises > 0 && measure.raises <= keptMaxima) measure.firstMaxima[measure.raises - 1] = amount;
    measure.max = amount;
    measure.path = path;
    if (measure.raises === tuning.diagnosis.minRaises) measure.example = path;
    measure.failures = 0;
  }
}

function newLocation(variable: number, parent: Location["parent"]): Location {
  return { variable, parent, children: new Map(), measures: {}, kinds: new Set(), modelValues: new Set(), visits: 0 };
}

/** Whether the same operators apply to all values here, apart from one placeholder such as `Nil`. */
export function isUniform({ kinds, modelValues }: Location): boolean {
  if (kinds.size > 0 && modelValues.size > 1) return false;
  return kinds.size <= 1 || [...kinds].every((kind) => ["tuple", "record", "function"].includes(kind));
}

/** Returns the steps from the variable to a location. */
export function stepsTo({ parent }: Location): readonly NonNullable<Location["parent"]>[] {
  return parent === null ? [] : [...stepsTo(parent.location), parent];
}
