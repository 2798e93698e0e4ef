import type { DefId, Expr, Program } from "../../../src/core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../src/core/ir/reachable.ts";
import { makeSet, modelValue, printValue, type Value } from "../../../src/core/value/index.ts";
import { type FreeSet, listedQuorums, mentions } from "../free-sets.ts";
import type { OpenConstant } from "../open-constants.ts";
import { withValues } from "./with-values.ts";

/** The largest set whose majorities are listed. */
const maxListed = 8;

/** Returns the function that makes a constant larger or smaller by `change`, in this program or one that extends it. Listed
 *  majorities become those of the new size. Returns null if a set would be empty, would lose an element that the `formulas`
 *  name, or has other listed quorums. */
export function resizedBy(
  program: Program,
  formulas: readonly Expr[],
  constant: OpenConstant,
  change: number,
): ((program: Program) => Program) | null {
  const setTo = (value: Value) => (given: Program) => withValues(given, new Map([[constant.definition, value]]));
  if (constant.kind === "integer")
    return constant.value + change < constant.min ? null : setTo(constant.value + change);
  if (constant.elements.length + change <= 0) return null;
  if (constant.kind === "set") return resizedSet(program, formulas, constant, change);
  const { elements } = constant;
  return setTo(makeSet(resized(elements, change, (n) => Math.max(...elements) + n)));
}

function resizedSet(
  program: Program,
  formulas: readonly Expr[],
  set: FreeSet,
  change: number,
): ((program: Program) => Program) | null {
  const elements = resized(set.elements, change, (n) => anotherElement(set, n));
  const values = new Map<DefId, Value>([[set.definition, makeSet(elements)]]);
  for (const quorums of listedQuorums(program, [set])) {
    const isSame = (listed: Value): boolean => printValue(listed) === printValue(makeSet(quorums.elements));
    const form = set.elements.length > maxListed ? -1 : majoritiesOf(set.elements).findIndex(isSame);
    if (form < 0) return null;
    values.set(quorums.definition, majoritiesOf(elements)[form]);
  }
  const dropped = new Set(set.elements.slice(elements.length));
  const changed = withValues(program, values);
  const parts = formulas.flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, changed))]);
  if (parts.some((e) => e.kind === "literal" && mentions(e.value, dropped))) return null;
  const added = elements.slice(set.elements.length).flatMap((v) => (typeof v === "string" ? [] : [printValue(v)]));
  return (given) => ({ ...withValues(given, values), modelValues: [...given.modelValues, ...added] });
}

/** Drops the last elements, or appends `added(1)`, `added(2)`, ... */
const resized = (elements: readonly Value[], change: number, added: (n: number) => Value): readonly Value[] =>
  change < 0 ? elements.slice(0, change) : [...elements, ...Array.from({ length: change }, (_, i) => added(i + 1))];

/** Returns the n-th new element for the set. Its name is not an identifier, so no configuration has it. */
export function anotherElement({ name, elements }: FreeSet, n = 1): Value {
  const text = `another ${name}${n > 1 ? ` ${n}` : ""}`;
  return typeof elements[0] === "string" ? text : modelValue(text);
}

/** Returns the set of the smallest majorities, and that of all. */
function majoritiesOf(elements: readonly Value[]): readonly Value[] {
  const subsets = elements.reduce<(readonly Value[])[]>((found, v) => found.flatMap((s) => [s, [...s, v]]), [[]]);
  const least = Math.floor(elements.length / 2) + 1;
  const filters = [(size: number) => size === least, (size: number) => size >= least];
  return filters.map((passes) => makeSet(subsets.filter((s) => passes(s.length)).map((s) => makeSet(s))));
}
