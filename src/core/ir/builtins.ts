import {
  a,
  anything,
  b,
  boolean,
  functionOf,
  integer,
  operator,
  sequenceOf,
  setOf,
  type Sort,
  string,
  type Taken,
} from "./sort.ts";

/** All that is known of a built-in operator without evaluating it. */
export interface Builtin {
  /** The module that exports it; null: the language itself has it. */
  readonly module: string | null;
  readonly takes: readonly Taken[];
  readonly gives: Sort;
  /** Two evaluations may differ ("random"), or are noticed by the user or by other evaluations ("noticed"). */
  readonly effect?: "random" | "noticed";
  /** How many arguments, from the left, are evaluated whatever their values are; all of them if absent. */
  readonly always?: number;
  /** Its arguments may be temporal formulas. */
  readonly temporal?: true;
}

const language = null;
const bagOf = <const S extends Sort>(element: S) => functionOf(element, integer);

/** The built-in operators, one row each. Both evaluators have a table over all rows, so that an operator that one of them
 *  lacks does not compile. The other operators of these modules are defined in `src/frontend/module/library/*.tla`. */
export const builtins = {
  // the language (*Specifying Systems*, 16.1)
  "=": { module: language, takes: [a, a], gives: boolean },
  "#": { module: language, takes: [a, a], gives: boolean },
  "~": { module: language, takes: [boolean], gives: boolean, temporal: true },
  "=>": { module: language, takes: [boolean, boolean], gives: boolean, always: 1, temporal: true },
  "<=>": { module: language, takes: [boolean, boolean], gives: boolean, temporal: true },
  "\\in": { module: language, takes: [a, setOf(a)], gives: boolean },
  "\\notin": { module: language, takes: [a, setOf(a)], gives: boolean },
  "\\subseteq": { module: language, takes: [setOf(a), setOf(a)], gives: boolean },
  "\\union": { module: language, takes: [setOf(a), setOf(a)], gives: setOf(a) },
  "\\intersect": { module: language, takes: [setOf(a), setOf(a)], gives: setOf(a) },
  "\\": { module: language, takes: [setOf(a), setOf(a)], gives: setOf(a) },
  SUBSET: { module: language, takes: [setOf(a)], gives: setOf(setOf(a)) },
  UNION: { module: language, takes: [setOf(setOf(a))], gives: setOf(a) },
  DOMAIN: { module: language, takes: [functionOf(a, b)], gives: setOf(a) },
  BOOLEAN: { module: language, takes: [], gives: setOf(boolean) },
  STRING: { module: language, takes: [], gives: setOf(string) },
  "\\cdot": { module: language, takes: [boolean, boolean], gives: boolean, always: 0 }, // of actions
  "->": { module: language, takes: [setOf(a), setOf(b)], gives: setOf(functionOf(a, b)) }, // [S -> T]
  // Naturals, Integers, Reals (18.4)
  "+": { module: "Naturals", takes: [integer, integer], gives: integer },
  "-": { module: "Naturals", takes: [integer, integer], gives: integer },
  "*": { module: "Naturals", takes: [integer, integer], gives: integer },
  "^": { module: "Naturals", takes: [integer, integer], gives: integer },
  "%": { module: "Naturals", takes: [integer, integer], gives: integer },
  "\\div": { module: "Naturals", takes: [integer, integer], gives: integer },
  "<": { module: "Naturals", takes: [integer, integer], gives: boolean },
  ">": { module: "Naturals", takes: [integer, integer], gives: boolean },
  "\\leq": { module: "Naturals", takes: [integer, integer], gives: boolean },
  "\\geq": { module: "Naturals", takes: [integer, integer], gives: boolean },
  "..": { module: "Naturals", takes: [integer, integer], gives: setOf(integer) },
  Nat: { module: "Naturals", takes: [], gives: setOf(integer) },
  Int: { module: "Integers", takes: [], gives: setOf(integer) },
  "-.": { module: "Integers", takes: [integer], gives: integer },
  Real: { module: "Reals", takes: [], gives: setOf(anything) },
  "/": { module: "Reals", takes: [integer, integer], gives: integer },
  Infinity: { module: "Reals", takes: [], gives: a },
  // Sequences (18.1)
  Seq: { module: "Sequences", takes: [setOf(a)], gives: setOf(sequenceOf(a)) },
  Len: { module: "Sequences", takes: [sequenceOf(a)], gives: integer },
  "\\o": { module: "Sequences", takes: [sequenceOf(a), sequenceOf(a)], gives: sequenceOf(a) },
  Append: { module: "Sequences", takes: [sequenceOf(a), a], gives: sequenceOf(a) },
  Head: { module: "Sequences", takes: [sequenceOf(a)], gives: a },
  Tail: { module: "Sequences", takes: [sequenceOf(a)], gives: sequenceOf(a) },
  SubSeq: { module: "Sequences", takes: [sequenceOf(a), integer, integer], gives: sequenceOf(a) },
  SelectSeq: { module: "Sequences", takes: [sequenceOf(a), operator([a], boolean)], gives: sequenceOf(a) },
  // FiniteSets (18.2)
  IsFiniteSet: { module: "FiniteSets", takes: [setOf(a)], gives: boolean },
  Cardinality: { module: "FiniteSets", takes: [setOf(a)], gives: integer },
  // TLC (14.4 and the module's text)
  Print: { module: "TLC", takes: [a, anything], gives: anything, effect: "noticed", always: 1, temporal: true },
  PrintT: { module: "TLC", takes: [a], gives: boolean, effect: "noticed", temporal: true },
  Assert: { module: "TLC", takes: [boolean, a], gives: boolean, effect: "noticed", always: 1, temporal: true },
  JavaTime: { module: "TLC", takes: [], gives: integer, effect: "noticed" },
  TLCGet: { module: "TLC", takes: [a], gives: b, effect: "noticed" },
  TLCSet: { module: "TLC", takes: [a, b], gives: boolean, effect: "noticed" },
  ":>": { module: "TLC", takes: [a, b], gives: functionOf(a, b) },
  "@@": { module: "TLC", takes: [functionOf(a, b), functionOf(a, b)], gives: functionOf(a, b) },
  Permutations: { module: "TLC", takes: [setOf(a)], gives: setOf(functionOf(a, a)) },
  SortSeq: { module: "TLC", takes: [sequenceOf(a), operator([a, a], boolean)], gives: sequenceOf(a) },
  RandomElement: { module: "TLC", takes: [setOf(a)], gives: a, effect: "random" },
  Any: { module: "TLC", takes: [], gives: anything },
  ToString: { module: "TLC", takes: [a], gives: string },
  TLCEval: { module: "TLC", takes: [a], gives: a, temporal: true },
  // Bags (18.3), but for SubBag
  IsABag: { module: "Bags", takes: [a], gives: boolean },
  BagToSet: { module: "Bags", takes: [bagOf(a)], gives: setOf(a) },
  SetToBag: { module: "Bags", takes: [setOf(a)], gives: bagOf(a) },
  BagIn: { module: "Bags", takes: [a, bagOf(a)], gives: boolean },
  EmptyBag: { module: "Bags", takes: [], gives: bagOf(a) },
  CopiesIn: { module: "Bags", takes: [a, bagOf(a)], gives: integer },
  BagCardinality: { module: "Bags", takes: [bagOf(a)], gives: integer },
  "\\oplus": { module: "Bags", takes: [bagOf(a), bagOf(a)], gives: bagOf(a) },
  "\\ominus": { module: "Bags", takes: [bagOf(a), bagOf(a)], gives: bagOf(a) },
  "\\sqsubseteq": { module: "Bags", takes: [bagOf(a), bagOf(a)], gives: boolean },
  BagUnion: { module: "Bags", takes: [setOf(bagOf(a))], gives: bagOf(a) },
  BagOfAll: { module: "Bags", takes: [operator([a], b), bagOf(a)], gives: bagOf(b) },
  // Randomization and TLCExt, but for what is text
  RandomSubset: { module: "Randomization", takes: [integer, setOf(a)], gives: setOf(a), effect: "random" },
  RandomSetOfSubsets: {
    module: "Randomization",
    takes: [integer, integer, setOf(a)],
    gives: setOf(setOf(a)),
    effect: "random",
  },
  TLCGetOrDefault: { module: "TLCExt", takes: [a, b], gives: b, effect: "noticed" },
  // modules of the community, but for what is text
  SetToSeq: { module: "SequencesExt", takes: [setOf(a)], gives: sequenceOf(a) },
  // What the texts of library modules build on. Folds: op(element, accumulator), over a set in ascending order of its
  // elements.
  FoldElements: { module: "TalusFolds", takes: [operator([a, b], b), b, setOf(a)], gives: b },
  FoldItems: { module: "TalusFolds", takes: [operator([a, b], b), b, sequenceOf(a)], gives: b },
  // OutsideValue("name", <<x, y>>): a function of plain values that TLA+ text cannot define, by its name in `src/core/outside`
  OutsideValue: { module: "TalusFolds", takes: [string, a], gives: b },
  // WriteFile("name", <<x, y>>, e), as the body of a definition: writes a file and is TRUE. Lowered to e unless the host
  // allows writing.
  WriteFile: { module: "TalusFolds", takes: [string, a, boolean], gives: boolean, effect: "noticed" },
  // NotSupported("Op"): evaluating it is an error that names the operator, which has no meaning in a checker (files,
  // processes, clocks). The name may go on with ", which ...,": why it has none.
  NotSupported: { module: "TalusFolds", takes: [string], gives: a },
} as const satisfies Readonly<Record<string, Builtin>>;

export type BuiltinName = keyof typeof builtins;

/** The built-in operators whose value is always a boolean. */
export type PredicateName = {
  [N in BuiltinName]: (typeof builtins)[N]["gives"]["kind"] extends "boolean" ? N : never;
}[BuiltinName];

/** The row of a built-in operator. */
export const builtin = (name: BuiltinName): Builtin => builtins[name];

export const isBuiltin = (name: string): name is BuiltinName => Object.hasOwn(builtins, name);
export const isPredicate = (name: BuiltinName): name is PredicateName => builtin(name).gives.kind === "boolean";

const builtinNames = Object.keys(builtins).filter(isBuiltin);

/** The names of the operators that a module exports, null: those of the language, without those that it has as text. */
export const builtinsOf = (module: string | null): readonly BuiltinName[] =>
  builtinNames.filter((name) => builtin(name).module === module);

/** The name by which TLCExt's Trace asks TLCGet for the behaviour so far. */
export const behaviourName = "TLCExt!Trace";
