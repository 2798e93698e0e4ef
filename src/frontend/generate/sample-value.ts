import { makeInteger, makeSet, modelValue } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import { isBoolean } from "../types/state-type.ts";
import type { Unknown } from "./shape.ts";

export type Samples = readonly Value[];

/** The default elements of a set: three, which is enough for a majority. */
const elements = [1, 2, 3];
const integers = [3, 2, 1, 0, 4, 5, 10];

/** Names of constants that mean "no value", such as None or NULL. */
const noValueName = /^(?:\w*(?:[Nn]one|NONE|[Nn]ull|NULL|[Nn]il|NIL)|(?:Null|Nil|No[A-Z]|NO_)\w*|Bottom|Undefined)$/;

/** Returns the strings and model values that a constant is used with; null if it has another type. */
const atomsOf = ({ shape }: Unknown): Samples | null =>
  shape === null ? [] : shape.kind === "finite" && !isBoolean(shape.values) ? shape.values.elements : null;

/** Returns a function that suggests values for a constant by name. `uses` has the inferred types of all constants. */
export function createSamples(
  uses: ReadonlyMap<string, Unknown>,
  taken: ReadonlySet<string>,
): (name: string) => Samples {
  const prefixes = new Map<string, string>();
  /** Returns the shortest prefix for model values that is still free: `n` for `Node`. */
  const prefixOf = (name: string): string => {
    const known = prefixes.get(name);
    if (known !== undefined) return known;
    const isFree = (prefix: string): boolean =>
      ![...prefixes.values()].includes(prefix) && elements.every((i) => !taken.has(`${prefix}${i}`));
    const prefixesOfName = [...name].map((_, i) => name.slice(0, i + 1).toLowerCase());
    const prefix = prefixesOfName.find(isFree) ?? `${name}_value`;
    prefixes.set(name, prefix);
    return prefix;
  };
  const setOwner = (element: Unknown): string | null =>
    [...uses].find(([, use]) => use.shape?.kind === "set" && use.shape.element.is(element))?.[0] ?? null;

  /** Returns sample elements of this type, or null if there are none. */
  const elementsOf = (element: Unknown, owner: string): Samples | null => {
    const { shape } = element;
    if (atomsOf(element) !== null)
      return elements.map((i) => modelValue(`${prefixOf(setOwner(element) ?? owner)}${i}`));
    switch (shape?.kind) {
      case "integers":
        return elements;
      case "finite":
        return [false, true];
      case "set": {
        const inner = elementsOf(shape.element, owner);
        return inner === null || inner.length < 2 ? null : inner.map((e) => makeSet(inner.filter((o) => o !== e)));
      }
      default:
        return null;
    }
  };

  return (name) => {
    const use = uses.get(name);
    const shape = use?.shape ?? null;
    if (use === undefined) return [];
    if (noValueName.test(name)) return [modelValue(name), name.toLowerCase()];
    const atoms = atomsOf(use);
    if (shape === null || atoms !== null) {
      const meansNoValue = (value: Value): boolean => typeof value === "string" && noValueName.test(value);
      const seen = (atoms ?? []).toSorted((a, b) => Number(meansNoValue(b)) - Number(meansNoValue(a)));
      const noValueConstants = [...uses].filter(
        ([other, same]) => other !== name && noValueName.test(other) && same.is(use),
      );
      const owner = setOwner(use);
      const ownerElements = owner === null ? [] : (elementsOf(use, owner) ?? []).slice(0, 1);
      const others = [...noValueConstants.map(([other]) => modelValue(other)), ...ownerElements, ...seen];
      return [modelValue(name), ...others, name.toLowerCase()];
    }
    if (shape.kind === "integers") return integers.map(makeInteger);
    if (shape.kind === "finite") return [true, false];
    if (shape.kind !== "set") return [];
    const seen = atomsOf(shape.element);
    const shared = elementsOf(shape.element, name);
    // two sets with the same element type are seldom meant to be equal
    const all = seen !== null ? elements.map((i) => modelValue(`${prefixOf(name)}${i}`)) : shared;
    if (all === null) return [];
    const smaller = [...(shared === null ? [] : [makeSet(shared)]), ...[2, 1].map((n) => makeSet(all.slice(0, n)))];
    const strings = makeSet(elements.map((i) => `${prefixOf(name)}${i}`));
    return [makeSet(all), ...(seen?.length ? [makeSet(seen)] : []), ...smaller, strings];
  };
}
