// The operators that depend on the order of values (CHOOSE, folds and SetToSeq), as they run under SYMMETRY. Each
// permutation defines an order, and the "real order" is that of the identity. An operator computes its variants: its
// results in all orders. If they differ, `OrderComparison` repeats the whole evaluation in the other orders; see
// NOTE(orders). `machine.refuse` gives up the symmetry instead.
import { isStackOverflow } from "../../../base/is-stack-overflow.ts";
import { choiceOrderOf } from "../../../core/value/choice-order.ts";
import { compareValues, equalValues } from "../../../core/value/compare.ts";
import { makeTuple } from "../../../core/value/construct.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import type { Comparison, Interchange, Variants } from "./asymmetry.ts";
import { attempt } from "./demand.ts";
import { Failure, type Site } from "./failure.ts";
import { cursor, force, set, showOutcome } from "./force.ts";
import { inChoiceOrder, listedInChoiceOrder } from "./in-choice-order.ts";
import { Cursor, LazySet, type Outcome } from "./lazy.ts";
import {
  CombinedSet,
  FilteredSet,
  FunctionSet,
  InfiniteSet,
  Interval,
  PowerSet,
  ProductSet,
  RecordSet,
  SequenceSet,
  UnionSet,
} from "./lazy-sets.ts";
import type { Machine } from "./machine.ts";
import { Thunk } from "./thunk.ts";

type SymmetricMachine = Machine & { readonly interchange: Interchange };
type Test = (value: Value) => boolean;
/** The result of a CHOOSE in some order. */
type Candidate = Value | Failure;

/** The maximum number of candidates that one CHOOSE compares; with more, it counts as breaking symmetry. */
const maxCandidates = 100_000;

/** Evaluates a CHOOSE in the current order. */
export function chosen(machine: SymmetricMachine, from: Outcome, test: Test, site: Site): Value {
  const candidate = resolve(machine, candidatesOf(machine, from, test, site), "the CHOOSE", site);
  if (candidate instanceof Failure) throw candidate;
  return candidate;
}

/** Evaluates `body` on the result of a CHOOSE. If the CHOOSE fails, the error is raised only when `body` uses it. */
export function withChosen(
  machine: SymmetricMachine,
  set: () => Outcome,
  test: Test,
  body: (choice: Value | Thunk) => Outcome,
  site: Site,
): Outcome {
  const failing = (failure: Failure): Thunk =>
    new Thunk(() => {
      throw failure;
    });
  const candidates = attempt(() => candidatesOf(machine, set(), test, site), singleVariant<Candidate>);
  const evaluate = (candidate: Candidate): Outcome =>
    body(candidate instanceof Failure ? failing(candidate) : candidate);
  return resolveResult(machine, candidates, evaluate, "the CHOOSE", site);
}

/** Evaluates FoldSet in the current order. */
export function foldInAnyOrder(
  machine: SymmetricMachine,
  step: (element: Value, accumulator: Value) => Outcome,
  base: Outcome,
  elements: Outcome,
  site: Site,
): Value {
  const start = force(base, site);
  const listed = listedInChoiceOrder(machine, elements, "FoldSet", site);
  const add = (accumulator: Value, element: Value): Value => force(step(element, accumulator), site);
  if (!machine.interchange.moves(listed)) return listed.elements.reduce(add, start);
  const fold = (order: readonly number[]): Value =>
    order.reduce<Value>((sum, i) => add(sum, listed.elements[i]), start);
  const orders = machine.interchange.orders(listed.elements, comparisonOf(machine));
  return force(resolveResult(machine, orders, fold, "the fold over a set", site), site);
}

/** Evaluates SetToSeq in the current order. */
export function sequenceInAnyOrder(machine: SymmetricMachine, from: Outcome, site: Site): Value {
  const listed = listedInChoiceOrder(machine, from, "SetToSeq", site);
  if (!machine.interchange.moves(listed)) return makeTuple(listed.elements);
  const order = resolve(machine, machine.interchange.orders(listed.elements, comparisonOf(machine)), "SetToSeq", site);
  return makeTuple(order.map((i) => listed.elements[i]));
}

/** Returns the value, and rejects it if a permutation changes it, since its text would then break symmetry. */
export function unmoved(machine: SymmetricMachine, value: Value, operator: string, site: Site): Value {
  return machine.interchange.moves(value) ? machine.refuse(operator, site) : value;
}

const comparisonOf = ({ program }: Machine): Comparison => choiceOrderOf(program)?.compare ?? compareValues;

const singleVariant = <T>(result: T): Variants<T> => ({ all: [result], indexes: [] });

/** Returns the result in the order that is being evaluated. */
function currentVariant<T>({ orders }: SymmetricMachine, { all, indexes }: Variants<T>): T {
  return orders === null || all.length === 1 ? all[0] : all[indexes[orders.permutation]];
}

/** Returns the variant of the current order. If there are others, the whole evaluation must be compared for them. */
function resolve<T>(machine: SymmetricMachine, variants: Variants<T>, construct: string, site: Site): T {
  if (variants.all.length > 1) {
    if (machine.orders === null) return machine.refuse(construct, site);
    machine.orders.record(variants.indexes, construct, machine.spans[site]);
  }
  return currentVariant(machine, variants);
}

/** Evaluates the variant of the current order. If all variants give the same value, as in a sum, the whole evaluation
 *  need not be repeated in other orders. This shortcut is abandoned as soon as an inner choice needs such a repetition,
 *  since a recursion would otherwise take exponential time. */
