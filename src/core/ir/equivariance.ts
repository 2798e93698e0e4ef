import type { BuiltinName } from "./builtins.ts";
import { reaches } from "./reaches.ts";

/** How a built-in operator behaves under a permutation of model values.
 *  - "equivariant": permuted operands give the permuted result.
 *  - "guarded": it may depend on the order or the names of model values in its operands. Both evaluators check those at
 *    run time (`explicit/runtime/interchange.ts`, `symbolic/first-choice.ts`), as they do for CHOOSE.
 *  - "register": it passes values between evaluations, for example from an ASSUME to the search.
 *  - "random": it rules out symmetry reduction. */
export type Equivariance = "equivariant" | "guarded" | "register" | "random";

/** There is no default: a new operator does not compile until it is classified here. */
export const equivariance = {
  ToString: "guarded",
  OutsideValue: "guarded",
  SetToSeq: "guarded",
  FoldElements: "guarded",
  RandomElement: "random",
  RandomSubset: "random",
  RandomSetOfSubsets: "random",
  TLCGet: "register",
  TLCSet: "register",
  TLCGetOrDefault: "register",
  "=": "equivariant",
  "#": "equivariant",
  "~": "equivariant",
  "=>": "equivariant",
  "<=>": "equivariant",
  "\\in": "equivariant",
  "\\notin": "equivariant",
  "\\subseteq": "equivariant",
  "\\union": "equivariant",
  "\\intersect": "equivariant",
  "\\": "equivariant",
  SUBSET: "equivariant",
  UNION: "equivariant",
  DOMAIN: "equivariant",
  BOOLEAN: "equivariant",
  STRING: "equivariant",
  "\\cdot": "equivariant",
  "->": "equivariant",
  "+": "equivariant",
  "-": "equivariant",
  "*": "equivariant",
  "^": "equivariant",
  "%": "equivariant",
  "\\div": "equivariant",
  "<": "equivariant",
  ">": "equivariant",
  "\\leq": "equivariant",
  "\\geq": "equivariant",
  "..": "equivariant",
  Nat: "equivariant",
  Int: "equivariant",
  "-.": "equivariant",
  Real: "equivariant",
  "/": "equivariant",
  Infinity: "equivariant",
  Seq: "equivariant",
  Len: "equivariant",
  "\\o": "equivariant",
  Append: "equivariant",
  Head: "equivariant",
  Tail: "equivariant",
  SubSeq: "equivariant",
  SelectSeq: "equivariant",
  IsFiniteSet: "equivariant",
  Cardinality: "equivariant",
  Print: "equivariant",
  PrintT: "equivariant",
  WriteFile: "equivariant",
  Assert: "equivariant",
  JavaTime: "equivariant",
  ":>": "equivariant",
  "@@": "equivariant",
  Permutations: "equivariant",
  SortSeq: "equivariant",
  Any: "equivariant",
  TLCEval: "equivariant",
  IsABag: "equivariant",
  BagToSet: "equivariant",
  SetToBag: "equivariant",
  BagIn: "equivariant",
  EmptyBag: "equivariant",
  CopiesIn: "equivariant",
  BagCardinality: "equivariant",
  "\\oplus": "equivariant",
  "\\ominus": "equivariant",
  "\\sqsubseteq": "equivariant",
  BagUnion: "equivariant",
  BagOfAll: "equivariant",
  FoldItems: "equivariant",
  NotSupported: "equivariant",
} as const satisfies Readonly<Record<BuiltinName, Equivariance>>;

/** The operators that need a run-time guard. The tests have a row for each. */
export type GuardedName = { [N in BuiltinName]: (typeof equivariance)[N] extends "guarded" ? N : never }[BuiltinName];

/** Whether evaluating the expression may involve the order or the names of model values. */
export const mayDependOnOrder = reaches(
  (e) => e.kind === "choose" || (e.kind === "builtin" && equivariance[e.operator] === "guarded"),
);
