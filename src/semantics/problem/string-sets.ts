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
  const occurrences = countStrings(program);
  const isUniqueString = (value: Value | null): value is string =>
    typeof value === "string" && occurrences.get(value) === 1;
  return program.definitions.flatMap(({ id, body }) => {
    const elements = listedElements(body);
    return elements.length > 1 && elements.every(isUniqueString) ? [{ definition: id, elements }] : [];
  });
});

/** Counts how often each string occurs in the program, as a literal or as the name of a field. */
function countStrings(program: Program): ReadonlyMap<string, number> {
  const occurrences = new Map<string, number>();
  const count = (value: Value | null): void => {
    if (typeof value === "string") occurrences.set(value, (occurrences.get(value) ?? 0) + 1);
  };
  const roots = [...program.assumptions.map(({ expr }) => expr), ...program.definitions.map(({ body }) => body)];
  for (const root of roots) {
    for (const e of reachable(root, children)) {
      if (e.kind === "literal") [e.value, ...listedElements(e)].forEach(count);
      if (e.kind === "record" || e.kind === "record-set") e.fields.forEach((field) => count(field.name));
    }
  }
  return occurrences;
}

/**
 * Returns the elements of an enumerated set, with null for those that are not literals; empty for any other expression.
 */
function listedElements(e: Expr): readonly (Value | null)[] {
  if (e.kind === "set") return e.elements.map((x) => (x.kind === "literal" ? x.value : null));
  return e.kind === "literal" && typeof e.value === "object" && e.value.kind === "set" ? e.value.elements : [];
}
