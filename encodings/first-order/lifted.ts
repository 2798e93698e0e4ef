// The values of the first-order encoding ("lifted" values), and the basic operations on them. A lifted value describes
// a TLA+ value by SMT-LIB terms and by functions that build such terms.
// Integers, sets and sequences are unbounded, and constants may be left open; see open-constants.ts.
// Where evaluation would fail, a lifted value is meaningless; failures.ts encodes that condition separately.
import { isBuiltIn, type Span } from "../../src/base/span.ts";
import {
  compareValues,
  domainList,
  equalValues,
  isFunction,
  KindMismatch,
  modelType,
  modelValue,
  rangeList,
  strictEqual,
  type Value,
} from "../../src/core/value/index.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import { all, any, choose, type Formula, iff, no, not, yes } from "./formula.ts";
import { sameKeyIndex } from "./key-index.ts";
import { setOfCases } from "./set-of-cases.ts";

/** Thrown if the first-order encoding gives no result, usually because it does not support an expression. The message
 *  is the reason. */
export class NotLifted extends Error {
  /** The innermost expression of the spec that was being encoded. */
  span: Span | undefined;

  constructor(reason: string, span?: Span) {
    super(reason);
    this.span = span;
  }
}

/** The reason of NotLifted for a query that exceeds a limit of the encoder. */
export const tooLarge = "the spec is too large";

/** Returns the result of `encode`. If that throws NotLifted without a place, the error gets this one. */
export function encodedAt<T>(span: Span, encode: () => T): T {
  try {
    return encode();
  } catch (error) {
    if (error instanceof NotLifted && span.file !== "" && !isBuiltIn(span)) error.span ??= span;
    throw error;
  }
}

/** The value of an expression for all sizes of the parameter sets. */
export type Lifted =
  /** A concrete value that contains no element of a parameter set. */
  | { readonly kind: "ground"; readonly value: Value }
  | { readonly kind: "truth"; readonly holds: Formula }
  /** `memberOf` names a set that contains it wherever the formulas that are built from it matter. */
  | { readonly kind: "integer"; readonly term: Formula; readonly memberOf?: string }
  | LiftedElement
  /** The value whose condition holds; exactly one does. `code`: its term in an enumeration sort. */
  | {
      readonly kind: "cases";
      readonly branches: readonly Branch<Single>[];
      readonly code?: { readonly sort: string; readonly term: Formula };
    }
  | LiftedSet
  | LiftedFunction;

/** A value that is not split into cases. Code that branches on the kind of a value takes this type, and gets it from
 *  `each`, `test` or `termOf`: otherwise "cases" would silently fall into its last branch. */
export type Single = Exclude<Lifted, { readonly kind: "cases" }>;

/** An element of a parameter set, or a quorum. */
export interface LiftedElement {
  readonly kind: "element";
  readonly sort: string;
  readonly term: Formula;
  /** The members of a quorum; null for any other element. */
  readonly members: LiftedSet | null;
  /** Whether the elements are strings, not model values. */
  readonly isString: boolean;
  /** For strings: makes the query assume that no element is this one. Returns false if a configured element is. */
  exclude?(text: string): boolean;
}

/** One case of a value: `value`, if `when` holds. */
export interface Branch<T extends Lifted = Lifted> {
  readonly when: Formula;
  readonly value: T;
}

