// A replay must show that no element of a wide interval satisfies a guard, as for a deadlock. In a concrete state, a guard
// that is linear in the bound variable is a bound, so the elements beyond it need not be tried. This shares no code with
// the quantifier elimination of the symbolic evaluator, which it checks.
import type { Span } from "../../../base/span.ts";
import { isInteger } from "../../../core/value/compare.ts";
import { makeInteger } from "../../../core/value/construct.ts";
import { intervalSize } from "../../../core/value/sizes.ts";
import { attempt } from "./demand.ts";
import type { Outcome } from "./lazy.ts";
import { Interval } from "./lazy-sets.ts";

export type Relation = "=" | "#" | "<" | ">" | "\\leq" | "\\geq";

/** Intervals of up to this size are enumerated as they are. */
const maxEnumerated = 2 ** 14;

let lastWide: Span | null = null;

/** Runs an evaluation, and also returns the set of the last quantifier whose interval has stayed wide. That explains a
 *  replay that runs out of work. */
export function watchingQuantifiers<T>(evaluate: () => T): { readonly result: T; readonly span: Span | null } {
  lastWide = null;
  const result = evaluate();
  return { result, span: lastWide };
}

/** The elements of an interval that satisfy the guards so far. Each method returns whether a further guard may be applied. */
export class Narrowing {
  low: bigint;
  high: bigint;

  constructor(low: bigint, high: bigint) {
    this.low = low;
    this.high = high;
  }

  /** Applies a guard that does not read the variable. */
  require(truth: Outcome): boolean {
    if (truth === false) this.high = this.low - 1n;
    return truth === true;
  }

  /** Applies a comparison of two affine functions, which are given by their values at 0 and at 1. */
  compare(relation: Relation, left0: Outcome, right0: Outcome, left1: Outcome, right1: Outcome): boolean {
    const [offset, atOne] = [difference(left0, right0), difference(left1, right1)];
    if (offset === null || atOne === null) return false;
    if (relation === "#") return true;
    const slope = atOne - offset;
    if (relation !== ">" && relation !== "\\geq") this.#atMostZero(slope, offset + (relation === "<" ? 1n : 0n));
    if (relation !== "<" && relation !== "\\leq") this.#atMostZero(-slope, -offset + (relation === ">" ? 1n : 0n));
    return this.low <= this.high;
  }

  /** Keeps the x with slope * x + offset <= 0. */
  #atMostZero(slope: bigint, offset: bigint): void {
    if (slope === 0n) return void this.require(offset <= 0n);
    const bound = floorOf(-offset, slope > 0n ? slope : -slope);
    if (slope > 0n && bound < this.high) this.high = bound;
    if (slope < 0n && -bound > this.low) this.low = -bound;
  }
}

function difference(a: Outcome, b: Outcome): bigint | null {
  return typeof a !== "object" && typeof b !== "object" && isInteger(a) && isInteger(b) ? BigInt(a) - BigInt(b) : null;
}

/** Precondition: the divisor is positive. */
const floorOf = (dividend: bigint, divisor: bigint): bigint => dividend / divisor - (dividend % divisor < 0n ? 1n : 0n);

type Ends = Pick<Interval, "low" | "high">;

/** Returns the ends of an interval after `applyGuards`. A guard that fails is left to the enumeration, which meets its
 *  error at the first element that the earlier guards allow. */
export function narrowedEnds(ends: Ends, span: Span, applyGuards: (narrowing: Narrowing) => void): Ends {
  if (intervalSize(ends.low, ends.high) <= maxEnumerated) return ends;
  const narrowing = new Narrowing(BigInt(ends.low), BigInt(ends.high));
  attempt(
    () => applyGuards(narrowing),
    () => undefined,
  );
  const [low, high] = [makeInteger(narrowing.low), makeInteger(narrowing.high)];
  if (intervalSize(low, high) > maxEnumerated) lastWide = span;
  return { low, high };
}

/** Like `narrowedEnds`, for a set that may be an interval. */
export function narrowedSet(set: Outcome, span: Span, applyGuards: (narrowing: Narrowing) => void): Outcome {
  if (!(set instanceof Interval)) return set;
  const ends = narrowedEnds(set, span, applyGuards);
  return ends === set ? set : new Interval(ends.low, ends.high);
}
