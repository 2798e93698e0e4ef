// If the explicit evaluator refutes an encoding in any stage or strategy, no success of a symbolic engine stands.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type EngineName, exitCodeOf } from "../../src/commands/answer/index.ts";
import { strategies } from "../../src/commands/portfolio/strategies.ts";
import { advisory } from "../../src/commands/runner/advisory.ts";
import { runRow } from "../../src/commands/runner/run-alone.ts";
import { runPlan } from "../../src/commands/runner/run-plan.ts";
import type { Search, Stage } from "../../src/commands/runner/stage.ts";
import { Disagreement } from "../../src/engines/shared/cross-check/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { afterEvent, newAttempt } from "../../src/commands/portfolio/attempt.ts";
import { mergeAttempts } from "../../src/commands/runner/answer/merge-attempts.ts";
import { begin } from "../../src/commands/task/run.ts";
import { confirm } from "../../src/semantics/verdict/confirm.ts";
import { filesOfAnswer } from "../../src/commands/jobs/job-files.ts";
import { unanswered } from "../../src/semantics/verdict/evidence.ts";
import { jobFolder } from "../commands/jobs/job-folder.ts";
import { modelOfLines } from "./model-of-lines.ts";

beforeEach(() => void vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined));
afterEach(() => void vi.unstubAllEnvs());

const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 3", "Low == x < 2", "Typed == x < 3"];
const modelOf = (invariant: string) => modelOfLines(lines, `INIT Init NEXT Next INVARIANT ${invariant}`);
const trace = { variables: ["x"], states: [0, 2].map((x) => ({ values: [x], action: null })) };

function failReplay(): never {
  confirm(pose(modelOf("Typed")).problem ?? expect.unreachable(), trace, { kind: "deadlock" });
  return expect.unreachable();
}

function disagree(): never {
  throw new Disagreement("a deadlock is reachable", trace);
}

function crash(): never {
  throw new TypeError("broken");
}

const discarded = { kind: "refuted circuit", message: "it disagrees" } as const;

const failing = (fail: () => never, name = "goals"): Stage =>
  advisory(name, () => ({ advise: () => null, after: () => async () => fail() }));

async function outcomeOf(plan: readonly Stage[], engine: EngineName, invariant = "Typed") {
  const search: Search = (model, options) => runRow(strategies[engine], model, options);
  const answer = await runPlan(plan, { name: "check", search }, modelOf(invariant), { workers: 1 });
  return [exitCodeOf(answer), ...answer.warnings.map(({ code }) => code).filter((code) => code.startsWith("W71"))];
}

test.each(["bounded", "diagrams", "proof"] as const)("a refutation withdraws the success of %s", async (engine) => {
  expect(await outcomeOf([failing(failReplay)], engine)).toEqual([20, "W717"]);
  expect(await outcomeOf([failing(disagree)], engine)).toEqual([20, "W717"]);
});

test("a counterexample stands, and so does the success of the explicit search", async () => {
  expect(await outcomeOf([failing(failReplay)], "bounded", "Low")).toEqual([12, "W717"]);
  expect(await outcomeOf([failing(failReplay)], "explore")).toEqual([0, "W717"]);
});

test("a crash or a wrong hint withdraws nothing", async () => {
  expect(await outcomeOf([failing(crash)], "bounded")).toEqual([0, "W712"]);
  expect(await outcomeOf([failing(failReplay, "hints")], "bounded")).toEqual([0, "W712"]);
});

test("a refutation in a stage's own query withdraws the main answer", async () => {
  const asking = advisory("goals", (query) => ({
    advise: () => null,
    after: () => async (turn) => void (await turn.ask({ ...query, model: modelOf("Low") })),
  }));
  let queries = 0;
  const failingLater: Stage = (query, command) => (queries++ === 0 ? null : failing(failReplay)(query, command));
  expect(await outcomeOf([asking, failingLater], "bounded")).toEqual([20, "W717"]);
});

test("a discarded compiled search withdraws what it has reported, but not the interpreter's answer", async () => {
  const idle = advisory("goals", () => ({ advise: () => null }));
  const exitCodeOfSearch = async (compile: "always" | "never") => {
    const search: Search = async (model, options) => {
      const answer = await runRow(strategies.explore, model, { ...options, compile });
      return { ...answer, facts: [discarded] };
    };
    return exitCodeOf(await runPlan([idle], { name: "check", search }, modelOf("Typed"), { workers: 1 }));
  };
  expect([await exitCodeOfSearch("always"), await exitCodeOfSearch("never")]).toEqual([20, 0]);
});

test("a refuted strategy withdraws the success of another symbolic one", async () => {
  const model = modelOf("Typed");
  const answer = await runRow(strategies.bounded, model, { workers: 1 });
  const message = await Promise.resolve().then(failReplay).catch(String);
  const attempts = [
    afterEvent(newAttempt("bounded"), { kind: "answer", answer }, 0),
    afterEvent(newAttempt("diagrams"), { kind: "failure", failure: "bug", message }, 0),
  ];
  const exitCodeAfter = (count: number) =>
    exitCodeOf(mergeAttempts(model, pose(model), attempts.slice(0, count), begin({})));
  expect([exitCodeAfter(1), exitCodeAfter(2)]).toEqual([0, 20]);
});

test("a discarded compiled search withdraws the success of a symbolic strategy", async () => {
  const model = modelOf("Typed");
  const proof = await runRow(strategies.proof, model, { workers: 1 });
  const partial = await runRow(strategies.explore, model, { workers: 1, depth: 1 });
  const attempts = [
    afterEvent(newAttempt("proof"), { kind: "answer", answer: proof }, 0),
    afterEvent(newAttempt("explore"), { kind: "answer", answer: { ...partial, facts: [discarded] } }, 0),
  ];
  const answer = mergeAttempts(model, pose(model), attempts, begin({}));
  expect([exitCodeOf(answer), answer.warnings.map(({ code }) => code)]).toEqual([20, expect.arrayContaining(["W630"])]);
});

test.each([
  ["proof", 20],
  ["explore", 0],
] as const)("after a refuted job, the success of a job of %s merges to exit code %i", async (engine, code) => {
  const message = await Promise.resolve().then(failReplay).catch(String);
  const folder = jobFolder(modelOf("Typed"), { engines: ["bounded", engine] });
  for (const name of folder.open()) {
    const { job } = folder.jobIn(name);
    if (job.engine === engine) await folder.run(name);
    else folder.write(filesOfAnswer(name, job, unanswered("incomplete", `a bug in Talus: ${message}`)));
  }
  const answer = await folder.merge();
  expect([exitCodeOf(answer), answer.warnings.some(({ code }) => code === "W717")]).toEqual([code, true]);
});
