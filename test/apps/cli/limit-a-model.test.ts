// `--constraint`, `--require-complete` and the warnings before a search, on a model that is infinite.
import { expect, test } from "vitest";
import { module, type Run, talus } from "./talus.ts";

const files = {
  "Up.tla": module(
    "Up",
    "EXTENDS Naturals, TLC, Apalache",
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = x + 1",
    "Low == x < 5",
    "Small == x < 3",
    "Slow == x' < x + 2",
    "Draw == x' = RandomElement(0..1)",
    "Some == x = Gen(2) /\\ x \\subseteq 1..5",
    "Stay == x' = x",
  ),
  "Up.cfg": "INIT Init NEXT Next INVARIANT Low",
  "Small.cfg": "INIT Init NEXT Next INVARIANT Low CONSTRAINT Small",
  "Slow.cfg": "INIT Init NEXT Next INVARIANT Low ACTION_CONSTRAINT Slow",
  "Bare.cfg": "INIT Init NEXT Next",
};

const run = (line: string, directory?: string): Promise<Run> => talus.run(line.split(" "), files, { directory });

test("--constraint gives the answer of CONSTRAINT", async () => {
  const { stdout } = await run("explore Up.tla Small.cfg");
  expect(stdout).toContain("within CONSTRAINT Small");
  expect((await run("explore Up.tla --constraint Small")).stdout).toBe(stdout);
  expect((await run("explore Up.tla --constraint x<3")).stdout).toBe(stdout.replaceAll("Small", "x<3"));
});

test.for<[line: string, code: number, text: string]>([
  ["explore Small.cfg --constraint x<9", 0, "within CONSTRAINT Small, CONSTRAINT x<9"],
  ["explore Up.cfg --constraint x<5", 12, "Low is violated"],
  ["explore Gone.cfg", 64, "there is no file 'Gone.cfg'"],
  ["explore Up.tla --constraint Smal", 64, "Smal"],
  ["explore Up.tla --constraint x'>x", 64, "constraint"],
  ["check Up.tla --workers 1 --constraint x<3 --require-complete", 0, "any reachable state"],
  ["check Up.tla --engine bounded --length 2 --require-complete", 20, "the search is bounded"],
  ["check Up.tla --engine bounded --require-complete", 12, "Low is violated"],
  ["explore Up.tla --next Draw --require-complete", 20, "the search is a sample"],
  ["check Up.tla --workers 1 --init Some --next Stay --inv TRUE --require-complete", 20, "W769"],
  ["dfs Up.tla --length 2 --require-complete", 20, "the search is bounded"],
  ["dfs Up.tla --length 9 --constraint x<3 --require-complete", 0, "any reachable state"],
  ["check Up.tla --engine proof --init Some --next Stay --inv TRUE --require-complete", 20, "Gen"],
])("talus %s", async ([line, code, text]) => {
  const { stdout, stderr, code: actual } = await run(line);
  expect(stdout + stderr).toContain(text);
  expect(actual).toBe(code);
});

test("a configuration that could belong to several specs needs one", async () => {
  const { stderr } = await talus.run(["explore", "Small.cfg"], { ...files, "Other.tla": module("Other") });
  expect(stderr).toContain("cannot tell which spec 'Small.cfg' belongs to");
});

test("a certificate carries the constraint", async () => {
  const { directory, stdout } = await run("prove Up.tla Slow.cfg --constraint x<3 --workers 1 --out .");
  expect(stdout).toContain("within CONSTRAINT x<3");
  expect((await run("explore Up_proof.tla", directory)).stdout).toMatch(/^No error .* CONSTRAINT Expression1/);
});

test("a job carries the constraint", async () => {
  const { directory } = await run("split Up.tla jobs --engine explore --constraint x<3");
  await run("run-job jobs/job-1.json", directory);
  expect((await run("merge jobs", directory)).stdout).toMatch(/^No error .* CONSTRAINT x<3/);
  expect((await run("merge jobs --require-complete", directory)).code).toBe(0);
});

test("a checkpoint resumes only under the same constraint", async () => {
  const line = "explore Up.tla --checkpoint saved --constraint";
  const { directory } = await run(`${line} x<3 --depth 1`);
  expect((await run(`${line} x<4`, directory)).code).toBe(64);
  expect((await run(`${line} x<3`, directory)).code).toBe(0);
});

test.for(["", " --max-error 2 --view x+1"])(
  "a warning is printed once, before the progress of check%s",
  async (more) => {
    const { stderr } = await run(`check Up.tla Bare.cfg --engine bounded --length 1${more}`);
    expect(stderr.match(/^(?:warning W310|step 0)/gm)).toEqual(["warning W310", "step 0"]);
  },
);
