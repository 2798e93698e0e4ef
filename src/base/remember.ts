/** Memoizes `make`. `known` is the cache; pass a WeakMap if the keys should be garbage collected. */
export function remember<K, T extends NonNullable<unknown> | null>(
  make: (key: K) => T,
  known: { get(key: K): T | undefined; set(key: K, value: T): unknown } = new Map<K, T>(),
): (key: K) => T {
  return (key) => {
    const cached = known.get(key);
    if (cached !== undefined) return cached;
    const result = make(key);
    known.set(key, result);
    return result;
  };
}
