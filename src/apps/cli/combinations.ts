import { UsageError } from "./usage-error.ts";

const maxCombinations = 1_000;

/**
 * Returns the combinations that `--sweep` lists: the Cartesian product of the values of all names. `N=2..4` stands for
 * `N=2`, `N=3` and `N=4`. Empty without a sweep.
 */
export function combinationsOf(values: readonly string[]): readonly (readonly string[])[] {
  const byName = new Map<string, string[]>();
  for (const text of values) {
    const [, name, value] = /^\s*(\w+)\s*=\s*(.*)$/s.exec(text) ?? [];
    if (name === undefined) throw new UsageError(`--sweep needs NAME=VALUE, not '${text}'`, "--sweep N=2..5");
    const known = byName.get(name) ?? [];
    byName.set(name, [...known, ...valuesIn(value).map((item) => `${name}=${item}`)]);
  }
  if (byName.size === 0) return [];
  const lists = [...byName.values()];
  const count = lists.reduce((product, list) => product * list.length, 1);
  if (count > maxCombinations)
    throw new UsageError(`--sweep has ${count} combinations; the limit is ${maxCombinations}`);
  return lists.reduce<readonly (readonly string[])[]>(
    (combinations, list) => combinations.flatMap((prefix) => list.map((item) => [...prefix, item])),
    [[]],
  );
}

/** Expands a range `2..4` to its elements; any other text is one value. A huge range is cut off just above the limit,
 *  which is enough for the caller to reject it. */
function valuesIn(text: string): readonly string[] {
  const [, low, high] = /^(-?\d+)\s*\.\.\s*(-?\d+)$/.exec(text) ?? [];
  if (low === undefined) return [text];
  const length = Number(high) - Number(low) + 1;
  if (length < 1) throw new UsageError(`--sweep: ${text} has no elements`);
  return Array.from({ length: Math.min(length, maxCombinations + 1) }, (_, i) => String(Number(low) + i));
}
