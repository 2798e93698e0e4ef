import { remember } from "../base/remember.ts";
import { Probe } from "../engines/shared/cross-check/probe.ts";
import { type NextState, probeWalk } from "../engines/shared/cross-check/probe-walk.ts";
import { checksOf } from "../core/ir/checks-of.ts";
import { holdCounters } from "../core/ir/hold-counters.ts";
import type { Expr, Problem } from "../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../core/ir/reachable.ts";
import { reaches } from "../core/ir/reaches.ts";
import { isFunction, isInteger, rangeList, type Value } from "../core/value/index.ts";
import { spend, ticks, tuning } from "../runtime/index.ts";

/** The walk that tells growing integers from bounded ones: long enough for a small counter to reach its bound. */
const walkLength = 1200;

/** Wide choices show up within this many steps. */
const shortWalkLength = 60;

const mentions = (...operators: readonly string[]): ReturnType<typeof reaches> =>
  reaches((e) => e.kind === "builtin" && operators.includes(e.operator));

const mentionsInfinite = mentions("Nat", "Int");
const usesIntegers = mentions("Nat", "Int", "..", "+", "-", "*");

const choosesInfinite = reaches(
  (e, program) => e.kind === "exists" && e.bindings.some(({ set }) => mentionsInfinite(program, set)),
);

/** Fewer distinct integers than this are cheap to enumerate, however large they are. */
const minDistinct = 24;

/**
 * Guesses whether the state has wide integers, which are too large or too many for a bit encoding. That is assumed if
 * Init or Next chooses from an infinite set, or if the integers keep growing in a random walk. Counters that nothing
 * reads do not count. The guess needs no solver, and only decides which proof strategies run.
 */
export const hasWideIntegers: (problem: Problem) => boolean = remember(
  (problem: Problem) => classifyIntegers(problem, walkLength) !== "narrow",
  new WeakMap<Problem, boolean>(),
);

/** Whether the first steps of that walk already have wide integers. */
export const startsWide = (problem: Problem): boolean => classifyIntegers(problem, shortWalkLength) === "wide";

/** Statistics of the integers in the states of a walk. */
class IntegerTally {
  readonly distinct = new Set<Value>();
  /** The number of distinct integers that are too large for a bit encoding. */
  largeCount = 0;
  maxMagnitude = 0;
  /** The level of the walk at which `maxMagnitude` was first reached. */
  levelOfMax = 0;

  /** Records the integers of a state, and returns the sum of their magnitudes. */
  addState(state: readonly Value[], level: number): number {
    let sum = 0;
    const visit = (v: Value): void => {
      if (typeof v === "object") (v.kind === "set" ? v.elements : isFunction(v) ? rangeList(v) : []).forEach(visit);
      if (!isInteger(v)) return;
      const magnitude = Math.abs(Number(v));
      if (!this.distinct.has(v) && magnitude > tuning.integers.maxNarrow) this.largeCount++;
      this.distinct.add(v);
      sum += magnitude;
      if (magnitude > this.maxMagnitude) {
        this.maxMagnitude = magnitude;
        this.levelOfMax = level;
      }
    };
    state.forEach(visit);
    return sum;
  }
}

/**
 * "wide": integers are chosen from an infinite set, or many of them are large. "growing": they still reach new maxima
 * in the last quarter of a walk.
 */
type Width = "wide" | "growing" | "narrow";

/** Classifies the integers by the syntax of Init and Next if possible, and otherwise by a walk of `length` steps. */
function classifyIntegers(given: Problem, length: number): Width {
  const { problem } = holdCounters(given);
  const { program, init, next } = problem;
  if (init === null || next === null || ![init, next].some((e) => usesIntegers(program, e))) return "narrow";
  if ([init, next].some((e) => choosesInfinite(program, e))) return "wide";
  return classifyByWalk(problem, init, next, length);
}

/** Tries `length` random steps in all. The walk restarts from an initial state whenever it cannot go on. */
function classifyByWalk(problem: Problem, init: Expr, next: Expr, length: number): Width {
  const { program } = problem;
  const hasInfiniteSet = [init, next].some((e) => mentionsInfinite(program, e));
  // the evaluator does not count its compilation, which costs about as much as lowering, and more than a short walk
  for (const root of [init, next])
    spend([...reachable(root, (e) => evaluatedParts(e, program))].length * ticks.lowering);
  const probe = new Probe(problem);
  const actionConstraints = checksOf(problem, "restriction", "step");
  const tally = new IntegerTally();
  let level = 0;
  let stepsLeft = length;
  let magnitudeSum = 0; // of the walk's current state
  let isWide = false;
  const nextState: NextState = (states) => {
    const from = states.at(-1)?.values ?? null;
    level = states.length;
    while (stepsLeft-- > 0) {
      const sampledBefore = probe.sampler.sampledSets;
      const sumBefore = magnitudeSum;
      const found = probe.successor(from === null ? init : next, level, from);
      const values = found != null && "values" in found ? found.values : null;
      if (from && values && actionConstraints.some((c) => probe.truth(c, level, from, values) === false)) continue;
      magnitudeSum = tally.addState(values ?? [], level);
      // the evaluator samples a set that is too large to enumerate
      const hasSampled = probe.sampler.sampledSets > sampledBefore;
      const isUnbounded =
        from === null ? mentionsInfinite(program, init) : hasInfiniteSet && tally.distinct.size >= minDistinct;
      isWide = (hasSampled && isUnbounded) || tally.largeCount >= minDistinct;
      const isStuck = values === null && (from === null || (found === undefined && !hasSampled));
      if (isWide || isStuck) break;
      // reject three in four steps that decrease the integers, so that a counter that moves both ways drifts up
      if (from === null || values === null || magnitudeSum >= sumBefore || probe.sampler.below(4) === 0)
        return found ?? null;
      magnitudeSum = sumBefore;
    }
    return undefined;
  };
  let restarts = 0;
  while (probeWalk(problem, probe, nextState).end !== "open") restarts++;
  if (isWide) return "wide";
  const hasLateMaximum = 4 * tally.levelOfMax > 3 * level;
  return restarts === 0 && tally.distinct.size >= minDistinct && hasLateMaximum ? "growing" : "narrow";
}
