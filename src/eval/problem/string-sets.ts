import { children } from "../../core/ir/children.ts";
import type { DefId, Expr, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Value } from "../../core/value/index.ts";

/** A set of strings that a definition or the configuration enumerates. */
export interface StringSet {
  readonly definition: DefId;
  readonly elements: readonly string[];
}

/**
 * Returns the sets of at least two strings, such as `Node == {"n1", "n2"}`, whose elements occur nowhere else in the
 * program. Syntactically, such strings behave like model values.
 */
export const stringSets = perProgram((program: Program): readonly StringSet[] => {
  const occurrences = new Map<string, number>();
  const count = (v: unknown): void => void (typeof v === "string" && occurrences.set(v, (occurrences.get(v) ?? 0) + 1));
  for (const whole of [...program.assumptions.map((a) => a.expr), ...program.definitions.map((d) => d.body)]) {
    for (const e of reachable(whole, children)) {
      if (e.kind === "literal") [e.value, ...listed(e)].forEach(count);
      if (e.kind === "record" || e.kind === "record-set") e.fields.forEach((field) => count(field.name));
    }
  }
  const isString = (v: Value | null): v is string => typeof v === "string" && occurrences.get(v) === 1;
  return program.definitions.flatMap(({ id, body }) => {
    const elements = listed(body);
    return elements.length > 1 && elements.every(isString) ? [{ definition: id, elements }] : [];
  });
});

/**
 * Returns the elements of an enumerated set, with null for those that are not literals; empty for any other expression.
 */
function listed(e: Expr): readonly (Value | null)[] {
  if (e.kind === "set") return e.elements.map((x) => (x.kind === "literal" ? x.value : null));
  return e.kind === "literal" && typeof e.value === "object" && e.value.kind === "set" ? e.value.elements : [];
}
