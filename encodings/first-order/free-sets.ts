// Finds the parameter sets ("free sets") of a model: the constant sets, such as `Node`, whose size a proof may leave
// open.
import type { Span } from "../../src/base/span.ts";
import { stringSets } from "../../src/semantics/problem/string-sets.ts";
import { chosenFrom } from "./chosen-subsets.ts";
import { claimedName } from "./claimed-name.ts";
import type { DefId, Definition, Expr, Program } from "../../src/core/ir/ir.ts";
import { perProgram } from "../../src/core/ir/per-program.ts";
import { reaches } from "../../src/core/ir/reaches.ts";
import {
  isElement,
  makeSet,
  makeTuple,
  type ModelValue,
  modelType,
  type SetValue,
  type Value,
} from "../../src/core/value/index.ts";
import { somePart } from "../../src/core/value/apply.ts";

/** A parameter set, which may have any number of elements. It consists of model values from the configuration, or of
 *  strings that the spec uses nowhere else. */
export interface FreeSet {
  readonly kind: "set";
  readonly definition: DefId;
  readonly name: string;
  readonly elements: readonly Value[];
  /** The number of elements that a proof may assume. Default 1. */
  readonly minSize?: number;
}

/** Quorums that the configuration lists: subsets of a free set. */
export interface ListedQuorums extends FreeSet {
  readonly of: FreeSet;
}

/** Returns the sets that can grow while all other constants stay unchanged. Other constants may name single elements or
 *  list quorums. A set is left out if another constant contains its elements in any other form, such as a graph.
 *  So the sets are disjoint. Each has its own name, and neither it nor its quorums have a copy. */
export const freeSets = perProgram((program: Program): readonly FreeSet[] => {
  const given = givenValues(program);
  const strings = new Set(stringSets(program).map(({ definition }) => definition));
  return givenSets(program).filter((set) => {
    const elements = new Set(set.elements);
    // whether another constant would have to change when the set grows
    const isTied = ({ definition, name, value }: GivenValue): boolean =>
      name === set.name ||
      (!isModel(value) && mentions(value, elements) && (!areSubsets(value, set) || hasCopy(program, definition)));
    const hasOpaqueElements =
      strings.has(set.definition) || set.elements.every((v) => isModel(v) && modelType(v) === null);
    if (!hasOpaqueElements || hasCopy(program, set.definition) || isShadowed(program, set)) return false;
    return given.every((other) => other.definition === set.definition || !isTied(other));
  });
});

/** Whether the same text was lowered again, as when its module is both extended and instantiated, or for a
 *  subexpression such as `Node!1`. A user who edits it changes every copy, whereas a proof would resize only one. */
export function hasCopy({ definitions }: Program, id: DefId): boolean {
  const { span, body } = definitions[id];
  // a value from the configuration has no subexpressions, and may have no span of its own
  const isCopy = (other: Definition): boolean =>
    body.kind === "literal"
      ? isAt(other.span, span) && isAt(other.body.span, body.span)
      : isWithin(other.body.span, body.span);
  return definitions.some((other) => other.id !== id && isCopy(other));
}

const isWithin = (a: Span, b: Span): boolean => a.start >= b.start && a.end <= b.end && a.file === b.file;

const isAt = (a: Span, b: Span): boolean => a.start === b.start && a.end === b.end && a.file === b.file;

/** Whether the name of a constant may mean another definition, so that a claim about it would be ambiguous. */
export function isShadowed(
  { definitions, namespace }: Program,
  { definition, name }: Pick<FreeSet, "definition" | "name">,
): boolean {
  const isInRootScope = namespace.definitions.get(definition)?.length === 1;
  return !isInRootScope && definitions.some((other) => other.id !== definition && other.name === name);
}

/** Returns the free set of `program` with the same elements. Ids and names differ between a spec and its certificate,
 *  but free sets are disjoint, so their elements identify their definitions. */
export const counterpartIn = (program: Program, { elements }: FreeSet): FreeSet | undefined =>
  freeSets(program).find(
    (set) => set.elements.length === elements.length && set.elements.every((v) => elements.includes(v)),
  );

