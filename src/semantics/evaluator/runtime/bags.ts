import { applyFunction, domainList, domainOf, isFunction, rangeList } from "../../../core/value/apply.ts";
import { emptyTuple, functionOfSorted } from "../../../core/value/construct.ts";
import { strictCompare } from "../../../core/value/strict.ts";
import { listed } from "../../../core/value/unlisted.ts";
import type { FunctionValue, RecordValue, TupleValue, Value } from "../../../core/value/value.ts";
import { comparing, type Site } from "./failure.ts";
import { finiteSet, force } from "./force.ts";
import { functionOperand } from "./functions.ts";
import type { Outcome } from "./lazy.ts";
import { requireAlike } from "./members.ts";
import { add, failOperand, integer, less, subtract } from "./scalars.ts";
import { requireComparable } from "./hidden-errors.ts";

// Bags are functions to integers above zero. As in TLC, only \oplus and BagCardinality insist on that; the others take
// functions whose values are integers where they are looked at.

type Bag = FunctionValue | RecordValue | TupleValue;

/** Whether it is a function to integers above zero. As in TLC there is an answer for every value: what is not a function
 *  is not a bag. */
export function isBag(outcome: Outcome, site: Site): boolean {
  if (typeof outcome !== "object" || outcome.kind === "lazy-set") return false;
  const value = listed(force(outcome, site));
  return isFunction(value) && rangeList(value).every((n) => (typeof n === "number" || typeof n === "bigint") && n > 0);
}

function bagOperand(outcome: Outcome, operator: string, site: Site): Bag {
  const value = listed(force(outcome, site));
  return isFunction(value) && isBag(value, site) ? value : failOperand(operator, value, "a bag", site);
}

export function bagToSet(bag: Outcome, site: Site): Value {
  return domainOf(functionOperand(bag, "BagToSet", site));
}

export function setToBag(outcome: Outcome, site: Site): Value {
  const { elements } = finiteSet(outcome, "SetToBag", site);
  return functionOfSorted(elements, new Array<Value>(elements.length).fill(1));
}

/** The count of an element; undefined if it is outside the domain. */
function countOf(element: Outcome, bag: Outcome, operator: string, site: Site): Value | undefined {
  const f = functionOperand(bag, operator, site);
  const value = force(element, site);
  const count = applyFunction(f, value);
  if (count !== undefined) return count;
  requireComparable([value], domainList(f));
  requireAlike(value, domainList(f), site);
  return undefined;
}

export const copiesIn = (element: Outcome, bag: Outcome, site: Site): Value =>
  integer(countOf(element, bag, "CopiesIn", site) ?? 0, "CopiesIn", site);

/** Membership in the domain, whatever the count. */
export const bagIn = (element: Outcome, bag: Outcome, site: Site): boolean =>
  countOf(element, bag, "BagIn", site) !== undefined;

export function bagCardinality(bag: Outcome, site: Site): Value {
  return rangeList(bagOperand(bag, "BagCardinality", site)).reduce((sum, n) => add(sum, n, site), 0);
}

/** Looks at the elements of both in ascending order, each with its copies on either side. */
function inStep(a: Bag, b: Bag, site: Site, look: (element: Value, inA?: Value, inB?: Value) => void): void {
  const [left, right] = [domainList(a), domainList(b)];
  const [copies, others] = [rangeList(a), rangeList(b)];
  requireComparable(left, right);
  comparing(site, () => {
    for (let i = 0, j = 0; i < left.length || j < right.length;) {
      const order = i === left.length ? 1 : j === right.length ? -1 : strictCompare(left[i], right[j]);
      if (order < 0) look(left[i], copies[i++]);
      else if (order > 0) look(right[j], undefined, others[j++]);
      else look(left[i], copies[i++], others[j++]);
    }
  });
}

function sum(a: Bag, b: Bag, site: Site): Bag {
  const [elements, copies]: [Value[], Value[]] = [[], []];
  inStep(a, b, site, (element, n, m) => {
    elements.push(element);
    copies.push(n === undefined || m === undefined ? (n ?? m ?? 0) : add(n, m, site));
  });
  return functionOfSorted(elements, copies);
}

/** B1 (+) B2 */
export function addBags(left: Outcome, right: Outcome, site: Site): Value {
  return sum(bagOperand(left, "(+)", site), bagOperand(right, "(+)", site), site);
}

/** B1 (-) B2 */
export function subtractBags(left: Outcome, right: Outcome, site: Site): Value {
  const [elements, copies]: [Value[], Value[]] = [[], []];
  inStep(functionOperand(left, "(-)", site), functionOperand(right, "(-)", site), site, (element, n, m = 0) => {
    const rest = n === undefined ? 0 : subtract(n, m, site);
    if (!less(0, rest, "(-)", site)) return;
    elements.push(element);
    copies.push(rest);
  });
  return functionOfSorted(elements, copies);
}

/** B1 \sqsubseteq B2 */
export function isSubBag(left: Outcome, right: Outcome, site: Site): boolean {
  return subtractBags(left, right, site) === emptyTuple;
}

/** The sum of a set of bags. */
export function bagUnion(outcome: Outcome, site: Site): Value {
  const bags = finiteSet(outcome, "BagUnion", site).elements.map((bag) => functionOperand(bag, "BagUnion", site));
  return bags.reduce<Bag>((a, b) => sum(a, b, site), emptyTuple);
}

/** The images under `map`, with the copies of all that have one image added up. */
export function bagOfAll(map: (element: Value) => Outcome, outcome: Outcome, site: Site): Value {
  const bag = functionOperand(outcome, "BagOfAll", site);
  const copies = rangeList(bag);
  return domainList(bag).reduce<Bag>(
    (images, element, i) => sum(images, functionOfSorted([force(map(element), site)], [copies[i]]), site),
    emptyTuple,
  );
}