/** A set, given by builders of the formulas for membership and quantification. */
export interface LiftedSet {
  readonly kind: "set";
  has(value: Lifted): Formula;
  /** Returns the formula that some element passes the test. */
  some(test: (value: Lifted) => Formula): Formula;
  /** Like `some`, but Skolemizes the element, so it also works for sets of functions and of sets. Valid only in a
   *  positive position of a satisfiability query. */
  pick(test: (value: Lifted) => Formula): Formula;
  /** Like `pick`, with a disjunct for each element. */
  split?(test: (value: Lifted) => Formula): Formula;
  /** An under-approximation of `some` that tests only a few elements, for sets that cannot be quantified over. */
  sample(test: (value: Lifted) => Formula): Formula;
  /** Returns an element that passes the test, which may be any such element. It is meaningless if there is none. */
  choose(test: (value: Lifted) => Formula, chooser: Chooser): Lifted;
  /** An arbitrary element that depends on arguments of these sorts. It may also lie outside the set. */
  arbitrary(parameters: readonly string[]): (args: readonly Formula[]) => Lifted;
  /** Returns an encoding of the elements as terms, which are equal exactly for equal elements. */
  code(): Code;
  /** Returns the possible elements, if they are finitely many and known. Each has the condition under which it is an
   *  element, and is meaningless elsewhere. Several may be equal. */
  cover?(): readonly Branch[] | undefined;
  /** The set is finite for all values of the bound variables, even where its expression is not evaluated. */
  readonly isFinite?: boolean;
  /** Returns the number of elements if the set is finite and it is known. */
  size?(): Formula | undefined;
  /** All elements are known to be integers. */
  readonly isIntegers?: boolean;
  /** The set is `1..length`, with a length that is not negative. */
  readonly length?: Formula;
  /** The set is `low..high`. */
  readonly bounds?: { readonly low: Formula; readonly high: Formula };
  /** The set is the union of these. */
  readonly parts?: readonly [LiftedSet, LiftedSet];
  /** The set is `{at(x) : x \in domain}`. */
  readonly imageOf?: { readonly domain: LiftedSet; at(x: Lifted): Lifted };
  /** Returns the filters and unions from which the set was built, as one union of filters. */
  summands?(): readonly Summand[];
}

/** The set `{x \in set : keeps(x)}`. */
export interface Summand {
  readonly set: LiftedSet;
  keeps(value: Lifted): Formula;
}

/** The choices from which `LiftedSet.choose` builds an element. */
export interface Chooser {
  /** Returns a term that satisfies `holds` if any value of the sort does. */
  witness(sort: string, holds: (term: Formula) => Formula): Formula;
  /** Returns the value of any one of the options whose conditions hold. It is meaningless if none does. */
  oneOf(options: readonly { readonly when: Formula; value(): Lifted }[]): Lifted;
}

/** An encoding of values as tuples of terms of these sorts. */
export interface Code {
  readonly sorts: readonly string[];
  of(value: Lifted): readonly Formula[];
}

/** A function, tuple or record. `at` is meaningless outside the domain. */
export interface LiftedFunction {
  readonly kind: "function";
  readonly domain: LiftedSet;
  /** The sorted keys of a tuple or record; null if the domain is not a list of ground values. */
  readonly keys: readonly Value[] | null;
  at(key: Lifted): Lifted;
  /** For a sequence in the state: asserts that each of its items has a first occurrence. */
  assumeFirstOccurrences?(): void;
}

export const ground = (value: Value): Lifted => ({ kind: "ground", value });

/** The placeholder for an undefined value. It equals no other value, and occurs only where evaluation fails. */
export const nothing: Lifted = ground(modelValue("no value"));

export const truth = (holds: Formula): Lifted => ({ kind: "truth", holds });

export const isBoolean = (v: Single): boolean =>
  v.kind === "truth" || (v.kind === "ground" && typeof v.value === "boolean");

/** Merges guarded values, of which exactly one condition holds, into one value. Returns `nothing` if no condition can
 *  hold. */
