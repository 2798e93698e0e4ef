// The outcome of a run that hits its time or memory limit after a partial result.
import { expect, test } from "vitest";
import { outcomeOfCutShort, unanswered } from "../../../src/apps/cli/cut-short.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { earned } from "../../earned.ts";

// A bounded success stands after the user's time limit. After Ctrl-C or a lack of memory, only a complete one does.
test.each([
  { reason: "memory", complete: false, verdict: "unknown", exitCode: 20 },
  { reason: "memory", complete: true, verdict: "holds", exitCode: 0 },
  { reason: "interrupted", complete: false, verdict: "unknown", exitCode: 20 },
  { reason: "interrupted", complete: true, verdict: "holds", exitCode: 0 },
  { reason: "timeout", complete: false, verdict: "holds", exitCode: 0 },
] as const)("a success (complete: $complete) is $verdict after $reason", ({ reason, complete, verdict, exitCode }) => {
  const order = {
    command: "check",
    settings: readOptions("check", { request: { spec: "M.tla" } }, {}),
    color: false,
    width: 100,
    startedAt: 0,
  } as const;
  const draft = unanswered(order, earned({ kind: "holds", depth: 10, complete }));
  const known = { depth: 10, terms: 0, states: null, solver: null, profile: null, draft };
  const outcome = outcomeOfCutShort(reason, known, order);
  // the warning W705 says what ended the run
  expect(outcome).toMatchObject({ exitCode, json: { verdict }, messages: expect.stringMatching(/^warning W705/) });
});

test("a run that is killed while it looks for the trace of an error mentions that error", () => {
  const settings = readOptions("explore", { request: { spec: "M.tla" } }, {});
  const order = { command: "explore", settings, color: false, width: 200, startedAt: 0 } as const;
  const known = { depth: 3, terms: 0, states: null, solver: null, profile: null, isErrorReachable: true };
  const { text, exitCode } = outcomeOfCutShort("memory", known, order);
  const draft = unanswered(order, earned({ kind: "holds", depth: 3, complete: false }));
  expect(outcomeOfCutShort("timeout", { ...known, draft }, order).messages).toContain("after an error was seen");
  expect([text, exitCode]).toEqual([
    expect.stringContaining("memory ran out; an error was seen, but not confirmed"),
    20,
  ]);
});

test("a run of trace that is killed says how many lines it accepted", () => {
  const settings = readOptions("trace", { request: { spec: "M.tla" } }, {});
  const order = { command: "trace", settings, color: false, width: 200, startedAt: 0 } as const;
  const known = { depth: 37, terms: 0, states: null, solver: null, profile: null };
  const { text, json, exitCode } = outcomeOfCutShort("timeout", known, order);
  expect([text, json.lines, exitCode]).toEqual([
    expect.stringMatching(/^Unknown: .*\nAccepted so far: 37 lines.\n$/),
    37,
    20,
  ]);
  expect(text).not.toContain("steps");
});
