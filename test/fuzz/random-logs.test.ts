// Differential test of trace validation against enumeration. A random walk of a random spec is logged with gaps, and
// sometimes corrupted. `Follower` must reject the log at the same line as a naive search does.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Follower, followInterleaved, HybridFollower } from "../../src/analysis/trace-validation/index.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { jsonOf, LineReader, type LogLine } from "../../src/core/log/index.ts";
import { printValue, type Value } from "../../src/core/value/index.ts";
import { problemOf } from "./problem-of.ts";
import { specArbitrary } from "./spec-arbitrary.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 1000 : 40;
const config = "INIT Init\nNEXT Next\nCONSTANTS P = {p1, p2}\n N = N\n";

/** One line of a log: the action, if it was logged, and the logged values by the index of their variable. */
interface Logged {
  readonly action: string | null;
  readonly values: ReadonlyMap<number, Value>;
}

/** The oracle: enumerates all states after each line, and returns the index of the first line that no behaviour
 *  matches, or -1. Up to `missing` unlogged steps may precede each line. */
function firstImpossible(problem: Problem, lines: readonly Logged[], missing: number): number {
  const { init, next } = problem;
  if (init === null || next === null) return 0;
  const evaluator = createEvaluator(problem.program, { statistic: () => 1 });
  const distinct = (all: readonly (readonly Value[])[]): readonly (readonly Value[])[] => [
    ...new Map(all.map((s) => [s.map(printValue).join("|"), s])).values(),
  ];
  let states = distinct(evaluator.initialStates(init).map((s) => s.values));
  for (const [i, { action, values }] of lines.entries()) {
    const fits = (s: readonly Value[]): boolean =>
      [...values].every(([v, value]) => printValue(s[v]) === printValue(value));
    const found = action === null ? states.filter(fits) : []; // a line without an action may stutter
    for (let left = missing; left >= 0; left--) {
      const steps = states.flatMap((s) => evaluator.successors(next, s));
      found.push(
        ...steps.filter((s) => (action === null || s.action.name === action) && fits(s.values)).map((s) => s.values),
      );
      states = distinct(steps.map((s) => s.values));
    }
    states = distinct(found);
    if (states.length === 0) return i;
  }
  return -1;
}

/** Logs a random walk. `choices` determines the steps, the logged fields, and whether a value is corrupted. */
function walkOf(problem: Problem, choices: readonly number[]): readonly Logged[] {
  const evaluator = createEvaluator(problem.program, { statistic: () => 1 });
  let position = 0;
  const pick = (below: number): number => choices[position++ % choices.length] % Math.max(1, below);
  if (problem.init === null || problem.next === null) return [];
  const initial = evaluator.initialStates(problem.init);
  if (initial.length === 0) return [];
  let { values } = initial[pick(initial.length)];
  // five steps; a third of the values and actions, and a quarter of the lines, are left out
  const lines: Logged[] = [];
  for (let i = 0; i < 5; i++) {
    const steps = evaluator.successors(problem.next, values);
    if (steps.length === 0) break;
    const step = steps[pick(steps.length)];
    values = step.values;
    const logged = values.flatMap((value, v) => (pick(3) === 0 ? [] : [[v, value] as const]));
    if (pick(4) > 0) lines.push({ action: pick(3) === 0 ? null : step.action.name, values: new Map(logged) });
  }
  // in half of the logs, overwrite the first variable in one line
  const line = lines.at(pick(lines.length));
  if (line === undefined || pick(2) === 0) return lines;
  return lines.map((other) =>
    other !== line ? other : { ...other, values: new Map([...other.values, [0, pick(3)]]) },
  );
}

/** Splits the lines into those at even and at odd positions. */
function halvesOf<T>(lines: readonly T[]): readonly [readonly T[], readonly T[]] {
  return [lines.filter((_, i) => i % 2 === 0), lines.filter((_, i) => i % 2 === 1)];
}

/** Returns all interleavings of two lists. */
function interleavings<T>(a: readonly T[], b: readonly T[]): readonly (readonly T[])[] {
  if (a.length === 0 || b.length === 0) return [[...a, ...b]];
  return [
    ...interleavings(a.slice(1), b).map((rest) => [a[0], ...rest]),
    ...interleavings(a, b.slice(1)).map((rest) => [b[0], ...rest]),
  ];
}

test("the first impossible line of a random log is found", async () => {
  let rejected = 0;
  let accepted = 0;
  await fc.assert(
    fc.property(specArbitrary(), fc.array(fc.nat(1000), { minLength: 20, maxLength: 40 }), async (spec, choices) => {
      const problem = problemOf(spec, config);
      let lines: readonly Logged[];
      let expected: number;
      let isPossible: boolean;
      const missing = choices[0] % 2;
      try {
        lines = walkOf(problem, choices);
        expected = firstImpossible(problem, lines, missing);
        isPossible = interleavings(...halvesOf(lines)).some((order) => firstImpossible(problem, order, missing) < 0);
      } catch {
        return; // something in the spec cannot be evaluated
      }
      const names = problem.program.variables.map((v) => v.name);
      const log = lines.map(({ action, values }, i) => {
        const fields = Object.fromEntries([...values].map(([v, value]) => [names[v], jsonOf(value)]));
        return new LineReader(names).read({ action, ...fields }, { file: "", line: i + 1 }) as LogLine;
      });
      const firstRejected = (follower: Follower): number =>
        log.findIndex((line) => follower.accepts(line).kind !== "accepted");
      const text = `${spec}\n${JSON.stringify(
        lines.map((l) => [l.action, ...[...l.values].map(([v, x]) => `${names[v]}=${printValue(x)}`)]),
        null,
        1,
      )}`;
      const found = firstRejected(new Follower(problem, { unlogged: missing }));
      expect(found, text).toBe(expected);
      // a follower that keeps only two states may give up, but must not accept an impossible log
      if (firstRejected(new Follower(problem, { unlogged: missing, width: 2 })) < 0) expect(found, text).toBe(-1);
      // split into two logs without clocks, it is accepted exactly if some interleaving is possible
      const together = new HybridFollower(problem, { unlogged: missing, kept: Infinity });
      const halves = halvesOf(log).map((half) => half.map((line) => ({ line, clock: null })).values());
      const { answer } = await followInterleaved(together, halves, async () => false, {
        breadthFirst: choices[1] % 2 === 0,
      });
      expect(answer?.kind, text).toBe(isPossible ? "accepted" : "refused");
      if (found < 0) accepted++;
      else rejected++;
    }),
    { numRuns: runs },
  );
  expect(Math.min(rejected, accepted)).toBeGreaterThan(3);
}, 3_600_000);
