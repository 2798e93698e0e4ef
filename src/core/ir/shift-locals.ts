import { boundLocals } from "./bound-locals.ts";
import type { Expr, Program } from "./ir.ts";
import { reachable } from "./reachable.ts";

/** Returns a number above every `LocalId` of the program's definitions and of `formulas`. */
export function localLimit({ definitions }: Program, formulas: readonly Expr[]): number {
  let last = 0;
  for (const { parameters } of definitions) last = Math.max(last, ...parameters.map(({ id }) => id));
  for (const formula of [...definitions.map(({ body }) => body), ...formulas])
    for (const e of reachable(formula)) last = Math.max(last, ...boundLocals(e));
  return last + 1;
}

/**
 * Returns a copy of a piece of IR with `offset` added to each `LocalId`. With an offset from `localLimit`, the copy can
 * be added to the program and ids stay unique. Its free locals must be in `kept`, and keep their ids.
 */
export function shiftLocals<T>(part: T, offset: number, kept: Kept = new Set()): T {
  return shifted(part, offset, kept) as T; // only numbers change
}

type Kept = Pick<ReadonlySet<number>, "has">;

/** The fields of IR nodes that hold a `LocalId`. */
const localIdFields: ReadonlySet<string> = new Set(["id", "self", "at"]);

/** Copies the IR as plain data, whatever the kind of node. Literals and spans contain no ids, and are shared. */
function shifted(node: unknown, offset: number, kept: Kept): unknown {
  if (typeof node !== "object" || node === null || ("kind" in node && node.kind === "literal")) return node;
  if (Array.isArray(node)) return node.map((item) => shifted(item, offset, kept));
  const fields = Object.entries(node).map(([name, value]) => {
    if (typeof value === "number" && localIdFields.has(name)) return [name, kept.has(value) ? value : value + offset];
    return [name, name === "span" ? value : shifted(value, offset, kept)];
  });
  return Object.fromEntries(fields);
}
