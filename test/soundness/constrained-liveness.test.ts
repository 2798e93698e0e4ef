// A CONSTRAINT limits the search, and is no part of the spec. It hides no finite violation of a temporal property, and
// a property passes only if a fair behaviour stays within it.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { type Checked, exitCodeOf, headline } from "../../src/commands/answer/index.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { check, explore, prove, toJson } from "../../src/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { modelOfLines } from "./model-of-lines.ts";
import { explore as explicitSearch } from "../../src/commands/portfolio/strategies/explore.ts";
import { diagrams } from "../../src/commands/portfolio/strategies/diagrams.ts";
import { unanswered } from "../../src/semantics/verdict/evidence.ts";

const latch = (expiry: number): readonly string[] => [
  "VARIABLES clock, committed",
  "vars == <<clock, committed>>",
  "Init == clock = 0 /\\ committed = FALSE",
  "Tick == clock' = clock + 1 /\\ UNCHANGED committed",
  "Commit == clock = 1 /\\ committed' = TRUE /\\ UNCHANGED clock",
  `Expire == clock = ${expiry} /\\ committed' = FALSE /\\ UNCHANGED clock`,
  "Next == Tick \\/ Commit \\/ Expire",
  "Spec == Init /\\ [][Next]_vars /\\ WF_vars(Tick)",
  `Small == clock <= ${expiry + 2}`,
  "Durable == [](committed => []committed)",
  "Lasting == [](clock = 2 => []committed)",
  "Never == <>(clock < 0)",
];
const config = (properties: string): string => `SPECIFICATION Spec CONSTRAINT Small PROPERTY ${properties}`;
const files = (property: string) => ({
  "M.tla": module("M", "EXTENDS Naturals", ...latch(3)),
  "M.cfg": config(property),
});

const commands: readonly (readonly [string, (model: Model) => Promise<Checked>])[] = [
  ["check", (model) => check(model, { workers: 1 })],
  ["decision diagrams", (model) => check(model, { workers: 1, engines: ["diagrams"] })],
  ["explore", (model) => explore(model, { workers: 1 })],
  ["prove", (model) => prove(model, { workers: 1 })],
];

test.each(commands)("%s reports the bad prefix, and no verdict without a fair behaviour", async (_, run) => {
  const violated = await run(modelOfLines(latch(3), config("Durable")));
  expect([exitCodeOf(violated), headline(violated.verdict)]).toEqual([
    13,
    "Property Durable is violated after 5 steps, whatever follows.",
  ]);
  const vacuous = await run(modelOfLines(latch(3), config("Never")));
  expect([exitCodeOf(vacuous), toJson(vacuous).omissions]).toMatchObject([20, [{ reason: "vacuous" }]]);
});

test("a certificate passes only with a fair behaviour within the constraint", async () => {
  const ring = (fairness: string): Model =>
    modelOfLines(
      [
        "VARIABLE n",
        "Up == n' = (n + 1) % 9",
        "Back == n = 2 /\\ n' = 0",
        `Spec == n = 0 /\\ [][Up \\/ Back]_n /\\ ${fairness}`,
        "Small == n < 5",
        "Returns == []<>(n = 0)",
      ],
      config("Returns"),
    );
  const outcome = async (fairness: string): Promise<readonly unknown[]> => {
    const answer = await check(ring(fairness), { workers: 1, engines: ["proof"] });
    return [exitCodeOf(answer), answer.covered.some(({ basis }) => basis.kind === "certificate")];
  };
  expect(await outcome("WF_n(Up)")).toEqual([0, true]);
  expect(await outcome("WF_n(Up) /\\ SF_n(n = 2 /\\ Up)")).toEqual([20, true]);
});

test("a bad prefix beyond the reach of the bounded search counts too", async () => {
  const { verdict } = await explore(modelOfLines(latch(30), config("Durable")), { workers: 1 });
  expect(headline(verdict)).toBe("Property Durable is violated after 32 steps, whatever follows.");
});

test.each([
  ["a depth that the search does not reach", "Durable", { depth: 100 }],
  ["a liveness part", "Mixed", {}],
  ["an invariant that counts in a register", "Durable INVARIANT Counts", {}],
])("a long bad prefix is found with %s", async (_, checks, options) => {
  const lines = [
    ...latch(12),
    "Mixed == [](committed => ([]committed /\\ <>(clock > 1)))",
    "ASSUME TLCSet(1, 0)",
    "Counts == TLCSet(1, TLCGet(1) + 1)",
  ];
  const { verdict } = await explore(modelOfLines(lines, config(checks)), { workers: 1, ...options });
  expect(headline(verdict)).toContain("is violated after 14 steps, whatever follows.");
});

// The counter wraps at 7, so the graph is 7 steps deep, and the shortest violation has 25.
const laps = [
  "VARIABLES clock, n",
  "Tick == clock' = clock + 1 /\\ UNCHANGED n",
  "Turn == n' = (n + 1) % 7 /\\ UNCHANGED clock",
  "Spec == clock = 0 /\\ n = 0 /\\ [][Tick \\/ Turn]_<<clock, n>> /\\ WF_clock(clock > 0 /\\ Tick) /\\ WF_n(Turn)",
  "Small == clock < 2",
  "Lap(F) == [](clock = 1 /\\ n = 6 => [](n = 5 => [](n = 4 => F)))",
  "Long == Lap([](n # 3) /\\ <>(n = 0))",
  "Steps == Lap([][n' # 3]_n /\\ <>(n = 0))",
  "Safe == Lap([](n < 7) /\\ <>(n = 0))",
];

