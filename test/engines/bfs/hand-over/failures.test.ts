// A compiled search may fail while it catches up, or after the interpreter is gone. The answer and the output must still
// be those of the interpreter.
import fs from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { BreadthFirstSearch } from "../../../../src/engines/bfs/breadth-first-search.ts";
import { StepEncoder } from "../../../../src/engines/bfs/compiled/circuit/encode-steps.ts";
import { CrossCheck } from "../../../../src/engines/bfs/compiled/cross-check.ts";
import { Disagreement, Outgrown, Unavailable } from "../../../../src/engines/bfs/compiled/failures.ts";
import { Features } from "../../../../src/engines/bfs/compiled/features.ts";
import { Kernel } from "../../../../src/engines/bfs/compiled/kernel.ts";
import { Budget, spend, ticksPerSecond } from "../../../../src/runtime/index.ts";
import type { StepProgress } from "../../../../src/semantics/verdict/report.ts";
import { explore } from "../../../commands/portfolio/alone.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";
import { visible } from "../compiled/same-search.ts";
import { resultOf, scratchFolder } from "../stored-search.ts";
import { counters, early, interpreted, search, startIdleHelper } from "./counters.ts";

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

/** 15,625 states. Some of each level print several lines, and `n` takes new values in the deeper ones. */
const printing = String.raw`Sum == c[1] + c[2] + c[3] + c[4] + c[5] + c[6]
Next == /\ \E i \in 1..6 : /\ c[i] < 4 /\ c' = [c EXCEPT ![i] = @ + 1]
                           /\ n' = (IF c[1] = c[2] /\ c[3] = c[4] /\ c[5] = c[6] THEN Print(<<c, i>>, 0) ELSE 0)
                                   + (IF Sum > 13 THEN Sum ELSE 0)
Low == Sum # 3 /\ Sum # 9`;
const problem = counters(printing, "NEXT Next");
const expected = interpreted(problem);

const scaled: Overrides = {
  ...early,
  "compiled.walks.maxSteps": 3,
  "compiled.batchStates": 64,
  "compiled.crossCheck.oneIn": 50,
  "scheduler.slice": 0.002,
};

/** Replaces a method by `instead` while `isDue` holds. */
function plant<T extends object>(
  prototype: T,
  name: keyof T & string,
  isDue: () => boolean,
  instead: () => void,
): void {
  const methods = prototype as Record<string, (...parts: unknown[]) => unknown>;
  const original = methods[name];
  vi.spyOn(methods, name).mockImplementation(function (this: T, ...parts) {
    if (isDue()) instead();
    return original.apply(this, parts);
  });
}

const throwing = (error: Error) => (): never => {
  throw error;
};

/** Each plants a fault. Its second column says which search answers after a hand-over. */
const faults: readonly (readonly [string, "interpreter" | "traps", (isDue: () => boolean) => void])[] = [
  [
    "the kernel fails",
    "interpreter",
    (isDue) => plant(Kernel.prototype, "expand", isDue, throwing(new Unavailable(""))),
  ],
  [
    "the memory runs out",
    "interpreter",
    (isDue) => vi.spyOn(Kernel.prototype, "bytes", "get").mockImplementation(() => (isDue() ? 2 ** 30 : 0)),
  ],
  [
    "a value has no feature, between two lines of a state",
    "interpreter",
    (isDue) => {
      let calls = 0;
      plant(Features.prototype, "difference", () => isDue() && ++calls % 100 === 0, throwing(new Outgrown("")));
    },
  ],
  [
    "the cross-check refutes it",
    "interpreter",
    (isDue) => plant(CrossCheck.prototype, "compare", isDue, throwing(new Disagreement(""))),
  ],
  [
    "the encoder crashes",
    "interpreter",
    (isDue) => plant(StepEncoder.prototype, "encode", isDue, throwing(new Error())),
  ],
  [
    "Next has no encoding",
    "traps",
    (isDue) => plant(StepEncoder.prototype, "encode", isDue, throwing(new RangeError())),
  ],
  [
    "encoding takes forever",
    "traps",
    (isDue) =>
      plant(StepEncoder.prototype, "encode", isDue, () => {
        for (;;) spend(ticksPerSecond / 1000);
      }),
  ],
];

/** Runs a search with a fault from this step of the compiled search on; from its start, if the step is null. */
async function searchWith(fault: (typeof faults)[number][2], from: number | null, options = {}, model = problem) {
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  let isDue = from === null;
  fault(() => isDue);
  const onStep = ({ search, depth }: StepProgress): void => {
    isDue ||= search === "compiled" && depth >= (from ?? 0);
  };
  const found = await search(model, { onStep, budget: new Budget({ memoryBytes: 2 ** 28 }), ...options }, scaled);
  expect(isDue).toBe(true);
  const warnings = found.result.warnings.filter(({ code }) => code !== "W630");
  return { ...found, seen: visible({ ...found.result, warnings }), isRefuted: found.result.warnings.length > 0 };
}

const levelsOf = (progress: readonly StepProgress[]): readonly number[] =>
  progress.filter(({ done }) => done).map(({ depth }) => depth);

test.each(faults)("after the hand-over, %s: the answer comes from the %s", async (name, answers, fault) => {
  const alone = await expected;
  const { seen, notes, progress, byKernel, isRefuted, work } = await searchWith(fault, 12);
  expect([seen, notes]).toEqual([visible(alone.result), alone.notes]);
  expect([byKernel === undefined, isRefuted]).toEqual([answers === "interpreter", /refutes|crashes/.test(name)]);
  // the levels of a refuted circuit are reported again
  if (!isRefuted) expect(levelsOf(progress)).toEqual(levelsOf(alone.progress));
  expect(work).toBeLessThan(2.5 * alone.work);
});

