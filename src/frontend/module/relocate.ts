import type { Span } from "../../base/span.ts";

/** A tree or a finding with other spans. Trees are plain data: objects and arrays of themselves, texts and numbers. */
export function relocate<T>(node: T, placeOf: (start: number, end: number) => Span): T {
  const placeOfSpan = ({ start, end }: Span): Span => placeOf(start, end);
  const moved = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(moved);
    if (typeof value !== "object" || value === null) return value;
    const copy: Record<string, unknown> = { ...value }; // a copy as a whole keeps the layout that V8 knows
    for (const key in copy) {
      const inner = copy[key];
      if (typeof inner !== "object" || inner === null) continue;
      copy[key] = key === "span" ? placeOfSpan(inner as Span) : moved(inner);
    }
    return copy;
  };
  return moved(node) as T; // the same shape
}
