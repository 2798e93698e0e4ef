import { equalValues } from "../../../core/value/compare.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import type { Interchange } from "./asymmetry.ts";
import { attempt } from "./demand.ts";
import { Failure, isStackOverflow, type Site } from "./failure.ts";
import { cursor, finiteSet, force, set, showOutcome } from "./force.ts";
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

/** The maximum number of candidates that one CHOOSE compares; with more, it counts as breaking symmetry. */
const maxCandidates = 100_000;

/** Evaluates a CHOOSE, and rejects it unless it gives the same element under every permutation. */
export function chosen(machine: SymmetricMachine, from: Outcome, test: Test, site: Site): Value {
  const [first, ...others] = candidatesOf(machine, from, test, site);
  if (first === undefined) throw withoutWitness(from, site);
  return others.length === 0 ? first : machine.refuse("the CHOOSE", site);
}

/**
 * Evaluates `body` on the result of a CHOOSE, and rejects it unless the value is the same for the choices under all
 * permutations. If the CHOOSE fails, the error is raised only when `body` uses it.
 */
export function withChosen(
  machine: SymmetricMachine,
  set: () => Outcome,
  test: Test,
  body: (choice: Value | Thunk) => Outcome,
  site: Site,
): Outcome {
  const failing = (failure: Failure): Outcome =>
    body(
      new Thunk(() => {
        throw failure;
      }),
    );
  const found = attempt<readonly Value[] | Failure>(
    () => {
      const from = set();
      const candidates = candidatesOf(machine, from, test, site);
      return candidates.length === 0 ? withoutWitness(from, site) : candidates;
    },
    (failure) => failure,
  );
  if (found instanceof Failure) return failing(found);
  const value = body(found[0]);
  if (found.length === 1) return value;
  const others = found.slice(1).map((other) => () => body(other));
  return requireSameResult(machine, value, others, "the CHOOSE", site);
}

/** Evaluates FoldSet, and rejects it unless the result is the same under every permutation. */
export function foldInAnyOrder(
  machine: SymmetricMachine,
  step: (element: Value, accumulator: Value) => Outcome,
  base: Outcome,
  elements: Outcome,
  site: Site,
): Value {
  const start = force(base, site);
  const fold = (list: readonly Value[]): Value =>
    list.reduce((accumulator, element) => force(step(element, accumulator), site), start);
  const listed = finiteSet(elements, "FoldSet", site);
  if (!machine.interchange.moves(listed)) return fold(listed.elements);
  const [order, ...others] = machine.interchange.orders(listed.elements);
  return requireSameResult(
    machine,
    fold(order),
    others.map((other) => () => fold(other)),
    "the fold over a set",
    site,
  );
}

/** Returns the value, and rejects it if a permutation changes it, since its text would then break symmetry. */
export function unmoved(machine: SymmetricMachine, value: Value, operator: string, site: Site): Value {
  return machine.interchange.moves(value) ? machine.refuse(operator, site) : value;
}

function requireSameResult(
  machine: SymmetricMachine,
  outcome: Outcome,
  others: readonly (() => Outcome)[],
  construct: string,
  site: Site,
): Value {
  return speculate(machine, construct, site, () => {
    const value = force(outcome, site);
    return others.every((other) => equalValues(value, force(other(), site))) ? value : machine.refuse(construct, site);
  });
}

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

/** Returns the result of a CHOOSE, followed by its results under other permutations; empty if there is no witness. */
function candidatesOf(machine: SymmetricMachine, from: Outcome, test: Test, site: Site): readonly Value[] {
  const elements = set(from, "CHOOSE", site);
  const list = elements instanceof LazySet ? cursor(elements, null, site) : new Cursor(elements.elements);
  for (let piece = list.next(); piece !== null; piece = list.next()) {
    const at = piece.findIndex((element) => test(element));
    if (at < 0) continue;
    const rest = piece;
    return speculate(machine, "the CHOOSE", site, () =>
      mayMove(elements, machine.interchange) ? inAllOrders(machine, rest.slice(at), list, test, site) : [rest[at]],
    );
  }
  return [];
}

/** Returns the first witness in each order. `start` begins with the first in the present order, and `list` continues it.
 *  CHOOSE stops at a witness or at an error, so an error matters only if some order has it before all witnesses. */
function inAllOrders(
  machine: SymmetricMachine,
  start: readonly Value[],
  list: Cursor,
  test: Test,
  site: Site,
): readonly Value[] {
  const stops = [start[0]];
  const failing = new Set<Value>();
  let seen = 0;
  for (let piece: readonly Value[] | null = start.slice(1); piece !== null; piece = list.next()) {
    for (const element of piece) {
      if (++seen > maxCandidates) machine.refuse("the CHOOSE", site);
      const isWitness = attempt<boolean | null>(
        () => test(element),
        () => null,
      );
      if (isWitness !== false) stops.push(element);
      if (isWitness === null) failing.add(element);
    }
  }
  const firsts = stops.length === 1 ? stops : machine.interchange.firsts(stops);
  return firsts.some((element) => failing.has(element)) ? machine.refuse("the CHOOSE", site) : firsts;
}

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
