import type { BuiltinName } from "./builtins.ts";
import { reaches } from "./reaches.ts";

/** The operators whose results may be lazy, apart from those that pass on a lazy operand. */
const lazyOperators: readonly BuiltinName[] = ["SUBSET", "->", "Seq", "..", "Nat", "Int", "Real", "STRING", "Any"];

/** Whether evaluating the expression may build a set that is not enumerated at once. */
export const buildsLazySet = reaches(
  (e) =>
    e.kind === "product" || e.kind === "record-set" || (e.kind === "builtin" && lazyOperators.includes(e.operator)),
);
