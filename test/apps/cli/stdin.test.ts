// `talus trace` with a log on standard input.
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const files = {
  "Count.tla": module("Count", "EXTENDS Integers", "VARIABLE n", "Init == n = 0", "Add == n' = n + 1", "Next == Add"),
  "run.ndjson": "{}\n",
};

// The counter cannot jump from 1 to 5, so that line is rejected, and the exit code is 21.
test.each<[logLines: readonly string[], exitCode: number]>([
  [['{"action":"Add","n":1}', '{"n":2}'], 0],
  [['{"action":"Add","n":1}', '{"n":5}', '{"n":2}'], 21],
])("trace --stdin answers %o line by line", async (input, code) => {
  const run = await talus.run(["trace", "Count.tla", "--stdin"], files, { input });
  const replies = run.stdout.trim().split("\n");
  expect(replies.map((reply) => (JSON.parse(reply) as { accepted: boolean }).accepted)).toEqual(
    input.map((line) => !line.includes("5")),
  );
  expect(run).toMatchObject({ code, stderr: "" });
});

test("trace needs either a log file or --stdin, but not both", async () => {
  for (const words of [
    ["trace", "Count.tla"],
    ["trace", "Count.tla", "run.ndjson", "--stdin"],
  ])
    expect(await talus.run(words, files)).toMatchObject({ code: 64 });
});

test("trace - reads a whole log from a pipe, also if it needs a second pass", async () => {
  // a field named `clock` is first taken for a logical clock; the second pass reads it as the variable
  const spec = { "Count.tla": files["Count.tla"].replace(/\bn\b/g, "clock") };
  const piped = gzipSync('{"msg":"Add","clock":1,"level":30}\n{"msg":"Add","clock":2}\n');
  const words = ["trace", "Count.tla", "-", "--field", "msg=action", "--actor", "Add=none", "--json"];
  const { code, stdout } = await talus.run(words, spec, { piped });
  expect(JSON.parse(stdout)).toMatchObject({ lines: 2, log: { compared: ["clock", "msg"], ignored: ["level"] } });
  expect(stdout).toContain("As the variable, the log is accepted");
  expect(code).toBe(0);
});

test("trace --stdin fails if it has checked no line", async () => {
  const run = await talus.run(["trace", "Count.tla", "--stdin"], files, { input: ['{"msg":"Add"}'] });
  expect(JSON.parse(run.stdout)).toEqual({ line: 1, accepted: true, skipped: true, ignored: ["msg"] });
  expect(run.code).toBe(64);
});
