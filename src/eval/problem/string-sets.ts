import { children } from "../../core/ir/children.ts";
import type { DefId, Expr, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Value } from "../../core/value/index.ts";

/** A set of strings that a definition or the configuration lists. */
export interface StringSet {
  readonly definition: DefId;
  readonly elements: readonly string[];
}

/** The sets of at least two strings, such as `Node == {"n1", "n2"}`, whose elements the program names nowhere else: as far as
 *  its text goes, they are like model values. */
export const stringSets = perProgram((program: Program): readonly StringSet[] => {
  const places = new Map<string, number>();
  const count = (v: unknown): void => void (typeof v === "string" && places.set(v, (places.get(v) ?? 0) + 1));
  for (const whole of [...program.assumptions.map((a) => a.expr), ...program.definitions.map((d) => d.body)]) {
    for (const e of reachable(whole, children)) {
      if (e.kind === "literal") [e.value, ...listed(e)].forEach(count);
      if (e.kind === "record" || e.kind === "record-set") e.fields.forEach((field) => count(field.name));
    }
  }
  const isString = (v: Value | null): v is string => typeof v === "string" && places.get(v) === 1;
  return program.definitions.flatMap(({ id, body }) => {
    const elements = listed(body);
    return elements.length > 1 && elements.every(isString) ? [{ definition: id, elements }] : [];
  });
});

/** The elements of a set that is written as a list, null for those that are not literals; none for all else. */
function listed(e: Expr): readonly (Value | null)[] {
  if (e.kind === "set") return e.elements.map((x) => (x.kind === "literal" ? x.value : null));
  return e.kind === "literal" && typeof e.value === "object" && e.value.kind === "set" ? e.value.elements : [];
}