test.each(commands)("%s finds a bad prefix beside a liveness part at any length", async (_, run) => {
  const exitCode = async (property: string): Promise<number> =>
    exitCodeOf(await run(modelOfLines(laps, config(property))));
  expect([await exitCode("Long"), await exitCode("Steps"), await exitCode("Safe")]).toEqual([13, 13, 0]);
});

test("a search for bad prefixes that gives up does not pass", async () => {
  const { run } = explicitSearch;
  const spy = vi.spyOn(explicitSearch, "run").mockImplementation(async (task) => {
    const isForPrefixes = task.model.problem?.fairness.length === 0;
    return isForPrefixes ? unanswered("memory", "") : run(task);
  });
  onTestFinished(() => spy.mockRestore());
  const answer = await explore(modelOfLines(laps, config("Safe")), { workers: 1 });
  expect([exitCodeOf(answer), headline(answer.verdict)]).toEqual([20, expect.stringContaining("--length K")]);
});

test.each([
  ["Long", 13],
  ["Safe", 0],
])("after a compiled search, the diagrams decide whether %s has a bad prefix", async (property, exitCode) => {
  const spy = vi.spyOn(explicitSearch, "run");
  onTestFinished(() => spy.mockRestore());
  const answer = await explore(modelOfLines(laps, config(property)), { workers: 1, compile: "always" });
  const forPrefixes = spy.mock.calls.filter(([{ model }]) => model.problem?.fairness.length === 0);
  expect([exitCodeOf(answer), forPrefixes.length]).toEqual([exitCode, 0]);
});

test.each([undefined, false])("the diagrams that look for a bad prefix follow crossCheck: %s", async (crossCheck) => {
  const spy = vi.spyOn(diagrams, "run");
  onTestFinished(() => spy.mockRestore());
  await explore(modelOfLines(laps, config("Safe")), { workers: 1, compile: "always", crossCheck });
  expect(spy.mock.calls.map(([{ options }]) => options.crossCheck ?? true)).toEqual([crossCheck ?? true]);
});

test.each(commands)("%s needs a behaviour with the fairness that a property assumes", async (_, run) => {
  const exitCode = async (property: string): Promise<number> => {
    const model = modelOfLines([...latch(3), `P == ${property}`], "INIT Init NEXT Next CONSTRAINT Small PROPERTY P");
    return exitCodeOf(await run(model));
  };
  expect(await exitCode("WF_vars(Tick) => Never")).toBe(20);
  expect(await exitCode("WF_vars(clock < 2 /\\ Tick) => <>(clock = 2)")).toBe(0);
});

test("a run that ends before the search for bad prefixes does not pass", async () => {
  const stop = new AbortController();
  const onDraft = ({ omissions }: Checked): void => (omissions.length > 0 ? stop.abort() : undefined);
  const model = modelOfLines(
    [...latch(3), "Fair == Init /\\ [][Next]_vars /\\ WF_vars(clock > 1 /\\ Tick)"],
    "SPECIFICATION Fair CONSTRAINT Small PROPERTY Durable",
  );
  const answer = await explore(model, { workers: 1, signal: stop.signal, onDraft });
  expect([exitCodeOf(answer), headline(answer.verdict)]).toEqual([
    20,
    expect.stringContaining("finite violations of Durable"),
  ]);
});

test("a run that keeps going reports each bad prefix", async () => {
  const model = modelOfLines(latch(3), config("Durable Lasting Never"));
  const { obligations = [] } = await check(model, { workers: 1, engines: ["explore"], keepGoing: true });
  const statuses = obligations.filter(({ kind }) => kind === "temporal").map(({ result }) => result.status);
  expect(statuses).toEqual(["violated", "violated", "unchecked"]);
});

test.each([
  ["Durable", 13],
  ["Never", 20],
])("with the property %s, talus tlc and merged jobs exit with %d", async (property, code) => {
  const { directory, ...tlc } = await talus.run(["tlc", "M"], files(property));
  expect([tlc.code, tlc.stdout]).toEqual([code, expect.stringContaining("Note: TLC reports no error here, because")]);
  const run = (line: string) => talus.run(line.split(" "), {}, { directory });
  await run("split M.tla jobs --engine explore");
  for (const job of readdirSync(join(directory, "jobs")).filter((name) => name.startsWith("job-")))
    await run(`run-job jobs/${job}`);
  expect((await run("merge jobs")).code).toBe(code);
});

test("talus apalache needs no lasso for a bad prefix", async () => {
  const { code, stdout } = await talus.run(
    "apalache check --temporal=Durable --length=6 M.tla".split(" "),
    files("Never"),
  );
  expect([code, stdout]).toEqual([12, expect.stringContaining("Apalache looks only for lassos")]);
});

test("talus test passes a vacuous model only once its entry records that", async () => {
  const { directory, code, stdout } = await talus.run(["test"], files("Never"));
  expect([code, stdout]).toEqual([20, expect.stringContaining("the constraints leave no fair behaviour")]);
  for (const line of ["test --update", "test --fresh"])
    expect((await talus.run(line.split(" "), {}, { directory })).code).toBe(0);
  expect((await talus.run(["test"], files("Durable"))).code).toBe(21);
});
