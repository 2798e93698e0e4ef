// The supervisor turns a crash or a memory limit in the child process into `unknown`, which has exit code 20.
// Exit code 12 is a violated invariant.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { describe, expect, inject, test } from "vitest";
import { type Files, module, talus } from "./talus.ts";

const spec = (...lines: readonly string[]): Files => ({
  "M.tla": module("M", "EXTENDS Naturals, Sequences, TLC", "CONSTANT N", "VARIABLE x", ...lines),
  "M.cfg": "INIT Init\nNEXT Next\nINVARIANT Safe\nCONSTANT N = 1\n",
});
const counter = (safe: string): Files => spec("Init == x = 0", "Next == x' = x + 1", `Safe == ${safe}`);
/** The sequence doubles in each step until memory runs out. Only with N = 0 is the invariant violated before that. */
const doubling = spec("Init == x = <<0>>", "Next == x' = x \\o x", "Safe == N = 0 => Len(x) < 4");
/** A true formula that takes days to evaluate. */
const endless = "\\A a, b, c \\in 1..30000 : a + b + c + x > 0";

test.each(["simulate --memory 200", "simulate --memory 2048", "dfs --memory 64", "explore --memory 64"])(
  "a huge allocation is unknown: %s",
  async (line) => {
    const { code, stdout, stderr } = await talus.run([...line.split(" "), "M.tla", "-q"], doubling);
    expect([code, stderr]).toEqual([20, ""]);
    expect(stdout).toContain("Unknown: memory ran out");
  },
);

test("talus test checks the other models after one has run out of memory", async () => {
  const files = { ...doubling, "M_small.cfg": doubling["M.cfg"].replace("N = 1", "N = 0") };
  const { stdout } = await talus.run(["test", "--memory", "64"], files);
  expect(stdout).toMatch(/memory ran out/i);
  expect(stdout).toContain("Safe is violated after 2 steps");
});

test("a limit of the evaluator is unknown in eval", async () => {
  const { code, stdout } = await talus.run(["eval", "Cardinality({i + 1 : i \\in 1..5000000})", "--json"]);
  expect([code, JSON.parse(stdout).verdict]).toEqual([20, "unknown"]);
});

test.each(["explore", "dfs --length 20000", "simulate --length 20000"])(
  "a trace of 10,000 steps fits in 128 MB: %s",
  async (line) => {
    const run = await talus.run([...line.split(" "), "M.tla", "--memory", "128", "-q"], counter("x < 10000"));
    expect(run.stdout.split("\n")[0]).toBe("Invariant Safe is violated after 10000 steps.");
  },
);

test("a long trace of large states is printed, although its JSON would not fit", async () => {
  const files = spec(
    "Init == x = [a \\in 1..4096 |-> 0]",
    "Next == x' = [x EXCEPT ![1] = @ + 1]",
    "Safe == x[1] < 1500",
  );
  const { code, stdout } = await talus.run(["explore", "M.tla", "--memory", "200"], files);
  expect(code).toBe(12);
  expect(stdout).toContain("x[1]: 1499 -> 1500");
});

test.each([
  { cause: "memory ran out", files: doubling },
  { cause: "the run was interrupted", files: counter(`IF N = 0 THEN x < 2 ELSE PrintT("stuck") /\\ ${endless}`) },
])("a sweep keeps its violation when $cause", async ({ cause, files }) => {
  const line = "check M.tla --sweep N=0..2 --engine explore --memory 64";
  const { code, stdout, stderr } = await talus.run(line.split(" "), files, { interruptAt: "stuck" });
  expect(code).toBe(12);
  expect(stdout).toMatch(/^N=0 +Invariant Safe is violated after 2 steps.\nN=1 +Unknown.*\nN=2 +Unknown/);
  expect(stdout + stderr).toContain(cause);
});

