// The formulas and terms from which lemmas are derived. Unlike the IR, they have no local definitions, their negations
// stand only on atoms, and their constructors simplify. An atom with an undefined term is false, and so is its negation.
import type { DefId, Expr, LocalId, VariableId } from "../../../core/ir/ir.ts";
import { hashValue, makeSet, type Value } from "../../../core/value/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";

/** A bound or free variable. Evaluation reads its value from it, and leaves the witness of an \E there. */
export class Variable {
  static #count = 0;
  /** Orders variables by their age. */
  readonly id = Variable.#count++;
  readonly name: string;
  value: Value | undefined;
  witness: Value | undefined;

  constructor(name: string, value?: Value) {
    this.name = name;
    this.value = value;
    this.witness = undefined;
  }
}

/** A predicate that the spec defines. Lemmas keep its name for as long as only its arguments change. */
export interface Predicate {
  readonly definition: DefId;
  readonly parameters: readonly Variable[];
  readonly body: Node;
}

/** An expression that is not rewritten, such as a recursion, a fold or a CHOOSE. The explicit evaluator computes it. */
export interface Opaque {
  /** Equal for equal expressions. */
  readonly hash: number;
  readonly expr: Expr;
  /** The node has a part for each of these locals of `expr`, and then one for each of the state variables that `expr`
   *  reads through definitions. Its last part is a formula that must hold wherever it is evaluated. */
  readonly parameters: readonly LocalId[];
  readonly variables: readonly VariableId[];
}

export type Comparison = "=" | "#" | "<=" | "<";
export type Binder = "all" | "some" | "filter" | "map" | "function";

/** What a node has besides its parts. */
export type Head =
  | { readonly op: "constant"; readonly value: Value }
  /** A constant set or integer that depends on the size of the model. `value` is that of the configured instance. */
  | { readonly op: "named"; readonly value: Value; readonly expr: Expr; readonly key: string }
  | { readonly op: "variable"; readonly variable: Variable }
  | { readonly op: "state" | "next"; readonly index: VariableId }
  /** The parts are a set and a body. */
  | { readonly op: Binder; readonly variable: Variable }
  /** Its part plus a number. */
  | { readonly op: "offset"; readonly by: number }
  | { readonly op: "record"; readonly fields: readonly string[] }
  | { readonly op: "call"; readonly predicate: Predicate; readonly isNegated: boolean }
  | { readonly op: "opaque"; readonly opaque: Opaque }
  | { readonly op: PlainOp };

export type PlainOp =
  | ("and" | "or" | Comparison | "in" | "notin" | "true" | "false" | "if")
  | ("set" | "range" | "union" | "intersection" | "difference" | "flatten" | "size")
  | ("apply" | "except" | "domain" | "pair" | "merge")
  | ("tuple" | "length" | "append" | "tail" | "slice");

/** A state, or a step, in which formulas are evaluated. */
export interface Frame {
  readonly values: readonly Value[];
  readonly next?: readonly Value[] | undefined;
  readonly constants: Constants;
}

/** The meaning of named constants and opaque terms in one instance of the spec; undefined after an evaluation error. */
export interface Constants {
  named(expr: Expr): Value | undefined;
  opaque(opaque: Opaque, args: readonly Value[]): Value | undefined;
}

/** Returns the value of a node; undefined if it has none. */
export type Code = (at: Frame) => Value | undefined;

export interface Node {
  readonly head: Head;
  readonly op: Head["op"];
  readonly parts: readonly Node[];
  /** Equal for equal nodes. A collision can only cost a lemma. */
  readonly hash: number;
  readonly free: readonly Variable[];
  /** A bit for each state variable that it reads. */
  readonly reads: bigint;
  readonly isPrimed: boolean;
  readonly size: number;
  /** The caches of `codeOf` and `expanded`. */
  code: Code | undefined;
  expansion: Node | undefined;
}