test.each(faults)("before the hand-over, %s: the interpreter goes on", async (_, __, fault) => {
  const alone = await expected;
  const { seen, notes, progress, byKernel } = await searchWith(fault, null);
  expect([seen, notes, levelsOf(progress)]).toEqual([visible(alone.result), alone.notes, levelsOf(alone.progress)]);
  expect(byKernel).toBeUndefined();
});

test("with threads after a compiled search that fails, each line appears once", async () => {
  const init = String.raw`Init == c = [i \in 1..6 |-> 0] /\ n = 0`;
  const model = modelOfLines(["VARIABLES c, n", init, printing], "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
  const [notes, searches] = [[] as string[], new Set<string>()];
  const onProgress = ({ search, depth }: StepProgress): void => void searches.add(`${search} ${depth}`);
  plant(CrossCheck.prototype, "choose", () => searches.has("compiled 12"), throwing(new Unavailable("")));
  const options = { workers: 2, eagerThreads: true, onProgress, onNote: (text: string) => void notes.push(text) };
  const { details } = await withTuning(scaled, () => explore(model, { ...options, compile: "always" }));
  expect([searches.has("compiled 12"), details.search?.compiled, details.search?.isShared]).toEqual([
    true,
    undefined,
    true,
  ]);
  expect(notes.filter((text) => text.startsWith("<<")).toSorted()).toEqual((await expected).notes.toSorted());
});

test("a search that starts again with digits prints each line once", async () => {
  const alone = await expected;
  const abandon = vi.spyOn(BreadthFirstSearch.prototype, "abandon");
  const { result, notes, byKernel } = await search(problem, {}, { ...scaled, "compiled.maxLabels": 5 });
  expect([visible(result), notes, byKernel]).toEqual([visible(alone.result), alone.notes, expect.any(Number)]);
  expect(abandon.mock.calls.length).toBeGreaterThan(1);
});

test("the violations of a failed search outlast an interruption of the next, and none is reported twice", async () => {
  const [interrupt, counts] = [new AbortController(), [] as number[]];
  const options = {
    maxViolations: 100,
    onViolations: ({ findings }: { findings: readonly unknown[] }) => void counts.push(findings.length),
    budget: new Budget({ signal: interrupt.signal }),
  };
  const failAndInterrupt = (isDue: () => boolean): void =>
    plant(Kernel.prototype, "expand", isDue, () => {
      interrupt.abort();
      throw new Unavailable("");
    });
  const { result } = await searchWith(failAndInterrupt, 12, options, counters(printing, "NEXT Next INVARIANT Low"));
  expect(result.findings.map(({ kind }) => kind)).toEqual([...Array(100).fill("violated"), "unknown"]);
  expect(counts).toEqual([1, 2, 4, 8, 16, 32, 64]);
});

test.each([
  [16, undefined],
  [1, expect.any(Number)],
])("if most states come to trap, %i threads of the interpreter may start again", async (workers, byKernel) => {
  vi.stubEnv("TALUS_MAX_THREADS", "2");
  // as in a model whose search goes on for long
  vi.spyOn(BreadthFirstSearch.prototype, "statesLeft", "get").mockReturnValue(1e6);
  const trapping = counters(String.raw`Next == (c[1] + c[2] + c[3] > 7 => PrintT(0)) /\ Plain`, "NEXT Next");
  const options = { depth: 18, workers, startHelper: startIdleHelper };
  const overrides = { ...scaled, "compiled.attempt.growth": 16, "compiled.outrun.persistence": 1 };
  const found = await search(trapping, options, overrides);
  const alone = await interpreted(trapping, { depth: 18 });
  expect(found.progress.some(({ search }) => search === "compiled")).toBe(true);
  expect([found.result.stats.distinct, found.notes.length]).toEqual([alone.result.stats.distinct, alone.notes.length]);
  expect(found.byKernel).toEqual(byKernel);
});

test("an interruption while the compiled search catches up saves the interpreter's checkpoint", async () => {
  const lines = [
    "VARIABLE c",
    String.raw`Init == c = [i \in 1..6 |-> 0]`,
    String.raw`Next == \E i \in 1..6 : c' = [c EXCEPT ![i] = (@ + 1) % 5]`,
  ];
  const [model, checkpointFolder, stop] = [
    modelOfLines(lines, "INIT Init NEXT Next"),
    scratchFolder(),
    new AbortController(),
  ];
  plant(
    Kernel.prototype,
    "expand",
    () => true,
    () => stop.abort(),
  );
  const slices = { ...scaled, "compiled.attempt.delay": 0.05, "compiled.crossCheck.oneIn": 1 };
  const { verdict, stats } = await withTuning(slices, () =>
    explore(model, { workers: 1, checkpointFolder, signal: stop.signal }),
  );
  const saved = JSON.parse(fs.readFileSync(join(checkpointFolder, "talus-checkpoint.json"), "utf8")).content.search;
  expect([verdict.kind, stats.compiledStates]).toEqual(["unknown", undefined]);
  expect([saved.fingerprints, saved.counts.distinct]).toEqual(["enumerated sum", stats.distinct]);
  const [resumed, whole] = [
    await explore(model, { workers: 1, checkpointFolder }),
    await explore(model, { workers: 1 }),
  ];
  expect(resultOf(resumed)).toEqual(resultOf(whole));
});
