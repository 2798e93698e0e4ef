import {
  booleanSet,
  emptySet,
  emptyTuple,
  makeTuple,
  recordOfSorted,
  nextInteger,
} from "../../../core/value/construct.ts";
import { exactText } from "../../../core/value/print.ts";
import { listed } from "../../../core/value/unlisted.ts";
import type { SetValue, Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { failConstruct, Failure, show, type Site } from "./failure.ts";
import { cursor, finiteSet, force, maxWithoutWitnesses, set, showOutcome } from "./force.ts";
import * as functions from "./functions.ts";
import type { LazySet, Outcome } from "./lazy.ts";
import { InfiniteSet, Interval } from "./lazy-sets.ts";
import { demand } from "./demand.ts";
import { found } from "./machine.ts";
import { keepListed, recalled, remembered, slotOf } from "./operation-cache.ts";
import * as bags from "./bags.ts";
import * as scalars from "./scalars.ts";
import * as sequences from "./sequences.ts";
import { narrowedEnds, narrowedSet } from "./narrow-interval.ts";
import { partialFunctionSet } from "./partial-function-set.ts";
import * as sets from "./sets.ts";
import { inChoiceOrder } from "./in-choice-order.ts";
import { chosen, foldInAnyOrder, sequenceInAnyOrder, unmoved, withChosen } from "./interchange.ts";
import { Thunk, UncachedThunk } from "./thunk.ts";
import { evaluated, requireListed } from "./unlisted.ts";
import { intervalSize } from "../../../core/value/sizes.ts";
import { spend } from "../../../runtime/work.ts";
import { excused } from "./branches.ts";
import { asKey } from "./memo.ts";
import { sizedSubsets } from "./sized-subsets.ts";
import { areScalars, hasFixedOrder, rejectInEveryOrder } from "./hidden-errors.ts";

function failChoose(from: Outcome, site: Site): never {
  throw new Failure(site, (span) => evaluationDiagnostic("E506", { set: showOutcome(from) }, span));
}

/** The parts of an element that is bound by a tuple pattern. */
function matchTuple(value: Value, size: number, pattern: string, site: Site): readonly Value[] {
  const whole = listed(value);
  if (typeof whole === "object" && whole.kind === "tuple" && whole.elements.length === size) return whole.elements;
  throw new Failure(site, (span) => evaluationDiagnostic("E524", { pattern, value: show(value) }, span));
}

/** Whether it is a tuple, but not of this length. */
function hasOtherLength(value: Value, size: number): boolean {
  const whole = listed(value);
  return typeof whole === "object" && whole.kind === "tuple" && whole.elements.length !== size;
}

/** An end of an interval that is run through. */
function intervalEnd(value: Outcome, site: Site): number | bigint {
  return scalars.integer(value, "..", site);
}

/** Rejects a loop over more than 2^53 integers, unless a replay supplies witnesses. */
function requireEnumerable(
  witnesses: readonly Value[] | null,
  low: number | bigint,
  high: number | bigint,
  site: Site,
): void {
  if (witnesses !== null || intervalSize(low, high) <= Number.MAX_SAFE_INTEGER) return;
  throw new Failure(site, (span) =>
    evaluationDiagnostic("E517", { set: `${low}..${high}`, size: "too many", limit: Number.MAX_SAFE_INTEGER }, span),
  );
}

/** The same for a choice of an action from a set that may be an interval. */
function requireEnumerableSet(choices: Outcome, site: Site): void {
  if (choices instanceof Interval) requireEnumerable(null, choices.low, choices.high, site);
}

/** Raises the error of enumerating an infinite set. */
function requireFinite(elements: SetValue | LazySet, site: Site): void {
  if (elements.kind === "lazy-set" && !elements.finite) elements.expand(site);
}

function memberOfInterval(value: Value, low: Outcome, high: Outcome, site: Site): boolean {
  if (typeof value === "number" && typeof low === "number" && typeof high === "number")
    return value >= low && value <= high;
  const [from, to] = [scalars.integer(low, "..", site), scalars.integer(high, "..", site)];
  if (typeof value === "number" || typeof value === "bigint") return value >= from && value <= to;
  return from <= to && sets.member(value, sets.interval(from, to, site), site);
}

const noCandidates: readonly number[] = [];

/** What is tried before the elements of an interval when a witness is searched; nothing for a short one. */
function candidates(witnesses: readonly Value[] | null, low: number | bigint, high: number | bigint): readonly Value[] {
  if (witnesses === null || intervalSize(low, high) <= maxWithoutWitnesses) return noCandidates;
  return witnesses.filter((v) => (typeof v === "number" || typeof v === "bigint") && v >= low && v <= high);
}

/** Everything that generated code refers to by name. */
export const helpers = {
  ...bags,
  ...functions,
  ...scalars,
  ...sequences,
  ...sets,
  partialFunctionSet,
  keepListed,
  recalled,
  remembered,
  slotOf,
  Thunk,
  UncachedThunk,
  demand,
  spend,
  found,
  excused,
  booleanSet,
  emptySet,
  emptyTuple,
  makeTuple,
  recordOfSorted,
  exactText,
  naturals: new InfiniteSet("Nat"),
  integers: new InfiniteSet("Int"),
  reals: new InfiniteSet("Real"),
  strings: new InfiniteSet("STRING"),
  typedStrings: (suffix: string) => new InfiniteSet("STRING", suffix),
  anything: new InfiniteSet("Any"),
  chosen,
  inChoiceOrder,
  withChosen,
  foldInAnyOrder,
  sequenceInAnyOrder,
  unmoved,
  areScalars,
  hasFixedOrder,
  rejectInEveryOrder,
  cursor,
  candidates,
  evaluated,
  requireListed,
  finiteSet,
  force,
  set,
  failConstruct,
  failChoose,
  matchTuple,
  hasOtherLength,
  asKey,
  sizedSubsets,
  intervalEnd,
  intervalSize,
  nextInteger,
  requireEnumerable,
  requireEnumerableSet,
  requireFinite,
  memberOfInterval,
  narrowedEnds,
  narrowedSet,
};
