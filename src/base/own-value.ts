/** The entry of a table for a key that a user chose. Unlike `table[key]`, it finds nothing for `constructor` or `toString`. */
export function ownValue<T>(table: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined;
}
