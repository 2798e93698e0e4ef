import type { Program } from "./ir.ts";

/** Returns a number above every `LocalId` of the program. */
export function localLimit({ definitions, assumptions }: Program): number {
  let limit = 0;
  mapLocals([definitions, assumptions], (id) => (limit = Math.max(limit, id + 1)));
  return limit;
}

/** Returns a copy of a closed part of a program with `offset` added to each `LocalId`, so that these stay unique. */
export function shiftLocals<T>(part: T, offset: number): T {
  return mapLocals(part, (id) => id + offset) as T; // only numbers change
}

function mapLocals(node: unknown, change: (id: number) => number): unknown {
  if (typeof node !== "object" || node === null || ("kind" in node && node.kind === "literal")) return node;
  if (Array.isArray(node)) return node.map((item) => mapLocals(item, change));
  const fields = Object.entries(node).map(([name, value]) => {
    if (typeof value === "number" && (name === "id" || name === "self" || name === "at")) return [name, change(value)];
    return [name, name === "span" ? value : mapLocals(value, change)];
  });
  return Object.fromEntries(fields);
}