export function cases(branches: readonly Branch[]): Lifted {
  const only = branches.find(({ when }) => when === yes)?.value;
  if (only?.kind === "cases" && only.code !== undefined) return only; // flattening would lose its code
  const flat = branches.flatMap(({ when, value }): readonly Branch<Single>[] =>
    value.kind === "cases"
      ? value.branches.map((branch) => ({ when: all([when, branch.when]), value: branch.value }))
      : [{ when, value }],
  );
  spend(ticks.symbolicValue * flat.length);
  const possible = flat.filter(({ when }) => when !== no);
  const certain = possible.find(({ when }) => when === yes);
  if (certain !== undefined) return certain.value;
  if (possible.length === 0) return nothing;
  if (possible.every(({ value }) => isBoolean(value)))
    return truth(any(possible.map(({ when, value }) => all([when, truthOf(value)]))));
  if (possible.length === 1) return possible[0].value;
  const merged: Lifted = { kind: "cases", branches: possible };
  if (
    possible.some(({ value }) => value.kind === "integer") &&
    possible.every((branch) => integerTerm(branch.value) !== null)
  )
    return { kind: "integer", term: termOf(merged, (v) => integerTerm(v) ?? "0") };
  return merged;
}

/** Like `cases`, but the conditions are only disjoint, and all may be false. The last case then applies, so that
 *  exactly one still holds: `test` relies on that, and even a meaningless value may occur in a cover or an axiom. */
export function partialCases(branches: readonly Branch[]): Lifted {
  const possible = branches.filter(({ when }) => when !== no);
  const rest = not(any(possible.slice(0, -1).map(({ when }) => when)));
  if (possible.some(({ when }) => when === yes)) return cases(possible);
  return cases(possible.map((branch, i) => (i === possible.length - 1 ? { ...branch, when: rest } : branch)));
}

/** Applies `f` to each case of the value, and merges the results. */
export const each = (value: Lifted, f: (value: Single) => Lifted): Lifted =>
  value.kind === "cases" ? cases(value.branches.map(({ when, value: v }) => ({ when, value: f(v) }))) : f(value);

/** Returns the formula that the value passes the test `f`, which is applied to each case. */
export function test(value: Lifted, f: (value: Single) => Formula): Formula {
  if (value.kind !== "cases") return f(value);
  const passes = value.branches.map((branch) => f(branch.value));
  const [first] = passes;
  if (passes.every((p) => p === first)) return first; // one of the cases holds
  return any(value.branches.map(({ when }, i) => all([when, passes[i]])));
}

/** Returns the formula of a Boolean value. Throws NotLifted for any other value. */
export function truthOf(value: Lifted): Formula {
  return test(value, (v) => {
    if (v.kind === "truth") return v.holds;
    if (v.kind === "ground" && typeof v.value === "boolean") return v.value ? yes : no;
    throw new NotLifted("a formula has a non-Boolean value");
  });
}

/** Like `truthOf`, but false in the cases that are not Booleans, if there are others. See `isNotBoolean`. */
export const partialTruthOf = (value: Lifted): Formula =>
  value.kind === "cases" && value.branches.some((branch) => isBoolean(branch.value))
    ? test(value, (v) => (isBoolean(v) ? truthOf(v) : no))
    : truthOf(value);

/** Returns the conjunction of a test of each item. It stops at the first that is `no`, as TLC does when it compares two
 *  records: their later fields may be of different kinds. */
export function allUntilFalse<T>(items: readonly T[], holds: (item: T, i: number) => Formula): Formula {
  const results: Formula[] = [];
  for (const [i, item] of items.entries()) {
    results.push(holds(item, i));
    if (results.at(-1) === no) break;
  }
  return all(results);
}

/** Returns the ground values that the value may have, each with its condition; null if some case is not ground. */
export function groundCases(value: Lifted): readonly { readonly when: Formula; readonly value: Value }[] | null {
  if (value.kind === "ground") return [{ when: yes, value: value.value }];
  if (value.kind === "truth")
    return [
      { when: value.holds, value: true },
      { when: not(value.holds), value: false },
    ];
  if (value.kind !== "cases") return null;
  const branches = value.branches.map((branch) =>
    groundCases(branch.value)?.map((v) => ({ ...v, when: all([branch.when, v.when]) })),
  );
  return branches.includes(undefined) ? null : branches.flatMap((branch) => branch ?? []);
}

