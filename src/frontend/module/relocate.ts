import type { Span } from "../../base/span.ts";

/**
 * Returns a copy of a syntax tree or a diagnostic with each span mapped by `placeOf`. The input must be plain data:
 * objects, arrays, strings and numbers.
 */
export function relocate<T>(node: T, placeOf: (start: number, end: number) => Span): T {
  const placeOfSpan = ({ start, end }: Span): Span => placeOf(start, end);
  const moved = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(moved);
    if (typeof value !== "object" || value === null) return value;
    const copy: Record<string, unknown> = { ...value }; // a spread keeps the object's hidden class in V8
    for (const key in copy) {
      const inner = copy[key];
      if (typeof inner !== "object" || inner === null) continue;
      copy[key] = key === "span" ? placeOfSpan(inner as Span) : moved(inner);
    }
    return copy;
  };
  return moved(node) as T; // only spans have changed
}