const binders: ReadonlySet<string> = new Set<Binder>(["all", "some", "filter", "map", "function"]);
const commutative: ReadonlySet<string> = new Set(["=", "#"]);
const formulas: ReadonlySet<string> = new Set("and or all some = # <= < in notin true false call".split(" "));

export const mix = (a: number, b: number): number => {
  const mixed = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + b;
  return Math.imul(mixed ^ (mixed >>> 13), 0x297a2d39);
};

/** Builds a node as it is given. The constructors of `simplify.ts` rewrite it. */
export function node(head: Head, parts: readonly Node[] = []): Node {
  spend(ticks.symbolicValue);
  const bound = "variable" in head && head.op !== "variable" ? head.variable : null;
  const free = head.op === "variable" ? [head.variable] : [];
  let reads = head.op === "state" ? 1n << BigInt(head.index) : head.op === "call" ? head.predicate.body.reads : 0n;
  let [hash, size, isPrimed] = [hashOfHead(head), 1, head.op === "next"];
  for (const [i, part] of parts.entries()) {
    for (const x of part.free) if (!(x === bound && i === 1) && !free.includes(x)) free.push(x);
    hash = commutative.has(head.op) ? (hash + mix(part.hash, 1)) | 0 : mix(hash, part.hash);
    reads |= part.reads;
    size += part.size;
    isPrimed ||= part.isPrimed;
  }
  return { head, op: head.op, parts, hash, free, reads, isPrimed, size, code: undefined, expansion: undefined };
}

const hashOfHead = (head: Head): number => mix(hashValue(head.op), hashValue(labelOf(head)));

/** Returns what distinguishes the heads of one operator. */
export function labelOf(head: Head): Value {
  if ("key" in head) return head.key;
  if ("value" in head) return head.value;
  if ("variable" in head) return head.variable.id;
  if ("index" in head) return head.index;
  if ("by" in head) return head.by;
  if ("fields" in head) return head.fields.join();
  if ("predicate" in head) return 2 * head.predicate.definition + Number(head.isNegated);
  return "opaque" in head ? head.opaque.hash : 0;
}

export const plain = (op: PlainOp, ...parts: readonly Node[]): Node => node({ op }, parts);
export const constant = (value: Value): Node => node({ op: "constant", value });
export const use = (variable: Variable): Node => node({ op: "variable", variable });
export const binder = (op: Binder, variable: Variable, set: Node, body: Node): Node =>
  node({ op, variable }, [set, body]);
export const emptySet = (): Node => constant(makeSet([]));

export const same = (a: Node, b: Node): boolean => a.hash === b.hash;
export const isBinder = (n: Node): boolean => binders.has(n.op);
export const isFormula = (n: Node): boolean => formulas.has(n.op) || typeof literalOf(n) === "boolean";
export const isComparison = ({ op }: Node): boolean => op === "=" || op === "#" || op === "<=" || op === "<";

/** Returns the value of a constant that has no name. */
export const literalOf = ({ head }: Node): Value | undefined => (head.op === "constant" ? head.value : undefined);

/** Returns the value of any constant, in the configured instance. */
export const constantOf = ({ head }: Node): Value | undefined => ("value" in head ? head.value : undefined);

/** Returns the variable that the node is. */
export const variableOf = ({ head }: Node): Variable | undefined =>
  head.op === "variable" ? head.variable : undefined;

/** Returns the variable that the node binds. */
export const boundBy = ({ head }: Node): Variable | undefined =>
  "variable" in head && head.op !== "variable" ? head.variable : undefined;

/** Visits the node and its parts, top-down. It skips the parts of a node for which `visit` returns false. */
export function walk(n: Node, visit: (part: Node) => unknown): void {
  if (visit(n) !== false) for (const part of n.parts) walk(part, visit);
}

/** Whether the node or one of its parts passes the test. */
export const contains = (n: Node, test: (part: Node) => boolean): boolean =>
  test(n) || n.parts.some((part) => contains(part, test));