/** Returns one if-then-else term that selects the `term` of the case that holds. */
export function termOf(value: Lifted, term: (value: Single) => Formula): Formula {
  if (value.kind !== "cases") return term(value);
  const terms = value.branches.map((branch) => termOf(branch.value, term));
  return terms.reduceRight((other, then, i) =>
    i === terms.length - 1 ? then : choose(value.branches[i].when, then, other),
  );
}

/** Returns the term of an integer; null for any other value. */
export function integerTerm(v: Single): Formula | null {
  if (v.kind === "integer") return v.term;
  if (v.kind !== "ground" || (typeof v.value !== "number" && typeof v.value !== "bigint")) return null;
  return v.value < 0 ? `(- ${-v.value})` : String(v.value);
}

/** Returns the one term that stands for the value, if it has one. */
export function scalarTerm(v: Lifted): { readonly sort: string; readonly term: Formula } | undefined {
  if (v.kind === "integer") return { sort: "Int", term: v.term };
  if (v.kind === "cases") return v.code;
  return v.kind === "element" ? v : undefined;
}

/** Returns the cover of a union of sets, if each has one. */
export function coverOf(sets: readonly LiftedSet[]): readonly Branch[] | undefined {
  const covers = sets.map((set) => set.cover?.());
  return covers.includes(undefined) ? undefined : covers.flatMap((cover) => cover ?? []);
}

/** Returns the cover of the elements that satisfy the condition. */
export const restricted = (
  cover: readonly Branch[] | undefined,
  condition: (value: Lifted) => Formula,
): readonly Branch[] | undefined =>
  cover?.map(({ when, value }) => ({ when: all([when, condition(value)]), value })).filter(({ when }) => when !== no);

/** Returns the value as a function; null if it is not one. */
export function functionOf(value: Single): LiftedFunction | null {
  if (value.kind === "function") return value;
  if (value.kind !== "ground" || !isFunction(value.value)) return null;
  return withKeys(domainList(value.value), rangeList(value.value).map(ground));
}

/** Builds a tuple, a record or any other function with these ground keys. */
export function withKeys(given: readonly Value[], values: readonly Lifted[]): LiftedFunction {
  const sorted = given.map((key, i) => ({ key, value: values[i] })).sort((a, b) => compareValues(a.key, b.key));
  const keys = sorted.map(({ key }) => key);
  return {
    kind: "function",
    keys,
    domain: listed(keys.map(ground), null),
    at(key) {
      const branches = sorted.map((entry) => ({ when: same(key, ground(entry.key)), value: entry.value }));
      const isKey = groundCases(key)?.every(({ value }) => keys.some((k) => equalValues(k, value)));
      return isKey === true ? cases(branches) : partialCases(branches);
    },
  };
}

/** Builds the set of these elements. Without `declare`, no arbitrary element can be chosen from it. */
export function listed(elements: readonly Lifted[], declare: Declare | null): LiftedSet {
  // an element is encoded by its index, for which a Boolean suffices if there are only two
  const sort = elements.length > 2 ? "Int" : "Bool";
  const indexTerm = (i: number): Formula => {
    if (sort === "Int") return String(i);
    return i === 0 ? yes : no;
  };
  const some = (check: (value: Lifted) => Formula): Formula => any(elements.map(check));
  const last = elements.length - 1;
  const indexOf = (value: Lifted): Formula =>
    elements.slice(0, -1).reduceRight((other, e, i) => choose(same(e, value), indexTerm(i), other), indexTerm(last));
  return {
    kind: "set",
    cover: () => elements.map((value) => ({ when: yes, value })),
    isFinite: true,
    isIntegers: elements.every((e) => e.kind !== "cases" && integerTerm(e) !== null),
    ...(elements.every((e, i) => e.kind === "ground" && e.value === i + 1) ? { length: String(elements.length) } : {}),
    has: (value) => any(elements.map((e) => same(e, value))),
    some,
    pick: some,
    sample: some,
    choose: (check, { oneOf }) => oneOf(elements.map((e) => ({ when: check(e), value: () => e }))),
    arbitrary(parameters) {
      if (elements.length === 0 || declare === null) throw new NotLifted("a value is chosen from an empty set");
      if (elements.length === 1) return () => elements[0];
      const chosen = declare(parameters, sort);
      return (args) => {
        const conditions = elements.slice(1).map((_, i) => iff(chosen(args), indexTerm(i)));
        const branches = elements.map((value, i) => ({ when: conditions[i] ?? not(any(conditions)), value }));
        return cases(branches);
      };
    },
    code: () => ({
      sorts: elements.length < 2 ? [] : [sort],
      of: (value) => (elements.length < 2 ? [] : [indexOf(value)]),
    }),
  };
}

