import { expect, onTestFinished, test, vi } from "vitest";
import { CrossCheck } from "../../../../src/engines/bfs/compiled/cross-check.ts";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import { SearchThreads } from "../../../../src/engines/bfs/interpreter/search-threads.ts";
import { asCall, LimitReached, workwatch } from "../../../../src/runtime/index.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { plainOptions } from "../plain-options.ts";
import { invariants, modelWith, wideInits } from "./further-forms.ts";
import { expectSameSearch, visible } from "./same-search.ts";

test.each(wideInits)("the kernel checks the initial states of %s as the interpreter does", async (init) => {
  const compared = vi.spyOn(CrossCheck.prototype, "compareInitial");
  onTestFinished(() => compared.mockRestore());
  for (const [i, invariant] of invariants.entries()) {
    const { problem, text } = modelWith(["a copy"], [["a constraint"], [], ["a VIEW"]][i % 3], init, invariant);
    await expectSameSearch(problem, { depth: 0 }, text, {
      "compiled.wideInit.firstDelay": 0,
      "compiled.batchStates": 5,
    });
  }
  expect(compared.mock.calls.length).toBeGreaterThan(10);
});

/** 19,683 initial states. */
const ballots = (invariant: string, guard = "TRUE") =>
  problemOf(
    String.raw`---- MODULE Spec ----
EXTENDS Integers, FiniteSets, TLC
VARIABLES a, b, c, winner
Count(f, o) == Cardinality({v \in 1..3 : f[v] = o})
Votes(o) == Count(a, o) + Count(b, o) + Count(c, o)
Init == a \in [1..3 -> 1..3] /\ b \in [1..3 -> 1..3] /\ c \in [1..3 -> 1..3] /\ winner = 0 /\ (${guard})
Next == \E o \in 1..3 : winner = 0 /\ Votes(o) > 7 /\ winner' = o /\ UNCHANGED <<a, b, c>>
Inv == (\A o, p \in 1..3 : Votes(o) + Votes(p) > 9 => o = p) /\ (${invariant})
====`,
    "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  );

const early: Overrides = {
  "compiled.wideInit.delay": 0.01,
  "compiled.wideInit.firstDelay": 0.002,
  "compiled.attempt.delay": 0.01,
  "compiled.attempt.minBudget": 0.01,
  "compiled.walks.min": 0.005,
};

async function search(problem: ReturnType<typeof ballots>, compile: "auto" | "never", overrides: Overrides = {}) {
  const [worked, notes, onInitialStates] = [workwatch(), [] as string[], vi.fn()];
  const reporter = { ...silentReporter, note: (text: string) => void notes.push(text) };
  const options = { ...plainOptions, compile, onInitialStates };
  const result = await withTuning({ ...early, ...overrides }, () => explore(problem, options, reporter));
  return { seen: [visible(result), notes, onInitialStates.mock.calls], work: worked() };
}

test.each([
  ["hold", "TRUE"],
  ["fail late", "Votes(3) < 9"],
  ["print", "Votes(1) > 7 => PrintT(<<a, b, c>>)"],
])("the compiled search takes over within Init, where the invariants %s", async (_, invariant) => {
  const [raced, alone] = [await search(ballots(invariant), "auto"), await search(ballots(invariant), "never")];
  expect(raced.seen).toEqual(alone.seen);
  expect(raced.work).toBeLessThan(0.7 * alone.work);
});

test("the interpreter goes on with Init if an invariant has no circuit", async () => {
  const problem = ballots("Votes(1) > 7 => PrintT(<<a, b, c>>)");
  const raced = await search(problem, "auto", { "compiled.encoding.maxInvariant": 0 });
  expect(raced.seen).toEqual((await search(problem, "never")).seen);
});

test("the interpreter goes on with Init after more lines than the compiled search may keep back", async () => {
  const problem = ballots("Votes(1) > 6 => PrintT(<<a, b, c>>)");
  const raced = await search(problem, "auto", { "compiled.maxHeldCharacters": 300 });
  expect(raced.seen).toEqual((await search(problem, "never")).seen);
});

test("an error does not wait in its block while Init stalls", async () => {
  const stalls = String.raw`a[1] = 3 /\ b[1] = 2 => \A i, j, k \in 1..10000 : i + j + k > winner`;
  const problem = ballots(String.raw`a[1] < 3 \/ Count(c, 3) < 3`, stalls);
  const raced = await search(problem, "auto", { "compiled.wideInit.maxWait": 0.05 });
  expect(raced.seen).toEqual((await search(problem, "never")).seen);
});

test("Init does not warn about a state after the error", async () => {
  const guard = "[<<1>> EXCEPT ![IF Votes(3) = 9 THEN 2 ELSE 1] = 0] # <<2>>";
  const problem = ballots("~(Votes(3) = 8 /\\ c[3] = 2)", guard);
  expect((await search(problem, "auto")).seen).toEqual((await search(problem, "never")).seen);
});

test("a search that goes on after errors finishes Init before it ends", async () => {
  const problem = ballots("~(Votes(1) = 8 /\\ c[3] = 2)");
  const countsWith = async (compile: "auto" | "never") => {
    const options = { ...plainOptions, compile, goesOn: () => false };
    const { generated, distinct } = (
      await withTuning({ ...early, "compiled.wideInit.share": 0.01, "compiled.wideInit.perState": 0 }, () =>
        explore(problem, options, silentReporter),
      )
    ).details.search;
    return { generated, distinct };
  };
  expect(await countsWith("auto")).toEqual(await countsWith("never"));
});

async function obstaclesOf(compile: "auto" | "always", overrides: Overrides) {
  const onObstacles = vi.fn();
  const options = { ...plainOptions, compile, onObstacles };
  const tuned = { ...early, "compiled.noteDelay": 0, ...overrides };
  const { stats } = await withTuning(tuned, () => explore(ballots("TRUE"), options, silentReporter));
  return { reasons: onObstacles.mock.calls.flat(2).map(({ reason }) => reason), byKernel: stats.compiledStates ?? 0 };
}

test("a note names the invariant that keeps Init in the interpreter", async () => {
  const { reasons } = await obstaclesOf("auto", { "compiled.encoding.maxInvariant": 0 });
  expect(reasons).toEqual(["the initial states are interpreted: the invariant Inv has no circuit, or a costly one"]);
});

test("a forced search is compiled after an Init that stalls", async () => {
  const overrides = { "compiled.wideInit.maxWait": 1e-6, "compiled.attempt.delay": 100 };
  expect((await obstaclesOf("always", overrides)).byKernel).toBeGreaterThan(0);
});

test("the interpreter does not repeat an Init that the compiled search has finished, but not much faster", async () => {
  const starts = vi.spyOn(SearchThreads.prototype, "start");
  onTestFinished(() => starts.mockRestore());
  const raced = await search(ballots("TRUE"), "auto", { "compiled.attempt.kernelShare": 0.005 });
  expect(starts).toHaveBeenCalledTimes(1);
  expect(raced.seen).toEqual((await search(ballots("TRUE"), "never")).seen);
});

test("a limit within Init keeps the states of the search that has got further", async () => {
  let compared = 0;
  const compare = vi.spyOn(CrossCheck.prototype, "compareInitial").mockImplementation(() => {
    if (++compared === 6) throw new LimitReached("timeout");
  });
  onTestFinished(() => compare.mockRestore());
  const options = { ...plainOptions, compile: "auto" } as const;
  const run = () => explore(ballots("TRUE"), options, silentReporter);
  const { findings, stats } = await asCall(() => withTuning(early, run));
  expect(findings).toMatchObject([{ kind: "unknown", reason: "timeout" }]);
  expect(stats.distinct).toBeGreaterThan(4000);
  expect(stats.compiledStates).toBe(0); // the interpreter has no such count
});
