// Splitting a search by its first actions loses no state, error or deadlock.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explicitLayers } from "../../../src/analysis/compare/explicit-layers.ts";
import { type Layer, symbolicLayers } from "../../../encodings/unrolling/symbolic-states.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { splitNext } from "../../../src/core/ir/split-next.ts";
import { startingWith } from "../../../src/frontend/model/first-steps.ts";
import { printValue } from "../../../src/core/value/print.ts";
import { messageSpecArbitrary } from "../../fuzz/message-spec-arbitrary.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { specArbitrary } from "../../fuzz/spec-arbitrary.ts";
import { isLong } from "../../long-checks.ts";

const runs = isLong ? 500 : 30;
const config = "INIT Init\nNEXT Next\nCONSTRAINT Bound\nCONSTANTS P = {p1, p2}\n N = N\n";
const depth = 3;
const maxStates = 2000;

/** Summarizes the union of the searches at each depth, up to the first evaluation error: all states so far, and whether
 *  there was an error or a deadlock. */
function summarize(searches: readonly (readonly Layer[])[], checksDeadlock: boolean): readonly string[] {
  const summaries = Array.from({ length: depth + 1 }, (_, k) => {
    const layers = searches.flatMap((search) => search.slice(0, k + 1));
    const states = layers.flatMap((layer) => layer.states.map((values) => values.map(printValue).join(" | ")));
    const text = [...new Set(states)].sort().join("; ");
    if (layers.some((layer) => layer.fails)) return `${text} fails`;
    return checksDeadlock && layers.some((layer) => layer.deadlocks) ? `${text} deadlocks` : text;
  });
  const failing = summaries.findIndex((line) => line.endsWith(" fails"));
  return failing < 0 ? summaries : summaries.slice(0, failing + 1);
}

/** Splits a problem into one part for each sequence of `steps` first actions. */
function parts(problem: Problem, steps: number): readonly Problem[] {
  const actions = problem.next === null ? [] : splitNext(problem.program, problem.next).map(({ name }) => name);
  let sequences: readonly (readonly string[])[] = [[]];
  for (let i = 0; i < steps; i++) sequences = sequences.flatMap((first) => actions.map((action) => [...first, action]));
  return sequences.map((first) => startingWith(problem, first));
}

test.each([
  ["", specArbitrary(), true],
  [" without deadlock checking", specArbitrary(), false],
  [" of messages", messageSpecArbitrary(), true],
  [" of messages, without deadlock checking", messageSpecArbitrary(), false],
])(
  "the parts of random specs%s, split by first actions, reach the same states as the whole",
  async (_, arbitrary, checkDeadlock) => {
    await fc.assert(
      fc.property(arbitrary, async (spec) => {
        const problem = problemOf(spec, `${config}CHECK_DEADLOCK ${checkDeadlock ? "TRUE" : "FALSE"}\n`);
        const whole = summarize([explicitLayers(problem, depth, maxStates)], checkDeadlock);
        for (const steps of [1, 2]) {
          const explicit = parts(problem, steps).map((part) => explicitLayers(part, depth, maxStates));
          expect(summarize(explicit, checkDeadlock), spec).toEqual(whole);
        }
        const symbolic = await Promise.all(parts(problem, 1).map((part) => symbolicLayers(part, depth, maxStates)));
        expect(summarize(symbolic, checkDeadlock), spec).toEqual(whole);
      }),
      { numRuns: runs },
    );
  },
  3_600_000,
);