test.each([
  "prove",
  "induct --inv Safe",
  "explore",
  "simulate",
  "dfs",
  "check --engine explore",
  "check --sweep N=1..2",
])("%s --explain shows the failing formula", async (line) => {
  const run = await talus.run([...line.split(" "), "M.tla", "--explain", "--out", "o"], counter("x \\in 0..11"));
  expect(run.code, run.stderr).toBe(12);
  expect(run.stdout).toMatch(/Failure in state .*\n +fails +x \\in 0..11/);
});

test("merge --explain shows the failing state", async () => {
  const { directory } = await talus.run("split M.tla jobs --engine explore --parts 1".split(" "), counter("x < 3"));
  await talus.run(["run-job", "jobs/job-1.json"], {}, { directory });
  expect((await talus.run(["merge", "jobs", "--explain"], {}, { directory })).stdout).toContain("Failure in state 4");
});

describe.skipIf(!existsSync(`/proc/self/task/${process.pid}/children`))("the child (needs Linux with /proc)", () => {
  const read = (path: string): string => {
    try {
      return readFileSync(`/proc/${path}`, "utf8");
    } catch {
      return "";
    }
  };
  /** The peak resident memory of a process, in megabytes; 0 once it is dead. */
  const peakOf = (pid: unknown): number => Number(/VmHWM:\s*(\d+)/.exec(read(`${pid}/status`))?.[1] ?? 0) / 1024;
  /** Starts a command, waits for its first output, and returns the process with the id of its child. */
  const start = async (line: string, files: Files) => {
    const { directory: cwd } = await talus.run(["--version"], files);
    const env = { ...process.env, NODE_OPTIONS: "--max-old-space-size=4096" };
    const parent = spawn(process.execPath, [join(inject("dist"), "start.mjs"), ...line.split(" ")], { cwd, env });
    await once(parent.stderr, "data");
    const child = Number(read(`${parent.pid}/task/${parent.pid}/children`));
    expect(peakOf(child)).toBeGreaterThan(0);
    return { parent, child };
  };
  const busy = counter(`PrintT("stuck") /\\ ${endless}`);

  test("dies with its parent", async () => {
    const { parent, child } = await start("explore M.tla", busy);
    parent.kill("SIGKILL");
    await expect.poll(() => peakOf(child), { timeout: 60_000 }).toBe(0);
  });

  test("is unknown when another process kills it, and memory is not blamed", async () => {
    const { parent, child } = await start("explore M.tla", busy);
    const output = text(parent.stdout);
    process.kill(child, "SIGKILL");
    expect(await once(parent, "exit")).toEqual([20, null]);
    expect(await output).toContain("Unknown: another process or a system limit killed the checker (SIGKILL).");
  });

  test("of talus apalache leaves its depth when it is killed", async () => {
    const { directory: cwd } = await talus.run(["--version"], counter("x < 10^9"));
    const line = "apalache check --config=M.cfg --length=100000000 M.tla";
    const parent = spawn(process.execPath, [join(inject("dist"), "start.mjs"), ...line.split(" ")], { cwd });
    let output = "";
    parent.stdout.on("data", (data) => {
      output += String(data);
    });
    await expect.poll(() => output, { timeout: 60_000 }).toContain(": searched");
    const child = Number(read(`${parent.pid}/task/${parent.pid}/children`));
    expect(child).toBeGreaterThan(0);
    process.kill(child, "SIGKILL");
    await once(parent, "close");
    expect(output.slice(-300)).toMatch(/Step (\d+): searched\nUnknown: .* The search had finished \1 step/);
  });

  test("and its parent together use at most the memory budget plus 300 MB", async () => {
    const { parent, child } = await start("check M.tla --memory 128 --timeout 100", doubling);
    let peak = 0;
    for (; parent.exitCode === null; await pause(2)) peak = Math.max(peak, peakOf(parent.pid) + peakOf(child));
    expect([0, 20]).toContain(parent.exitCode);
    expect(peak).toBeLessThan(128 + 300);
  });
});
