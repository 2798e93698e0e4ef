// Tuning cannot change the truth: with random constants a command may lose an answer, but never gives a wrong one, and
// no strategy crashes. Extreme values take small models down the paths that otherwise only large ones reach.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { check } from "../../src/commands/api/check.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { bounded, explore, prove } from "../commands/portfolio/alone.ts";
import { Budget } from "../../src/runtime/index.ts";
import type { TuningRange } from "../../src/runtime/tuning-ranges.ts";
import { tuningTable } from "../../src/runtime/tuning.ts";
import { isLong } from "../long-checks.ts";
import { type Overrides, tuningText, withTuning } from "../override-tuning.ts";
import { layOut } from "./layouts/lay-out.ts";
import { layouts } from "./layouts/layout.ts";
import { tinyModel } from "./layouts/tiny-model.ts";
import { specArbitrary } from "./spec-arbitrary.ts";

const numRuns = isLong ? 500 : 12;

/** The point at `percent` of the range, on a logarithmic scale. */
function pointOf({ min, max, kind }: TuningRange, percent: number): number {
  if (percent === 0 || percent === 100) return percent === 0 ? min : max;
  const [low, high] = [Math.max(min, Math.min(0.001, max / 10)), Math.min(max, 1e9)];
  const value = low * (high / low) ** (percent / 100);
  return kind === "real" ? value : kind === "integer" ? Math.round(value) : 2 ** Math.round(Math.log2(value));
}

/** A random subset of the constants. The ends of a range are the most likely to break something. */
const settings: fc.Arbitrary<Overrides> = fc
  .tuple(
    ...[...tuningTable().constants].flatMap(([name, { range }]) => {
      if (range === null || name === "interruptions.seed") return []; // that has a fuzzer of its own
      const percent = fc.oneof(fc.constantFrom(0, 0, 100), fc.integer({ min: 0, max: 100 }));
      return [percent.map((at) => [name, pointOf(range, at)] as const)];
    }),
  )
  .chain((entries) => fc.subarray(entries))
  .map(Object.fromEntries);

const limits = (workers: number) => ({ workers, signal: new Budget().child({ workSeconds: 3 }).signal });

const commands: Readonly<Record<string, (model: Model, workers: number) => Promise<Checked>>> = {
  explore: (model, workers) => explore(model, limits(workers)),
  bounded: (model, workers) => bounded(model, { ...limits(workers), length: 4 }),
  prove: (model, workers) => prove(model, limits(workers)),
  // the time limit ends a run in which no strategy has any weight
  check: (model, workers) => check(model, { ...limits(workers), timeoutSeconds: 5 }),
};

const workerCounts = fc.constantFrom(1, 1, 1, 2);

/** Runs each command with the overrides, and passes its answer to `judge` unless it is unknown. Returns their number. */
async function judgeAnswers(
  read: () => Model,
  overrides: Overrides,
  workers: number,
  judge: (answer: Checked, context: string) => void,
): Promise<number> {
  let decided = 0;
  for (const [name, command] of Object.entries(commands)) {
    const answer = await withTuning(overrides, () => command(read(), workers));
    const context = `TALUS_TUNING=${tuningText(overrides)} talus ${name} --workers ${workers}`;
    const crashes = answer.warnings.filter(({ code }) => code === "W712").map(({ message }) => message);
    expect(crashes, context).toEqual([]);
    if (answer.verdict.kind === "unknown") continue;
    judge(answer, context);
    decided++;
  }
  return decided;
}

/** The number of steps to the error, and its kind as `TinyModel` names it; null for a success. */
function errorOf({ verdict }: Checked): { readonly kind: string; readonly steps: number } | null {
  if (verdict.kind === "holds" || verdict.kind === "proved") return null;
  const steps = "trace" in verdict ? verdict.trace.states.length - 1 : 0;
  if (verdict.kind !== "violated") return { kind: verdict.kind, steps };
  return { kind: verdict.of === "invariant" || verdict.of === "liveness" ? verdict.of : "action property", steps };
}

/** The number of steps within which a success excludes errors. */
const coveredBy = ({ verdict }: Checked): number =>
  verdict.kind === "holds" && !verdict.complete ? verdict.depth : Infinity;

test("no setting falsifies the known verdict of a model", async () => {
  let decided = 0;
  const property = fc.property(settings, tinyModel, layouts(false), workerCounts, async (set, tiny, layout, n) => {
    const { request, files } = layOut(tiny, layout);
    const read = (): Model => readModel(request, memoryHost(files));
    decided += await judgeAnswers(read, set, n, (answer, context) => {
      const error = errorOf(answer);
      // every error of these models shows within four steps
      if (error !== null || coveredBy(answer) >= 4) expect(error?.kind ?? "none", context).toBe(tiny.error);
    });
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
  expect(decided).toBeGreaterThan(2 * numRuns);
}, 3_600_000);

const config = "INIT Init NEXT Next CONSTRAINT Bound INVARIANT Inv CONSTANTS P = {p1, p2} N = N CHECK_DEADLOCK FALSE";
const invariants = fc.constantFrom("TRUE", "x < 2", "Len(q) < 2", "s # P", "Cardinality(s) <= x + 1");

test("no setting contradicts the explicit search with the defaults, on random specs", async () => {
  let decided = 0;
  const property = fc.property(settings, specArbitrary(), invariants, workerCounts, async (set, text, inv, n) => {
    const files = { "Spec.tla": text.replace(/====$/, `Inv == ${inv}\n====`), "Spec.cfg": config };
    const read = (): Model => readModel({ spec: "Spec.tla" }, memoryHost(files));
    const reference = await explore(read(), limits(1));
    fc.pre(reference.verdict.kind !== "unknown");
    const expected = errorOf(reference);
    decided += await judgeAnswers(read, set, n, (answer, context) => {
      // the states at a bound are not expanded, so an error in a step from them is not covered
      const depth = expected === null ? Infinity : expected.steps + (expected.kind === "invariant" ? 0 : 1);
      const { search } = answer.details;
      if (errorOf(answer) !== null) expect(expected, context).not.toBeNull();
      else if (expected !== null) expect(coveredBy(answer), context).toBeLessThan(depth);
      else if (search?.whole === true) {
        // under a detected symmetry, a state stands for up to one state for each permutation
        const all = reference.details.search?.distinct;
        expect(all, context).toBeGreaterThanOrEqual(search.distinct);
        expect(all, context).toBeLessThanOrEqual(search.distinct * (search.detectedPermutations ?? 1));
      }
    });
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
  expect(decided).toBeGreaterThan(2 * numRuns);
}, 3_600_000);