/** Returns the constants that list subsets of one of the `free` sets. */
export function listedQuorums(program: Program, free: readonly FreeSet[]): readonly ListedQuorums[] {
  return givenSets(program).flatMap((set) => {
    const of = free.find((f) => areSubsets(makeSet(set.elements), f));
    return of === undefined ? [] : [{ ...set, of }];
  });
}

/** Whether the expression chooses among subsets, as majorities are chosen, or among listed quorums. */
export function choosesQuorums(program: Program, e: Expr): boolean {
  const listed = listedQuorums(program, freeSets(program)).map((q) => q.definition);
  const test = reaches((x) => (x.kind === "apply" && listed.includes(x.definition)) || chosenFrom(x) !== null);
  return test(program, e);
}

/** Whether every set in `a` intersects every set in `b`. */
export const haveCommonMembers = (a: readonly Value[], b: readonly Value[]): boolean =>
  a.every((p) => b.every((q) => isSet(p) && isSet(q) && p.elements.some((v) => isElement(v, q))));

/** Whether `value` is a set of non-empty subsets of the free set. */
export function areSubsets(value: Value, { elements }: FreeSet): boolean {
  const whole = makeSet(elements);
  const isSubset = (q: Value): boolean =>
    isSet(q) && q.elements.length > 0 && q.elements.every((v) => isElement(v, whole));
  return isSet(value) && value.elements.every(isSubset);
}

/** Returns the constants whose values are non-empty sets. */
const givenSets = (program: Program): readonly FreeSet[] =>
  givenValues(program).flatMap(({ value, ...given }) =>
    isSet(value) && value.elements.length > 0 ? [{ kind: "set", ...given, elements: value.elements }] : [],
  );

/** A constant with a literal value, usually from the configuration. */
export interface GivenValue {
  readonly definition: DefId;
  readonly name: string;
  readonly value: Value;
}

/** Returns the constants with literal values. It leaves out aliases, and the definitions of an INSTANCE other than its
 *  sets of strings and its sets of sets, which may be quorums. */
export function givenValues(program: Program): readonly GivenValue[] {
  return program.definitions.flatMap((definition) => {
    const { id, name, parameters, body } = definition;
    const value = parameters.length === 0 && body.kind !== "apply" ? givenValue(program, body) : null;
    if (value === null) return [];
    const isListed =
      (isSet(value) && value.elements.every(isSet)) || stringSets(program).some((set) => set.definition === id);
    const isFromInstance = name.includes("!");
    const isKept = !isFromInstance || (isListed && program.namespace.definitions.has(id));
    return isKept ? [{ definition: id, name: claimedName(program, definition), value }] : [];
  });
}

/** Evaluates a constant, or a set or tuple of constants such as `{{a1, a2}, {a1, a3}}`; null for any other
 *  expression. */
function givenValue(program: Program, e: Expr): Value | null {
  if (e.kind === "literal") return e.value;
  if (e.kind === "apply" && e.arguments.length === 0) {
    const { body } = program.definitions[e.definition];
    return body.kind === "literal" ? body.value : null;
  }
  if (e.kind !== "set" && e.kind !== "tuple") return null;
  const elements = e.elements.map((x) => givenValue(program, x));
  if (elements.includes(null)) return null;
  return (e.kind === "set" ? makeSet : makeTuple)(elements.filter((v) => v !== null));
}

const isModel = (value: Value): value is ModelValue => typeof value === "object" && value.kind === "model";

const isSet = (value: Value): value is SetValue => typeof value === "object" && value.kind === "set";

/** Whether one of the elements occurs in the value. */
export function mentions(value: Value, elements: ReadonlySet<Value>): boolean {
  if (typeof value !== "object" || value.kind === "model") return elements.has(value);
  // a function from strings has the form of a record
  if (value.kind === "record" && value.fields.some((field) => elements.has(field))) return true;
  return somePart(value, (part) => mentions(part, elements));
}
