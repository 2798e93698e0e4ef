// An error that the search has seen must survive the rebuilding of its trace.
import { expect, onTestFinished, test, vi } from "vitest";
import { headline } from "../../../src/commands/answer/index.ts";
import { printValue } from "../../../src/core/value/print.ts";
import { explore } from "../../../src/engines/bfs/explore.ts";
import { StateStore } from "../../../src/engines/bfs/store/state-store.ts";
import { StateIdentity } from "../../../src/engines/shared/states/state-identity.ts";
import { abandonAfter, LimitReached } from "../../../src/runtime/index.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { withTuning } from "../../override-tuning.ts";
import { plainOptions } from "./plain-options.ts";

const model = (init: string, next: string, config = "") =>
  problemOf(
    `---- MODULE Spec ----
EXTENDS Integers
VARIABLE x
Pick(n, S) == n \\in S /\\ x' = n
Huge == x = 5 => [n \\in 1..(5000000 + x) |-> n] # <<>>
Jump(n) == x' = n
Init == ${init}
Next == ${next}
Inv == x < 5
Small == [][x' < 5]_x
Inverse == 1 \\div (5 - x)
====`,
    `INIT Init NEXT Next ${config}`,
  );

const flood = String.raw`\E n \in 0..100000000 : Jump(n)`;

test.each([
  ["x = 0", flood, "INVARIANT Inv", ["0", "5 Jump 5"]],
  ["x = 0", flood, "PROPERTY Small", ["0", "5 Jump 5"]],
  ["x = 0", flood, "VIEW Inverse", ["0", "5 Jump 5"]],
  [String.raw`x \in 0..100000000`, "Jump(x)", "INVARIANT Inv", ["5"]],
  ["x = 0", String.raw`\E n \in 5..7 : Jump(5 \div (6 - n))`, "INVARIANT Inv", ["0", "5 Jump 5"]],
  [
    "x = 0",
    String.raw`\E n \in 0..2000000000 : Pick(n, x..2000000000)`,
    "INVARIANT Inv",
    ["0", "5 Pick 5 0..2000000000"],
  ],
])("the trace needs no later state: %s, %s, %s", async (init, next, config, expected) => {
  const result = await abandonAfter({ taskSeconds: 0.2 }, () =>
    explore(model(init, next, config), plainOptions, silentReporter),
  );
  const [finding] = result?.findings ?? [];
  const states = finding !== undefined && "trace" in finding ? finding.trace.states : [];
  const texts = states.map(({ values, action }) =>
    [printValue(values[0]), action?.name, ...(action?.arguments ?? []).map(({ value }) => printValue(value))]
      .join(" ")
      .trim(),
  );
  expect(texts).toEqual(expected);
});

test.each([
  [new LimitReached("timeout"), "the time limit was reached"],
  [new RangeError("Invalid array length"), "memory ran out"],
])("a limit that ends the rebuilding does not hide the violation: %s", async (limit, text) => {
  const { pathTo } = StateStore.prototype;
  const rebuilding = vi.spyOn(StateStore.prototype, "pathTo").mockImplementation(function (this: StateStore, at) {
    vi.spyOn(StateIdentity.prototype, "of").mockImplementation(() => {
      throw limit;
    });
    return pathTo.call(this, at);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const { findings } = await explore(model("x = 0", "Jump(x + 1)", "INVARIANT Inv"), plainOptions, silentReporter);
  expect(rebuilding).toHaveBeenCalled();
  expect(findings.map((finding) => headline(finding))).toEqual([
    `Unknown: ${text}; a violation of Inv was seen, but not confirmed by a trace. There is no error up to 4 steps; longer behaviours were not checked.`,
  ]);
});

test("a search that continues to its end does not cover a check whose violation has no trace", async () => {
  const { pathTo } = StateStore.prototype;
  vi.spyOn(StateStore.prototype, "pathTo").mockImplementation(function (this: StateStore, at) {
    vi.spyOn(StateIdentity.prototype, "of").mockImplementationOnce(() => {
      throw new LimitReached("memory");
    });
    return pathTo.call(this, at);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const problem = model("x = 0", "Jump((x + 1) % 6)", "INVARIANT Inv");
  const { findings, covered, details } = await explore(problem, { ...plainOptions, maxViolations: 9 }, silentReporter);
  expect([details.isDone, findings]).toMatchObject([true, [{ cause: "unconfirmed" }]]);
  expect(covered.filter(({ extent }) => extent === "all")).toEqual([]);
});

test("a long rebuilding announces the error, in case the run is killed", async () => {
  const veto = vi.fn();
  const problem = model(String.raw`x \in (-20000)..4`, "Jump(x + 1)", "INVARIANT Inv");
  await withTuning({ "bfs.longRebuilding": 0.001 }, () => explore(problem, plainOptions, { ...silentReporter, veto }));
  expect(veto.mock.calls).toEqual([[true], [false]]);
});

test("a limit of the evaluator is not announced as an error", async () => {
  const veto = vi.fn();
  const problem = model(String.raw`x \in (-20000)..4`, "Jump(x + 1)", "INVARIANT Huge");
  const search = () => explore(problem, plainOptions, { ...silentReporter, veto });
  const { findings } = await withTuning({ "bfs.longRebuilding": 0.001 }, search);
  expect([findings, veto.mock.calls]).toMatchObject([[{ kind: "unknown" }], []]);
});
