// Suggests values for the constants of a spec, for a generated configuration. Each constant has a type variable
// (`Unknown`), whose shape was inferred from its uses. Constants with the same type get matching values: if `Leader \in
// Node`, then `Node = {n1, n2, n3}` and `Leader` may be `n1`. An atom is a string or a model value.
import { makeInteger, makeSet, modelValue } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import { isBoolean } from "../types/state-type.ts";
import type { Unknown } from "./shape.ts";

/** Candidate values, the most likely first. */
export type Samples = readonly Value[];

/** A sample set has three elements, which is enough for a majority. */
const elementNumbers = [1, 2, 3];
const integers = [3, 2, 1, 0, 4, 5, 10];

/** Names of constants that mean "no value", such as None or NULL. */
const noValueName = /^(?:\w*(?:[Nn]one|NONE|[Nn]ull|NULL|[Nn]il|NIL)|(?:Null|Nil|No[A-Z]|NO_)\w*|Bottom|Undefined)$/;

/** Returns a function that suggests values for a constant by name. New model values avoid the names in `taken`. */
export function createSamples(
  types: ReadonlyMap<string, Unknown>,
  taken: ReadonlySet<string>,
): (name: string) => Samples {
  const sampler = new Sampler(types, taken);
  return (name) => sampler.samplesOf(name);
}

/** Returns the atoms that the spec uses with this type, which are none if it is unknown; null for any other type. */
function atomsOf({ shape }: Unknown): Samples | null {
  if (shape === null) return [];
  return shape.kind === "finite" && !isBoolean(shape.values) ? shape.values.elements : null;
}

class Sampler {
  readonly #types: ReadonlyMap<string, Unknown>;
  readonly #taken: ReadonlySet<string>;
  /** The prefix of each constant's model values. No two constants share one. */
  readonly #prefixes = new Map<string, string>();

  constructor(types: ReadonlyMap<string, Unknown>, taken: ReadonlySet<string>) {
    this.#types = types;
    this.#taken = taken;
  }

  samplesOf(name: string): Samples {
    const type = this.#types.get(name);
    if (type === undefined) return [];
    if (noValueName.test(name)) return [modelValue(name), name.toLowerCase()];
    const atoms = atomsOf(type);
    if (atoms !== null) return this.#atomSamples(name, type, atoms);
    const { shape } = type;
    if (shape?.kind === "integers") return integers.map(makeInteger);
    if (shape?.kind === "finite") return [true, false];
    return shape?.kind === "set" ? this.#setSamples(name, shape.element) : [];
  }

  /** Suggests a model value of its own, then other values of the same type, then a string. */
  #atomSamples(name: string, type: Unknown, atoms: Samples): Samples {
    const meansNoValue = (value: Value): boolean => typeof value === "string" && noValueName.test(value);
    const literals = atoms.toSorted((a, b) => Number(meansNoValue(b)) - Number(meansNoValue(a)));
    const noValueConstants = [...this.#types]
      .filter(([other, otherType]) => other !== name && noValueName.test(other) && otherType.is(type))
      .map(([other]) => other);
    const set = this.#setOf(type);
    const firstElement = set === null ? [] : (this.#elementsOf(type, set) ?? []).slice(0, 1);
    const others = [...noValueConstants.map((other) => modelValue(other)), ...firstElement, ...literals];
    return [modelValue(name), ...others, name.toLowerCase()];
  }

  /** Suggests a set of its own, the spec's literals, the set that its type shares, smaller sets, and then strings. */
  #setSamples(name: string, elementType: Unknown): Samples {
    const literals = atomsOf(elementType);
    const shared = this.#elementsOf(elementType, name);
    // two sets with the same element type are seldom meant to be equal
    const own = literals !== null ? this.#modelValuesOf(name) : (shared ?? this.#fallbackFor(name, elementType));
    if (own === null) return [];
    const sharedSet = shared === null ? [] : [makeSet(shared)];
    const smallerSets = [2, 1].map((size) => makeSet(own.slice(0, size)));
    const strings = makeSet(elementNumbers.map((i) => `${this.#prefixOf(name)}${i}`));
    const literalSet = literals?.length ? [makeSet(literals)] : [];
    return [makeSet(own), ...literalSet, ...sharedSet, ...smallerSets, strings];
  }

  /**
   * Returns sample elements of a type, or null if there are none. Atoms that no set contains are named after `owner`.
   */
  #elementsOf(type: Unknown, owner: string): Samples | null {
    if (atomsOf(type) !== null) return this.#modelValuesOf(this.#setOf(type) ?? owner);
    const { shape } = type;
    switch (shape?.kind) {
      case "integers":
        return elementNumbers;
      case "finite":
        return [false, true];
      case "set": {
        const inner = this.#elementsOf(shape.element, owner);
        if (inner === null || inner.length < 2) return null;
        // the sets that omit one element each, which are quorums
        return inner.map((omitted) => makeSet(inner.filter((element) => element !== omitted)));
      }
      default:
        return null;
    }
  }

  /** A constant such as None, which stands for "no element" and also for "no record", gives both the same type. The
   *  elements may then well be atoms. */
  #fallbackFor(name: string, elementType: Unknown): Samples | null {
    const isMerged = [...this.#types].some(([other, type]) => noValueName.test(other) && type.is(elementType));
    return isMerged ? this.#modelValuesOf(name) : null;
  }

  /** Returns the name of the first constant that is a set of this type, or null. */
  #setOf(elementType: Unknown): string | null {
    const found = [...this.#types].find(([, { shape }]) => shape?.kind === "set" && shape.element.is(elementType));
    return found?.[0] ?? null;
  }

  /** Returns `n1`, `n2` and `n3` for the constant `Node`. */
  #modelValuesOf(name: string): Samples {
    return elementNumbers.map((i) => modelValue(`${this.#prefixOf(name)}${i}`));
  }

  /** Returns the shortest prefix of the name that is still free, in lower case. */
  #prefixOf(name: string): string {
    const known = this.#prefixes.get(name);
    if (known !== undefined) return known;
    const isFree = (prefix: string): boolean =>
      ![...this.#prefixes.values()].includes(prefix) && elementNumbers.every((i) => !this.#taken.has(`${prefix}${i}`));
    const candidates = [...name].map((_, i) => name.slice(0, i + 1).toLowerCase());
    const prefix = candidates.find(isFree) ?? `${name}_value`;
    this.#prefixes.set(name, prefix);
    return prefix;
  }
}
