/** Memoizes `make`. Pass a WeakMap as the `cache` if the keys should be garbage collected. */
export function remember<K, T extends NonNullable<unknown> | null>(
  make: (key: K) => T,
  cache: { get(key: K): T | undefined; set(key: K, value: T): unknown } = new Map<K, T>(),
): (key: K) => T {
  return (key) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const result = make(key);
    cache.set(key, result);
    return result;
  };
}
