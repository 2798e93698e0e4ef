import { literal } from "../../core/ir/build.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { makeSet, type SetValue, type Value } from "../../core/value/index.ts";
import type { Layout } from "./shape.ts";

/** The name and the set of each field. */
type Fields = readonly (readonly [Value, Expr])[];

/** The record constructors that have the same fields. */
type Group = readonly Layout[];

/**
 * Splits an inferred record type into a union, for `Gen`. Type inference merges `[type |-> "a", x |-> 1]` and `[type
 * |-> "b", y |-> 2]` into one type with all three `keys`, whose values are in `sets`. `layouts` describes each such
 * constructor: its fields, and the strings that it puts in them.
 *
 * The union has the whole, which is the only form that Apalache generates, and each smaller record that the spec
 * constructs. If a tag field such as `type` distinguishes those constructors, each variant has only its own tags.
 */
export function recordVariants(keys: readonly Value[], sets: readonly Expr[], layouts: readonly Layout[]): Fields[] {
  const byFields = new Map<string, Group>();
  for (const layout of layouts.filter(({ size }) => size < keys.length)) {
    const fieldMask = keys.map((key) => layout.has(key)).join();
    byFields.set(fieldMask, [...(byFields.get(fieldMask) ?? []), layout]);
  }
  const groups = [...byFields.values()];
  const tag = keys.find((key) => isTag(key, groups));
  const whole: Fields = keys.map((key, i) => [key, sets[i]]);
  const variants = groups.map(
    (group): Fields =>
      whole
        .filter(([key]) => group[0].has(key))
        .map(([key, set]) => {
          const values = key === tag ? stringsAt(key, group) : null;
          return [key, values === null ? set : literal(values)];
        }),
  );
  return [whole, ...variants];
}

/** Whether every group has known strings in this field, and no two groups share one. */
function isTag(key: Value, groups: readonly Group[]): boolean {
  const sets = groups.map((group) => stringsAt(key, group));
  const all = sets.flatMap((set) => set?.elements ?? []);
  return !sets.includes(null) && makeSet(all).elements.length === all.length;
}

/** Returns the strings that a group's constructors put in a field; null if they are unknown for one of them. */
function stringsAt(key: Value, group: Group): SetValue | null {
  const sets = group.flatMap((layout) => layout.get(key) ?? []);
  return sets.length < group.length ? null : makeSet(sets.flatMap(({ elements }) => elements));
}