function resolveResult<T>(
  machine: SymmetricMachine,
  variants: Variants<T>,
  evaluate: (variant: T) => Outcome,
  construct: string,
  site: Site,
): Outcome {
  const current = currentVariant(machine, variants);
  if (variants.all.length === 1) return evaluate(current);
  const choices = machine.orders?.choices;
  const outcome = attempt<Outcome | Failure>(
    () => evaluate(current),
    (failure) => failure,
  );
  if (!(outcome instanceof Failure)) {
    const commonValue = (): Value | null => {
      if (mustStayLazy(machine, outcome)) return null;
      const value = force(outcome, site);
      const isSame = (other: Outcome): boolean =>
        !mustStayLazy(machine, other) && equalValues(value, force(other, site));
      const agrees = (other: T): boolean => machine.orders?.choices === choices && isSame(evaluate(other));
      return variants.all.every((other) => other === current || agrees(other)) ? value : null;
    };
    const common = speculate(machine, construct, site, () => attempt(commonValue, () => null));
    if (common !== null) return common;
  }
  resolve(machine, variants, construct, site);
  if (outcome instanceof Failure) throw outcome;
  return outcome;
}

/** A membership test may fail for a lazy set and succeed for its value; see NOTE(hidden-errors). A lazy function may
 *  have such a set as its domain. */
const mustStayLazy = ({ interchange }: SymmetricMachine, outcome: Outcome): boolean =>
  interchange.findsHiddenErrors === true &&
  typeof outcome === "object" &&
  (outcome.kind === "lazy-set" || (outcome.kind === "lazy-function" && outcome.domain.kind === "lazy-set"));

/**
 * Runs evaluations that a search without symmetry would not perform here. Their errors and effects are not the spec's,
 * so either rejects the construct, and the search restarts without symmetry.
 */
function speculate<T>(machine: SymmetricMachine, construct: string, site: Site, run: () => T): T {
  const { writes } = machine;
  try {
    const result = run();
    if (machine.writes === writes) return result;
  } catch (error) {
    if (!(error instanceof Failure || isStackOverflow(error))) throw error;
  }
  return machine.refuse(construct, site);
}

/** Returns the results of a CHOOSE. In each order it stops at the first witness, or at an earlier error. A choice among
 *  twins is recorded here, which saves listing its results for a large group. */
function candidatesOf(machine: SymmetricMachine, from: Outcome, test: Test, site: Site): Variants<Candidate> {
  const elements = set(from, "CHOOSE", site);
  const ordered = inChoiceOrder(machine, elements, "CHOOSE", site);
  const list = ordered instanceof LazySet ? cursor(ordered, null, site) : new Cursor(ordered.elements);
  for (let chunk = list.next(); chunk !== null; chunk = list.next()) {
    for (let at = 0; at < chunk.length; at++) {
      const first = stopAt(chunk[at], test);
      if (first === null) continue;
      const currentChunk = chunk;
      return speculate(machine, "the CHOOSE", site, () =>
        mayMove(elements, machine.interchange)
          ? inAllOrders(machine, first, currentChunk.slice(at), list, test, site)
          : singleVariant(first),
      );
    }
  }
  return singleVariant(withoutWitness(from, site));
}

/** Returns the result of a CHOOSE that reaches this element, or null if it continues. */
function stopAt(element: Value, test: Test): Candidate | null {
  return attempt<Candidate | null>(
    () => (test(element) ? element : null),
    (failure) => failure,
  );
}

/** Returns the results of a CHOOSE in all orders, by testing the remaining elements too. `first` is the result in the
 *  real order. `start` begins with its element, and `list` continues `start`. */
function inAllOrders(
  machine: SymmetricMachine,
  first: Candidate,
  start: readonly Value[],
  list: Cursor,
  test: Test,
  site: Site,
): Variants<Candidate> {
  const stops = [start[0]];
  const results = [first];
  let seen = 0;
  for (let chunk: readonly Value[] | null = start.slice(1); chunk !== null; chunk = list.next()) {
    for (const element of chunk) {
      if (++seen > maxCandidates) machine.refuse("the CHOOSE", site);
      const result = stopAt(element, test);
      if (result === null) continue;
      stops.push(element);
      results.push(result);
    }
  }
  if (stops.length === 1) return singleVariant(first);
  if (machine.orders?.recordIfTwins(stops, "the CHOOSE", machine.spans[site]) === true) return singleVariant(first);
  const { all, indexes } = machine.interchange.firsts(stops, comparisonOf(machine));
  return { all: all.map((i) => results[i]), indexes };
}

/** The error of a CHOOSE that no element satisfies. */
function withoutWitness(from: Outcome, site: Site): Failure {
  return new Failure(site, (span) => evaluationDiagnostic("E506", { set: showOutcome(from) }, span));
}

/**
 * Whether some permutation may change an element of the set. A lazy set is decided from the sets that it is built from.
 */
function mayMove(from: Value | LazySet, interchange: Interchange): boolean {
  const some = (parts: readonly (Value | LazySet)[]): boolean => parts.some((part) => mayMove(part, interchange));
  if (!(from instanceof LazySet)) return interchange.moves(from);
  if (from instanceof Interval || from instanceof InfiniteSet) return false;
  if (from instanceof PowerSet || from instanceof SequenceSet || from instanceof FilteredSet) return some([from.base]);
  if (from instanceof FunctionSet) return some([from.domain, from.range]);
  if (from instanceof RecordSet) return some(from.sets);
  if (from instanceof ProductSet) return some(from.factors);
  if (from instanceof CombinedSet) return some([from.left, from.right]);
  return from instanceof UnionSet ? some(from.parts) : true;
}