/** Declares an uninterpreted function with these parameter sorts, and returns a builder of its applications. */
export type Declare = (parameters: readonly string[], result: string) => (args: readonly Formula[]) => Formula;

/** Returns the value as a set. Throws NotLifted if it is not one. */
export function setOf(value: Lifted, declare: Declare | null = null): LiftedSet {
  if (value.kind === "set") return value;
  if (value.kind === "element" && value.members !== null) return value.members;
  if (value.kind === "ground" && typeof value.value === "object" && value.value.kind === "set")
    return listed(value.value.elements.map(ground), declare);
  if (value.kind !== "cases") throw new NotLifted("a non-set value is used as a set");
  return setOfCases(value.branches.map((branch) => ({ when: branch.when, set: setOf(branch.value, declare) })));
}

/** Throws NotLifted. It can stand where an expression is needed. */
export function notEncodable(reason: string): never {
  throw new NotLifted(reason);
}

/** Returns the result of `encode`; null if it throws NotLifted. */
export function unlessNotLifted<T>(encode: () => T): T | null {
  try {
    return encode();
  } catch (error) {
    if (error instanceof NotLifted) return null;
    throw error;
  }
}

/** Returns the formula that `a` is a subset of `b`. */
export const within = (a: LiftedSet, b: LiftedSet): Formula => not(a.some((v) => not(b.has(v))));

export const isSet = (v: Single): boolean => kindOf(v) === "set";

/** Membership in a set whose elements are of another kind: false for an untyped model value. Throws NotLifted for any
 *  other value, for which TLC reports an error. */
export const foreignMember = (v: Single): Formula =>
  kindOf(v) === "model" && !isTyped(v) ? no : notEncodable("values of different kinds are compared");

/** Returns the formula that two values are equal. Throws NotLifted if TLC could not compare them. */
export function same(a: Lifted, b: Lifted): Formula {
  spend(ticks.symbolicValue);
  if (a.kind === "cases" && b.kind === "cases" && a.code !== undefined && a.code.sort === b.code?.sort)
    return a.code.term === b.code.term ? yes : `(= ${a.code.term} ${b.code.term})`;
  if (a.kind === "cases") return test(a, (v) => same(v, b));
  if (b.kind === "cases") return test(b, (v) => same(a, v));
  if (a.kind === "element" && b.kind === "element" && a.sort === b.sort)
    return a.term === b.term ? yes : `(= ${a.term} ${b.term})`;
  const byIndex = sameKeyIndex(a, b);
  if (byIndex !== undefined) return byIndex;
  const [kind, other] = [kindOf(a), kindOf(b)];
  if (kind === "model" || other === "model") {
    if (a.kind === "ground" && b.kind === "ground") return sameGround(a.value, b.value);
    if (kind !== other && (isTyped(a) || isTyped(b)))
      throw new NotLifted("a typed model value is compared with another value");
    return no;
  }
  if (kind !== other) throw new NotLifted("values of different kinds are compared");
  if (kind === "string" && a.kind === "element") return sameString(a, b);
  if (kind === "string" && b.kind === "element") return sameString(b, a);
  if (a.kind === "ground" && b.kind === "ground") return sameGround(a.value, b.value);
  if (kind === "boolean") return iff(truthOf(a), truthOf(b));
  if (kind === "number") return integerTerm(a) === integerTerm(b) ? yes : `(= ${integerTerm(a)} ${integerTerm(b)})`;
  if (kind === "set") return sameSets(a, b);
  const [f, g] = [functionOf(a), functionOf(b)];
  if (f === null || g === null) throw new NotLifted(`values of the kind ${kind} cannot be compared`);
  return sameFunctions(f, g);
}

