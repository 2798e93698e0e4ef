// The state abstraction of guided search: hashes under which similar states count as the same, so that only a
// substantially different state is novel.
import type { Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { domainList, hashValue, isFunction, rangeList, type Value } from "../../core/value/index.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import { abandonAfter, spend, ticks, ticksPerSecond, tuning } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { mix } from "./mix.ts";

/** More keys are rather data than nodes, and a projection costs a step for each node. */
const maxNodes = 64;

/** Hashes values without the names of nodes (processes), so that symmetric states get the same hash. The nodes are
 *  guessed, by the first rule that finds any:
 *  - the model values and strings that index the functions of the initial state;
 *  - the most common domain of numbers among those functions;
 *  - the elements of the constant sets of model values.
 *  A wrong guess changes only which states are preferred. */
export class Abstraction {
  /** The most common domain of the variables that are indexed by nodes; empty if there is none. */
  readonly nodes: readonly Value[];
  readonly #namedNodes: ReadonlySet<Value>;
  readonly #numberedNodes: readonly Value[];
  /** The hashes of strings and model values. A lookup is cheaper than hashing a string again. */
  readonly #hashes = new Map<Value, number>();

  constructor(problem: Problem, initial: State) {
    const domains = initial.map(keysOf).filter((keys) => keys.length > 1);
    const models = domains.flat().filter(isModelValue);
    const strings = stringDomains(problem);
    this.#namedNodes = new Set([...models, ...domains.flat().filter((key) => strings.has(key))]);
    const numeric = this.#namedNodes.size > 0 ? [] : domains.filter((keys) => typeof keys[0] === "number");
    this.#numberedNodes = mostCommon(numeric);
    const named = domains.filter((keys) => keys.every((key) => this.#namedNodes.has(key)));
    const nodes = named.length > 0 ? mostCommon(named) : this.#numberedNodes;
    this.nodes = nodes.length <= maxNodes ? nodes : none;
    if (this.#namedNodes.size > 0 || this.#numberedNodes.length > 0) return;
    // model values that belong to the same constant sets get the same hash
    for (const { id, body } of problem.program.definitions)
      for (const element of body.kind === "literal" ? partsOf(body.value) : none)
        if (isModelValue(element)) this.#hashes.set(element, mix(id, this.#hashes.get(element) ?? 0));
  }

  /** Whether the value is a true record, as opposed to a function on nodes that are strings. */
  isRecord(value: Value): value is Extract<Value, { kind: "record" }> {
    return typeof value === "object" && value.kind === "record" && !this.#namedNodes.has(value.fields[0]);
  }

  /** Whether the domain of an initial value is `nodes`. */
  isLocal(value: Value): boolean {
    return this.nodes.length > 0 && sameKeys(keysOf(value), this.nodes);
  }

  /** Counts the outer levels of an initial value that are indexed by numbered nodes. Elsewhere a node's number cannot be
   *  told from a counter, and is kept. */
  numberedLevels(value: Value): number {
    const isIndexed = this.#numberedNodes.length > 0 && sameKeys(keysOf(value), this.#numberedNodes);
    return isIndexed ? 1 + this.numberedLevels(partsOf(value)[0]) : 0;
  }

  /**
   * Returns a hash that is invariant under permutations of the nodes. With `field`, only that field of the outermost
   * records is hashed.
   */
  hash(value: Value, numberedLevels = 0, field: string | null = null, depth = 0): number {
    if (typeof value !== "object" || value.kind === "model") return this.#hashScalar(value);
    const parts = partsOf(value);
    if (field !== null && this.isRecord(value))
      return this.hash(parts[value.fields.indexOf(field)] ?? false, 0, null, depth + 1);
    if (depth > tuning.guided.maxValueDepth || parts.length > tuning.guided.maxValueWidth) return parts.length;
    spend((1 + parts.length) * ticks.element);
    const isOrdered = numberedLevels <= 0 && (value.kind === "tuple" || this.isRecord(value));
    const keys = numberedLevels <= 0 && value.kind === "function" ? value.keys : null;
    // a sum does not depend on the order of the parts; where that order matters, the key restores it
    let sum = 0;
    for (let i = 0; i < parts.length; i++) {
      let key = isOrdered ? i : -1;
      if (keys !== null) key = this.hash(keys[i], 0, null, depth + 1);
      sum = (sum + mix(key, this.hash(parts[i], numberedLevels - 1, field, depth + 1))) | 0;
    }
    return mix(sum, parts.length);
  }

  /** Returns a much coarser hash: of the sizes of the value's parts, in any order. */
  shape(value: Value): number {
    const parts = partsOf(value);
    if (parts.length > tuning.guided.maxValueWidth) return parts.length;
    spend((1 + parts.length) * ticks.element);
    return mix(
      parts.reduce<number>((sum, part) => (sum + mix(0, partsOf(part).length)) | 0, 0),
      parts.length,
    );
  }

  #hashScalar(value: Value): number {
    if (typeof value !== "string" && typeof value !== "object") return hashValue(value) >> 2;
    const known = this.#hashes.get(value);
    if (known !== undefined) return known;
    if (typeof value === "string") spend(value.length);
    const hash = this.#namedNodes.has(value) ? 1 : hashValue(value) >> 2;
    if (this.#hashes.size < tuning.guided.maxGroup) this.#hashes.set(value, hash);
    return hash;
  }
}

const none: readonly Value[] = [];

/** Returns the elements of a set or the values of a function; none for a scalar. */
export function partsOf(value: Value): readonly Value[] {
  if (typeof value !== "object" || value.kind === "model") return none;
  return value.kind === "set" ? value.elements : rangeList(value);
}

const isModelValue = (value: Value): boolean => typeof value === "object" && value.kind === "model";

const keysOf = (value: Value): readonly Value[] =>
  typeof value === "object" && isFunction(value) ? domainList(value) : none;

const sameKeys = (a: readonly Value[], b: readonly Value[]): boolean =>
  a.length === b.length && a.every((key, i) => key === b[i]);

function mostCommon(domains: readonly (readonly Value[])[]): readonly Value[] {
  const uses = (keys: readonly Value[]): number => domains.filter((other) => sameKeys(keys, other)).length;
  return domains.toSorted((a, b) => uses(b) - uses(a)).at(0) ?? none;
}

/** Returns the strings in each constant set S for which Init has `[n \in S |-> e]` or `[S -> T]`. As values, such
 *  functions cannot be told from records, so their domains are read from the syntax. */
function stringDomains({ program, init }: Problem): ReadonlySet<Value> {
  const valueOf = constantValues(program);
  const sets = [...(init === null ? [] : reachable(init, (e) => evaluatedParts(e, program)))].flatMap((e) => {
    if (e.kind === "function") return [e.bindings[0].set];
    return e.kind === "builtin" && e.operator === "->" ? [e.arguments[0]] : [];
  });
  const elements = sets.flatMap((e) =>
    e.kind === "lambda"
      ? []
      : partsOf(abandonAfter(tuning.guided.domainTicks / ticksPerSecond, () => valueOf(e)) ?? false),
  );
  return new Set(elements.filter((element) => typeof element === "string"));
}
