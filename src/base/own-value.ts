/** Looks up a user-supplied key. Unlike `table[key]`, it ignores inherited properties such as `constructor`. */
export function ownValue<T>(table: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined;
}
