import { TRUE } from "../../../src/solver/term/term-table.ts";
import type { Value } from "../../../src/core/value/value.ts";
import type { FunctionCell, Guarded, PlainSym, Sym } from "./sym.ts";
import { modelType } from "../../../src/core/value/construct.ts";

export { isInteger } from "../../../src/core/value/compare.ts";

/** The parts of a guarded value by class, with their guards. */
export function partsOf(s: Sym): readonly Guarded<PlainSym>[] {
  return s.kind === "union" ? s.alternatives : [{ guard: TRUE, value: s }];
}

export const isScalar = (p: PlainSym): boolean =>
  p.kind === "bool" ||
  p.kind === "choice" ||
  (p.kind === "ground" && (typeof p.value !== "object" || p.value.kind === "model"));

export const isSet = (p: PlainSym): boolean =>
  p.kind === "set" ||
  p.kind === "lazy" ||
  (p.kind === "ground" && typeof p.value === "object" && p.value.kind === "set");

export const isFunction = (p: PlainSym): boolean =>
  p.kind === "function" ||
  (p.kind === "ground" && typeof p.value === "object" && p.value.kind !== "set" && p.value.kind !== "model");

/** What TLC compares only with its like: values of different sorts are an error, but untyped model values compare with
 *  everything. */
export type ValueSort = "boolean" | "integer" | "string" | "set" | "function" | "model" | `model ${string}`;

export function sortOf(v: Value): ValueSort {
  switch (typeof v) {
    case "boolean":
      return "boolean";
    case "number":
    case "bigint":
      return "integer";
    case "string":
      return "string";
    default:
      if (v.kind === "set") return "set";
      if (v.kind !== "model") return "function";
      return modelType(v) === null ? "model" : `model ${modelType(v)}`;
  }
}

export const comparable = (a: ValueSort, b: ValueSort): boolean => a === b || a === "model" || b === "model";

/** The sort of a part that is not a choice. */
export function sortOfPart(p: PlainSym): ValueSort | null {
  switch (p.kind) {
    case "ground":
      return sortOf(p.value);
    case "bool":
      return "boolean";
    case "integer":
      return "integer";
    case "set":
    case "lazy":
      return "set";
    case "function":
    case "pointwise":
      return "function";
    case "choice":
      return null;
  }
}

/** The key of a cell if it is ground. */
export const keyValue = (c: FunctionCell): Value | undefined => (c.key.kind === "ground" ? c.key.value : undefined);

/** Known to be a sequence, whatever the variables are. */
export const isSequence = (p: PlainSym): boolean =>
  p.kind === "function" ? p.sequence : p.kind === "ground" && typeof p.value === "object" && p.value.kind === "tuple";

/** Whether some concrete part of the symbolic value may pass the test. A lazy set or function is assumed to. */
export function mayContain(s: Sym, test: (value: Value) => boolean): boolean {
  switch (s.kind) {
    case "ground":
      return test(s.value);
    case "bool":
    case "integer":
      return false;
    case "choice":
    case "union":
      return s.alternatives.some(({ value }) => mayContain(value, test));
    case "set":
      return s.cells.some(({ value }) => mayContain(value, test));
    case "function":
      return s.cells.some(({ key, value }) => mayContain(key, test) || mayContain(value, test));
    default:
      return true;
  }
}
