// The liveness check searches the state graph while it grows, so it finds violations in infinite models too.
import { expect, onTestFinished, test, vi } from "vitest";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import { StateGraph } from "../../../../src/engines/bfs/store/state-graph.ts";
import type { HelperReply } from "../../../../src/engines/bfs/interpreter/threads/helper-protocol.ts";
import type { StartHelper } from "../../../../src/engines/bfs/expansion/helper-thread.ts";
import { type StepProgress, silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { type Model, pose } from "../../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { startExploreHelper } from "../../../../src/engines/bfs/workers/start-explore-helper.ts";
import { Budget } from "../../../../src/runtime/index.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { withTuning } from "../../../override-tuning.ts";
import { told } from "../told.ts";
import { plainOptions } from "../plain-options.ts";

const options = plainOptions;

const textOf = (lines: readonly string[]): string =>
  ["---- MODULE Spec ----", "EXTENDS Integers, Randomization, TLC", ...lines, "===="].join("\n");

const modelOf = (lines: readonly string[], config: string): Model =>
  readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": textOf(lines), "Spec.cfg": config }));

/** Two infinite state graphs: Next is a line with one cycle through 5, 6, 7, and Tree is a binary tree. */
const line = [
  "VARIABLE n",
  "Init == n = 0",
  "Next == n' = n + 1 \\/ (n = 7 /\\ n' = 5)",
  "Tree == n' \\in {2 * n + 1, 2 * n + 2}",
];

// Columns: the specification, the property, and the summary of `told`: the verdict, then the counts of the search.
test.each([
  ["Spec == Init /\\ [][Next]_n", "Back == <>(n < 0)", "violated Back, 1 state; 32769, 32768, 1, 32768"],
  [
    "Spec == Init /\\ [][Next]_n /\\ WF_n(Next)",
    "Back == <>(n > 9)",
    "violated Back, 8 states; 32769, 32768, 1, 32768",
  ],
  ["Spec == Init /\\ [][Next]_n /\\ WF_n(Next)", "Back == []<>(n # 6)", "unknown; 40002, 40001, 1, 40001"],
  // a violation by stuttering is held back, in favour of the safety violation that is found a little later
  [
    "Spec == Init /\\ [][Tree]_n",
    "Back == <>(n < 0) /\\ [](n < 40000)",
    "violated Back, 16 states; 40001, 40001, 20000, 16",
  ],
])("a violation in an infinite graph is found along the way: %s, %s", async (spec, property, expected) => {
  const problem = problemOf(textOf([...line, spec, property]), "SPECIFICATION Spec\nPROPERTY Back\n");
  expect(told(await explore(problem, { ...options, depth: 40_000 }, silentReporter))).toBe(expected);
});

/** A grid with levels of 1200 states, large enough to share. Low holds under Turning, but not under Rising. */
const grid = [
  "VARIABLES x, y, r",
  "vars == <<x, y, r>>",
  "Init == x \\in 0..1199 /\\ y = 0 /\\ r = 0",
  "Up == y < 40 /\\ y' = y + 1 /\\ x' = x /\\ r' = (x * y) % 2",
  "Side == x' = (x + 1) % 1200 /\\ UNCHANGED <<y, r>>",
  "Top == y = 40 /\\ x = 5 /\\ y' = 0 /\\ r' = 0 /\\ x' = x",
  "Rising == Init /\\ [][Up \\/ Side \\/ Top]_vars /\\ WF_vars(Up)",
  "Turning == Rising /\\ WF_vars(Side) /\\ SF_vars(Top)",
  "Live == <>(y = 40)",
  "Low == []<>(y < 40)",
];

/** Lets a search wait at the end of its first levels until a thread is ready to help, and counts the levels in which it
 *  has helped. */
async function searchWithHelpers(spec: string, workers: number): Promise<{ said: unknown; helped: number }> {
  const model = modelOf(grid, `SPECIFICATION ${spec}\nPROPERTIES Live Low`);
  const { problem } = pose(model);
  const start = startExploreHelper(model, 1024);
  if (problem === null || start === undefined) throw new Error("the model is read, and copied");
  let ready = workers === 1;
  let helped = 0;
  const startHelper: StartHelper = (part) => {
    const thread = start(part);
    thread.port.on("message", ({ kind }: HelperReply) => {
      ready ||= kind === "ready";
      helped += kind === "level" ? 1 : 0;
    });
    return thread;
  };
  const pause = new Int32Array(new SharedArrayBuffer(4));
  const report = await explore(
    problem,
    { ...options, workers, startHelper },
    { note: () => {}, veto: () => {}, step: () => void (ready || Atomics.wait(pause, 0, 0, 500)) },
  );
  return { said: told(report), helped };
}

test("threads that help find the same graph, and the same violation", async () => {
  for (const spec of ["Turning", "Rising"]) {
    const alone = await searchWithHelpers(spec, 1);
    expect(alone.said).toContain(spec === "Turning" ? "holds" : "violated Low, 41 states");
    for (const workers of [2, 3]) {
      const { said: summary, helped } = await searchWithHelpers(spec, workers);
      expect([summary, helped > 0]).toEqual([alone.said, true]);
    }
  }
});

async function cycleReports(spec: string): Promise<readonly StepProgress[]> {
  const reports: StepProgress[] = [];
  const step = (progress: StepProgress): void => void (progress.cycles && reports.push(progress));
  const problem = problemOf(textOf([spec]), "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE");
  const tuning = { progress: 0.001, "scheduler.slice": 0.002 };
  await withTuning(tuning, () => explore(problem, options, { ...silentReporter, step }));
  return reports;
}

const square = (side: number): string => String.raw`VARIABLES x, y
Next == (x < ${side} /\ x' = x + 1 /\ y' = y) \/ (y < ${side} /\ y' = y + 1 /\ x' = x)
Spec == x = 1 /\ y = 1 /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(Next)
Live == \A i \in 1..2 : x = i ~> y = ${side}`;

test("the search for cycles reports its progress, and waits for a graph that is nearly complete", async () => {
  const reports = await cycleReports(square(160));
  expect(new Set(reports.map(({ cycles }) => `${cycles?.property} ${cycles?.done}/${cycles?.total}`))).toEqual(
    new Set(["Live 0/2", "Live 1/2"]),
  );
  expect(new Set(reports.map(({ states }) => states?.distinct))).toEqual(new Set([160 ** 2]));
});

const unfair = square(160).replace(String.raw` /\ WF_<<x, y>>(Next)`, "");

/** Returns the verdict of a search of the square without fairness, which is interrupted once it has so many states. */
async function interruptedAt(
  states: number,
  limits: { timeoutSeconds?: number; memoryBytes?: number },
): Promise<string> {
  const stop = new AbortController();
  const step = (progress: StepProgress): void => void ((progress.states?.distinct ?? 0) >= states && stop.abort());
  const problem = problemOf(textOf([unfair]), "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE");
  const limited = { ...options, budget: new Budget({ ...limits, signal: stop.signal }) };
  const tuning = { progress: 0.001, "scheduler.slice": 0.002 };
  return told(await withTuning(tuning, () => explore(problem, limited, { ...silentReporter, step })));
}

test.each([{ timeoutSeconds: 1e4 }, { memoryBytes: 3 << 20 }])("%o postpones no search for cycles", async (limits) => {
  expect(await interruptedAt(20_000, limits)).toContain("violated Live");
});

test("nor does a spec that may exit postpone one", async () => {
  const stop = 'Stop == TLCSet("exit", x + y > 215)';
  const problem = problemOf(textOf([unfair, stop]), "SPECIFICATION Spec PROPERTY Live CONSTRAINT Stop");
  expect(told(await explore(problem, options, silentReporter))).toContain("violated Live");
});

test("a limit in the last search for cycles loses no lasso of an earlier one", async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const close = vi.spyOn(StateGraph.prototype, "close").mockImplementation(() => {
    vi.spyOn(Budget.prototype, "spent").mockReturnValue("timeout");
  });
  expect(await interruptedAt(Infinity, { timeoutSeconds: 1e4 })).toContain("violated Live");
  expect(close).toHaveBeenCalled();
});
