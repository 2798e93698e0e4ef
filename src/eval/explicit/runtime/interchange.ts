import type { Span } from "../../../base/span.ts";
import { equalValues } from "../../../core/value/compare.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import type { OperatorCall } from "../evaluation-error.ts";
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

/** Which values may be exchanged for each other, and so stand in another order. Code that is generated with it refuses
 *  whatever depends on their order: everything else that TLA+ has treats exchanged values alike. */
export interface Interchange {
  /** Whether some exchange changes the value. */
  moves(value: Value): boolean;
  /** The values that come first in one order or another; the one that comes first as things are is the first. */
  firsts(values: readonly Value[]): readonly Value[];
  /** The values in all their orders, as things are at first. */
  orders(values: readonly Value[]): readonly (readonly Value[])[];
}

/** Thrown where an expression tells values apart that may be exchanged. `construct`: what does so, as in "the
 *  CHOOSE". */
export class Asymmetry extends Error {
  readonly construct: string;
  readonly span: Span;
  /** The operators on the way, innermost first, where the code keeps track of them. */
  readonly frames: OperatorCall[] = [];
  constructor(construct: string, span: Span) {
    super(`${construct} breaks symmetry`);
    this.construct = construct;
    this.span = span;
  }
}

/** The asymmetry as the user meets it: what an operator of a library does is said of its call. */
export function asCalled(asymmetry: Asymmetry): Asymmetry {
  const isBuiltIn = ({ file }: Span): boolean => file.startsWith("<");
  const call = isBuiltIn(asymmetry.span) ? asymmetry.frames.find(({ span }) => !isBuiltIn(span)) : undefined;
  return call === undefined ? asymmetry : new Asymmetry(call.name, call.span);
}

type Watched = Machine & { readonly interchange: Interchange };
type Test = (value: Value) => boolean;

/** So many candidates of one CHOOSE are compared; with more it counts as depending on their order. */
const mostCandidates = 100_000;

/** CHOOSE, if it chooses alike in every order. */
export function chosen(machine: Watched, from: Outcome, test: Test, site: Site): Value {
  const [first, ...others] = candidatesOf(machine, from, test, site);
  if (first === undefined) throw withoutWitness(from, site);
  return others.length === 0 ? first : machine.refuse("the CHOOSE", site);
}

/** The value of `body` for what CHOOSE chooses, if it is the same for all that it would choose in another order. A
 *  choice that fails does so only where `body` asks for it. */
export function withChosen(
  machine: Watched,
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
  return same(machine, value, others, "the CHOOSE", site);
}

/** FoldSet, if it comes to the same in every order. */
export function foldInAnyOrder(
  machine: Watched,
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
  return same(
    machine,
    fold(order),
    others.map((other) => () => fold(other)),
    "the fold over a set",
    site,
  );
}

/** The value, if it stays what it is in every exchange: its text tells values apart. */
export function unmoved(machine: Watched, value: Value, operator: string, site: Site): Value {
  return machine.interchange.moves(value) ? machine.refuse(operator, site) : value;
}

function same(
  machine: Watched,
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

/** Runs evaluations that a search without symmetry would not perform here. Their errors and effects are not the
 *  spec's, so they refuse the construct, and the search starts again without symmetry. */
function speculate<T>(machine: Watched, construct: string, site: Site, run: () => T): T {
  const { writes } = machine;
  try {
    const result = run();
    if (machine.writes === writes) return result;
  } catch (error) {
    if (!(error instanceof Failure || isStackOverflow(error))) throw error;
  }
  return machine.refuse(construct, site);
}

/** What CHOOSE chooses, and then what it would choose in other orders; empty if there is no witness. */
function candidatesOf(machine: Watched, from: Outcome, test: Test, site: Site): readonly Value[] {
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
  machine: Watched,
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
      if (++seen > mostCandidates) machine.refuse("the CHOOSE", site);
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

/** Whether some exchange may change an element of the set; a lazy one is judged by the sets that it is made of. */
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