/** Compares an element of an open set of strings with a string from elsewhere. `owner = "nobody"` is false if `owner` is in
 *  Node, and the claim gets the condition that Node does not contain "nobody". */
function sameString(element: LiftedElement, other: Single): Formula {
  const isExcluded = other.kind === "ground" && typeof other.value === "string" && element.exclude?.(other.value);
  return isExcluded === true ? no : notEncodable("an element may equal another string in the spec");
}

function sameSets(a: Single, b: Single): Formula {
  // two sets of the form `1..n` are compared by their lengths, unless both can be enumerated
  if (a.kind === "set" && b.kind === "set" && a.length !== undefined && b.length !== undefined)
    if (a.cover === undefined || b.cover === undefined)
      return a.length === b.length ? yes : `(= ${a.length} ${b.length})`;
  return all([within(setOf(a), setOf(b)), within(setOf(b), setOf(a))]);
}

function sameFunctions(f: LiftedFunction, g: LiftedFunction): Formula {
  const { keys } = f;
  if (keys === null) {
    const hasSameKeys = same(f.domain, g.domain);
    return hasSameKeys === no ? no : all([hasSameKeys, not(f.domain.some((k) => not(same(f.at(k), g.at(k)))))]);
  }
  if (g.keys !== null && !sameKeys(keys, g.keys)) return no;
  const hasSameKeys = g.keys === null ? same(f.domain, g.domain) : yes;
  return hasSameKeys === no
    ? no
    : all([hasSameKeys, allUntilFalse(keys, (k) => same(f.at(ground(k)), g.at(ground(k))))]);
}

/** Whether two sorted lists of keys are equal. Throws NotLifted unless they can be compared, which those of a tuple and
 *  a record cannot. */
export function sameKeys(keys: readonly Value[], others: readonly Value[]): boolean {
  if (keys.length === others.length && keys.every((key, i) => equalValues(key, others[i]))) return true;
  for (const key of keys) for (const other of others) sameGround(key, other);
  return false;
}

function sameGround(a: Value, b: Value): Formula {
  try {
    strictEqual(b, a); // TLC may refuse only one order of the operands, and callers do not keep it
    return strictEqual(a, b) ? yes : no;
  } catch (error) {
    if (error instanceof KindMismatch) throw new NotLifted("values of different kinds are compared");
    throw error;
  }
}

/** Whether the value is a typed model value, which TLC compares only with model values. */
const isTyped = (v: Single): boolean =>
  v.kind === "ground" && typeof v.value === "object" && v.value.kind === "model" && modelType(v.value) !== null;

type Kind = "model" | "boolean" | "number" | "string" | "set" | "function";

/** Returns the kind of a value. TLC compares values of different kinds only if one is a model value. */
function kindOf(v: Single): Kind {
  switch (v.kind) {
    case "truth":
      return "boolean";
    case "integer":
      return "number";
    case "element":
      return v.members !== null ? "set" : v.isString ? "string" : "model";
    case "set":
    case "function":
      return v.kind;
    case "ground": {
      const { value } = v;
      if (typeof value === "object") return value.kind === "model" || value.kind === "set" ? value.kind : "function";
      return typeof value === "boolean" || typeof value === "string"
        ? (typeof value as "boolean" | "string")
        : "number";
    }
  }
}
