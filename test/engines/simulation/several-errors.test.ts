// Simulation that goes on after its first error.
import { describe, expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { toJson } from "../../../src/commands/report/index.ts";
import { Archive } from "../../../src/engines/simulation/archive.ts";
import { MergedErrors } from "../../../src/engines/simulation/merged-errors.ts";
import { isCounterexample, type Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { simulate } from "../../commands/portfolio/alone.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import type { SimulateOptions } from "../../../src/commands/api/simulate.ts";
import { withEnoughTime } from "../../with-enough-time.ts";

/** Simulates a model in which `Up` counts x from 0 to 9. The invariant Deep is violated after 6 steps. Shallow is
 *  violated at x = -1, where `Up` is disabled. */
function search(text: string, config: string, options: SimulateOptions): Promise<Checked> {
  const head = [
    "VARIABLE x",
    "Init == x = 0",
    "Up == x >= 0 /\\ x' = IF x < 9 THEN x + 1 ELSE x",
    "Deep == x < 6",
    "Shallow == x # -1",
  ];
  const init = config.includes("INIT") ? "" : "INIT Init";
  return simulate(modelOfLines([...head, text], `${init} NEXT Next ${config}`), { workers: 1, walks: 400, ...options });
}

/** The violated property or the kind of error, followed by the number of steps in the trace. */
const textOf = (verdict: Verdict): string =>
  isCounterexample(verdict)
    ? `${verdict.kind === "violated" ? verdict.property : verdict.kind} ${verdict.trace.states.length - 1}`
    : verdict.kind;
const errorsOf = ({ verdict, others }: Checked): string => [verdict, ...others].map(textOf).sort().join(", ");

// actions that may leave the path of `Up` in the first step
const fork = "Next == (x = 0 /\\ x' = -1) \\/ Up";
const forks = "Next == (x = 0 /\\ x' \\in {-1, -2}) \\/ Up";
const both = "INVARIANTS Shallow Deep";

describe.each([
  { uniform: false, workers: 1 },
  { uniform: true, workers: 1 },
  { uniform: false, workers: 2 },
  { uniform: true, workers: 2 },
])("uniform: $uniform, workers: $workers", (mode) => {
  // Columns: the case, the definitions, the configuration, and all expected errors.
  test.each([
    ["two invariants", fork, both, "Deep 6, Shallow 1"],
    ["a deadlock", fork, "INVARIANT Deep", "Deep 6, deadlock 1"],
    ["one invariant in many states", "Next == x' \\in 0..20", "INVARIANT Deep", "Deep 1"],
    ["an error behind another", "Next == Up\nP == x # 2", "INVARIANTS P Deep", "P 2"],
    [
      "an error and a violation of one invariant",
      `${fork}\nP == 6 \\div (x + 1) > 0`,
      "INVARIANT P",
      "P 6, evaluation-error 1",
    ],
    [
      "two locations in one invariant",
      `${forks}\nP == 1 \\div (x + 1) < 9 /\\ 1 \\div (x + 2) < 9`,
      "INVARIANT P",
      "evaluation-error 1, evaluation-error 1",
    ],
    [
      "two assertions",
      `${forks} \\/ (Assert(x # -1, "a") /\\ Assert(x # -2, "b") /\\ FALSE)`,
      "INVARIANT Deep",
      "Deep 6, assert 1, assert 1",
    ],
    ["a bad initial state", "Next == Up\nI == x \\in {-1, 0}", `INIT I ${both}`, "Deep 6, Shallow 0"],
    ["only bad initial states", "Next == Up\nI == x \\in {-1, 7}", `INIT I ${both}`, "Deep 0, Shallow 0"],
    ["no error", "Next == Up", "", "unknown"],
  ])("%s", async (_, text, config, expected) => {
    expect(errorsOf(await search(text, config, { ...mode, maxErrors: 5 }))).toBe(expected);
  });

  test("the search ends at the last error, and JSON lists all", async () => {
    const answer = await search(fork, both, { ...mode, maxErrors: 2, walks: 1e9 });
    expect(errorsOf(answer)).toBe("Deep 6, Shallow 1");
    expect(toJson(answer)).toMatchObject({ verdict: "violated", counterexamples: { length: 2 } });
  });

  test("errors survive an interruption and a timeout", async () => {
    const abort = new AbortController();
    const onFound = ({ others }: Checked): void => (others.length > 0 ? abort.abort() : undefined);
    const endless = { ...mode, maxErrors: 3, walks: 1e9 };
    expect(errorsOf(await search(fork, both, { ...endless, signal: abort.signal, onFound }))).toBe("Deep 6, Shallow 1");
    const late = await withEnoughTime(
      1,
      (timeoutSeconds) => search(fork, both, { ...endless, timeoutSeconds }),
      ({ verdict }) => verdict.kind !== "unknown",
    );
    expect(late.verdict.kind).toBe("violated");
  });
});

test("minimization does not turn a new error into a known one", async () => {
  const text = `Next == x' = -1 \\/ Up\nP == 1 \\div (x + 1) < 9 /\\ 1 \\div (x - 6) < 9`;
  for (const uniform of [false, true])
    expect(errorsOf(await search(text, "INVARIANT P", { uniform, maxErrors: 2 }))).toBe(
      "evaluation-error 1, evaluation-error 6",
    );
});

test("the archive draws only open entries", () => {
  const archive = new Archive<{ depth: number }>(10);
  for (const depth of [1, 2]) archive.visit(0, 0, depth, { depth });
  const isOpen = ({ depth }: { depth: number }): boolean => depth > 1;
  expect(archive.draw(() => 0, 9, isOpen)?.entry).toEqual({ depth: 2 });
});

test("a cause belongs to the first search that reports it, which may still shorten its trace", () => {
  const violated = (property: string, steps: number): Verdict => {
    const states = Array.from({ length: steps + 1 }, () => ({ values: [], action: null }));
    return { kind: "violated", of: "invariant", property, conjunct: null, trace: { variables: [], states } };
  };
  const errors = new MergedErrors(2);
  // search 1 reports A first, so search 0's shorter A is ignored, and C exceeds the limit of two errors
  errors.update(1, [violated("A", 9)], true);
  errors.update(0, [violated("A", 5), violated("B", 7), violated("C", 1)], true);
  expect([...errors.minimizing]).toEqual([1]);
  errors.update(1, [violated("A", 3)], false);
  expect([errors.verdicts.map(textOf), errors.minimizing.size]).toEqual([["A 3", "B 7"], 0]);
});
