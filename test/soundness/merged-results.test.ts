// Merging the results of engines or jobs never strengthens a claim.
import { expect, test } from "vitest";
import { Disagreement } from "../../src/engines/shared/cross-check/index.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import { toText } from "../../src/index.ts";
import { fileOfAnswer, readJob } from "../../src/commands/jobs/index.ts";
import { prove } from "../../src/commands/api/prove.ts";
import { jobStarter } from "../../src/commands/jobs/start-jobs.ts";
import { afterEvent, type Attempt, newAttempt } from "../../src/commands/portfolio/attempt.ts";
import { isShortest } from "../../src/commands/portfolio/join-attempts.ts";
import { checkAbilities, mergeAttempts } from "../../src/commands/runner/answer/merge-attempts.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { begin } from "../../src/commands/task/run.ts";
import { type Objective, terminationOf } from "../../src/commands/portfolio/check-termination.ts";
import { counterModel, splitAndMerge } from "./counter-model.ts";
import { earned, evidenceFor } from "../earned.ts";

/** A model in which x cycles through 0..3. The invariants P and Q hold, and R is violated. */
const ring = (invariants: string) =>
  counterModel(
    "Next == x' = (x + 1) % 4\nP == x < 4\nQ == x < 5\nR == x < 3",
    `INIT Init NEXT Next INVARIANT ${invariants}`,
  );

// a result with this message is "refuted": the cross-check has found a fault in the engine
const { message } = new Disagreement("a step is lost", { variables: [], states: [] });
const unknown = (detail: string): Verdict => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });

/** Returns an edit of the job folder that replaces the first job's answer by this verdict. */
const firstJobSays = (verdict: Verdict) => (files: Map<string, string>) => {
  const found = readJob("job-1.json", (name) => files.get(name) ?? null);
  if ("code" in found) throw new Error(found.message);
  const { name, text } = fileOfAnswer("job-1.json", found.job, evidenceFor(verdict));
  files.set(name, text);
};

test("only a counterexample outweighs a refuted job", async () => {
  const merge = (invariant: string) =>
    splitAndMerge(ring(invariant), { engines: ["proof", "bounded"], parts: 1 }, firstJobSays(unknown(message)));
  await expect(merge("P")).rejects.toThrow("a step is lost");
  expect((await merge("R")).verdict.kind).toBe("violated");
});

test("a refuted job on a queue fails its strategy", async () => {
  const start = jobStarter(ring("P"), "", {
    places: 1,
    run: async () => evidenceFor(unknown(message)),
  });
  expect(await new Promise((emit) => start("bounded", {}, emit))).toEqual({ kind: "failure", failure: "bug", message });
});

test("the depth of a refuted search does not make a trace a shortest one", () => {
  const trace = { variables: ["x"], states: [0, 1, 2].map((x) => ({ values: [x], action: null })) };
  const found = afterEvent(
    newAttempt("walks"),
    { kind: "answer", answer: evidenceFor({ kind: "deadlock", trace }) },
    0,
  );
  const failed = (text: string) =>
    afterEvent({ ...newAttempt("bounded"), depth: 5 }, { kind: "failure", failure: "bug", message: text }, 0);
  expect(isShortest(found, [failed("a crash"), found])).toBe(true);
  expect(isShortest(found, [failed(message), found])).toBe(false);
});

test("merges and sweeps say when a proof rests on the first-order encoding", async () => {
  const verdict: Verdict = earned({
    kind: "proved",
    invariant: "",
    properties: ["P"],
    restsOn: "first-order-encoding",
  });
  const merged = await splitAndMerge(ring("P Q"), { engines: ["proof"] }, firstJobSays(verdict));
  expect(merged.verdict).toMatchObject({ kind: "proved", restsOn: "first-order-encoding" });
  const swept = { ...merged, details: { sweep: [{ constants: ["N = 9"], verdict, depth: 0 }] } };
  for (const answer of [merged, swept])
    expect(toText(answer, { color: false, width: 120 })).toContain("rests on the first-order encoding");
});

const endOfRun = (attempts: readonly Attempt[], goal: Objective) => terminationOf(attempts, goal).endsAt;

test("walks get a finite budget once every other strategy has given up", () => {
  const proof = afterEvent(newAttempt("proof"), { kind: "answer", answer: evidenceFor(unknown("unsupported")) }, 1);
  const goal = { options: {} };
  expect(endOfRun([newAttempt("walks"), newAttempt("proof")], goal)).toBe(Infinity);
  expect(endOfRun([newAttempt("walks"), proof], goal)).toBeLessThan(Infinity);
});

test("a search that runs out of memory beyond its bound gives the verdict and the obligations the same depth", () => {
  const model = ring("P CHECK_DEADLOCK FALSE");
  const passed = evidenceFor(earned({ kind: "holds", depth: 10, complete: false }), [{ kind: "invariant", name: "P" }]);
  const outOfMemory = evidenceFor({ kind: "unknown", depth: 30, reason: "memory", detail: "" });
  const bounded = afterEvent(newAttempt("explore"), { kind: "bound", answer: passed }, 1);
  const ended = afterEvent(bounded, { kind: "answer", answer: outOfMemory }, 2);
  const { verdict, obligations } = mergeAttempts(model, pose(model, checkAbilities), [ended], begin({}));
  expect(verdict).toMatchObject({ kind: "holds", depth: 30 });
  expect(obligations?.find(({ name }) => name === "P")?.result).toMatchObject({ status: "holds", depth: 30 });
});

test("the original of `mutate` does not wait for a converging search", () => {
  const passed = evidenceFor(earned({ kind: "holds", depth: 10, complete: false }));
  const attempts = [
    afterEvent(newAttempt("bounded"), { kind: "answer", answer: passed }, 1),
    { ...newAttempt("explore"), outlook: { trend: "finishing" as const, until: 1200 } },
  ];
  // the explicit search is forecast to end, and `mutate` turns `waitsForSearch` off
  expect(endOfRun(attempts, { options: {} })).toBeGreaterThan(500);
  expect(endOfRun(attempts, { options: { waitsForSearch: false } })).toBeLessThan(60);
});

test("an invariant stays proved when `prove` finds a lasso", async () => {
  const live = "Next == x' = (x + 1) % 4\nSpec == Init /\\ [][Next]_x\nP == x < 4\nL == <>(x = 9)";
  const { obligations = [] } = await prove(counterModel(live, "SPECIFICATION Spec INVARIANT P PROPERTY L"), {
    workers: 1,
  });
  const statuses = Object.fromEntries(obligations.map(({ name, result }) => [name, result.status]));
  expect(statuses).toMatchObject({ P: "proved", L: "violated" });
});

test("a split induction reports a false ASSUME", async () => {
  const model = counterModel("ASSUME 1 = 2\nNext == x' = x\nInv == x \\in {0}", "INIT Init NEXT Next");
  expect((await splitAndMerge(model, { candidate: ["Inv"], parts: 2 })).verdict.kind).toBe("assumption");
});
