import { remember } from "../../../base/remember.ts";
import { Probe } from "../../../certificate/cross-check/probe.ts";
import { type NextState, probeWalk } from "../../../certificate/cross-check/probe-walk.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { holdCounters } from "../../../core/ir/hold-counters.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { isFunction, isInteger, rangeList, type Value } from "../../../core/value/index.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";

const mentions = (...operators: readonly string[]): ReturnType<typeof reaches> =>
  reaches((e) => e.kind === "builtin" && operators.includes(e.operator));

const [mentionsInfinite, computes] = [mentions("Nat", "Int"), mentions("Nat", "Int", "..", "+", "-", "*")];

const choosesInfinite = reaches(
  (e, program) => e.kind === "exists" && e.bindings.some(({ set }) => mentionsInfinite(program, set)),
);

/** Fewer distinct integers than this are cheap to enumerate, however large they are. */
const minDistinct = 24;

/** Guesses whether the state has unbounded or wide integers: Init or Next chooses one, or they keep growing in a random
 *  walk. Counters that nothing reads do not count. It needs no solver, and only decides which strategies run. */
export const hasWideIntegers: (problem: Problem) => boolean = remember(
  (problem: Problem) => walk(problem, tuning.integerProofs.walk) !== "narrow",
  new WeakMap<Problem, boolean>(),
);

/** Whether the first steps of that walk already have wide integers. */
export const startsWide = (problem: Problem): boolean => walk(problem, tuning.integerProofs.shortWalk) === "wide";

/** Takes a random walk of `length` steps, and classifies its integers. "wide": they are chosen from an infinite set, or
 *  many of them are large. "growing": they still reach new maxima in the last quarter of the walk. */
function walk(given: Problem, length: number): "wide" | "growing" | "narrow" {
  const { problem } = holdCounters(given);
  const { program, init, next } = problem;
  if (init === null || next === null || ![init, next].some((e) => computes(program, e))) return "narrow";
  if ([init, next].some((e) => choosesInfinite(program, e))) return "wide";
  const isInfinite = [init, next].some((e) => mentionsInfinite(program, e));
  // the evaluator does not count its compilation, which costs about as much as lowering, and more than a short walk
  for (const root of [init, next])
    spend([...reachable(root, (e) => evaluatedParts(e, program))].length * ticks.lowering);
  const probe = new Probe(problem);
  const actionConstraints = checksOf(problem, "restriction", "step");
  const seen = new Set<Value>();
  let [level, maxMagnitude, levelOfMax, largeCount, magnitudeSum, stepsLeft, isWide] = [0, 0, 0, 0, 0, length, false];
  const visit = (v: Value): void => {
    if (typeof v === "object") (v.kind === "set" ? v.elements : isFunction(v) ? rangeList(v) : []).forEach(visit);
    if (!isInteger(v)) return;
    if (!seen.has(v) && Math.abs(Number(v)) > tuning.integers.maxNarrow) largeCount++;
    seen.add(v);
    magnitudeSum += Math.abs(Number(v));
    if (Math.abs(Number(v)) > maxMagnitude) [maxMagnitude, levelOfMax] = [Math.abs(Number(v)), level];
  };
  const nextState: NextState = (states) => {
    const from = states.at(-1)?.values ?? null;
    for (level = states.length; stepsLeft-- > 0; ) {
      const [{ sampledSets }, before] = [probe.sampler, magnitudeSum];
      const found = probe.successor(from === null ? init : next, level, from);
      const values = found != null && "values" in found ? found.values : null;
      if (from && values && actionConstraints.some((c) => probe.truth(c, level, from, values) === false)) continue;
      magnitudeSum = 0;
      values?.forEach(visit);
      const hasChosen = probe.sampler.sampledSets > sampledSets;
      const isUnbounded = from === null ? mentionsInfinite(program, init) : isInfinite && seen.size >= minDistinct;
      isWide = (hasChosen && isUnbounded) || largeCount >= minDistinct;
      if (isWide || (values === null && (from === null || (found === undefined && !hasChosen)))) break;
      // reject most steps that decrease the integers, so that a counter that moves both ways drifts up
      if (from === null || values === null || magnitudeSum >= before || probe.sampler.below(4) === 0)
        return found ?? null;
      magnitudeSum = before;
    }
    return undefined;
  };
  let restarts = 0;
  while (probeWalk(problem, probe, nextState).end !== "open") restarts++;
  if (isWide) return "wide";
  return restarts === 0 && seen.size >= minDistinct && 4 * levelOfMax > 3 * level ? "growing" : "narrow";
}
