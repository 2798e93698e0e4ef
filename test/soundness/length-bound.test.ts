// `--length` means the same in every engine, and in merged jobs.
import { expect, test } from "vitest";
import { engineNames, exitCodeOf } from "../../src/commands/answer/index.ts";
import { toJson } from "../../src/commands/report/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { runRow } from "../../src/commands/runner/run-alone.ts";
import { onlyFindsViolations, strategies } from "../../src/commands/portfolio/strategies.ts";
import { talus } from "../apps/cli/talus.ts";
import { counterModel, splitAndMerge } from "./counter-model.ts";

const cycle = "Next == x' = (x + 1) % 5\n";

/** Columns: the error, the definitions, the configuration, the smallest bound at which it occurs, and its exit code. */
const errors = [
  ["an invariant", `${cycle}P == x < 3`, "INVARIANT P", 3, 12],
  ["an action property", `${cycle}P == [][x' < 3]_x`, "PROPERTY P", 3, 13],
  ["a deadlock", "Next == x < 2 /\\ x' = x + 1", "", 3, 11],
  ["an Assert in Next", `Next == Assert(x < 2, "high") /\\ x' = (x + 1) % 5`, "", 3, 14],
  ["an Assert in an invariant", `${cycle}P == Assert(x < 3, "high")`, "INVARIANT P", 3, 14],
] as const;

test.each(errors)("all engines agree on the bound of %s", async (_, text, config, minBound, code) => {
  const model = counterModel(text, config);
  for (const engine of engineNames)
    for (const looksBeyond of [false, true]) {
      const resultAt = async (bound: number): Promise<number> =>
        exitCodeOf(
          await runRow(strategies[engine], model, { length: bound, bound, looksBeyond, walks: 1, workers: 1 }),
        );
      const codeWithoutError = onlyFindsViolations({ engine }) ? 20 : 0; // unknown, or success
      expect([await resultAt(minBound - 1), await resultAt(minBound)], engine).toEqual([codeWithoutError, code]);
    }
});

const violatedAtFour = counterModel(`${cycle}P == x < 4`, "INVARIANT P");

// Columns: the options, and the expected JSON. A violation beyond the bound is reported only under `beyond`, unless
// `beyondLength` is set.
test.each([
  [
    { length: 2 },
    { verdict: "holds", depth: 2, complete: false, beyond: { verdict: "violated", property: "P", depth: 4 } },
  ],
  [{ length: 4 }, { verdict: "violated", depth: 4 }],
  [
    { length: 2, beyondLength: true },
    { verdict: "violated", depth: 4 },
  ],
])("check and merge with %j", async (options, expected) => {
  expect(toJson(await check(violatedAtFour, { ...options, timeoutSeconds: 100 }))).toMatchObject(expected);
  expect(toJson(await splitAndMerge(violatedAtFour, { ...options, parts: 1 }))).toMatchObject(expected);
});

test("a lasso beyond the bound is a warning", async () => {
  const model = counterModel(
    `${cycle}Spec == Init /\\ [][Next]_x /\\ WF_x(Next)\nP == <>[](x = 0)`,
    "SPECIFICATION Spec PROPERTY P",
  );
  const resultAt = async (length: number): Promise<unknown> =>
    toJson(await check(model, { length, engines: ["bounded", "explore"], timeoutSeconds: 100 }));
  expect(await resultAt(4)).toMatchObject({ verdict: "holds", beyond: { property: "P" } });
  expect(await resultAt(5)).toMatchObject({ verdict: "violated" });
});

test("a proof under a bound is `holds`, and complete", async () => {
  const answer = await check(counterModel(`${cycle}P == x < 5`, "INVARIANT P"), { length: 2, engines: ["proof"] });
  expect(toJson(answer)).toMatchObject({ verdict: "holds", complete: true, depth: 2, invariant: expect.any(String) });
});

const files = {
  "M.tla":
    "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nInit == x \\in 0..3\nNext == x' = (x + 1) % 30\nP == x < 20\n====",
  "M.cfg": "INIT Init NEXT Next INVARIANT P",
  "talus.json": JSON.stringify({ models: { "M.cfg": { length: 2, verdict: "holds", steps: 2 } } }),
};

// Columns: the command line, its exit code (12: an invariant is violated), and a part of its output.
test.each([
  ["check M.tla", 12, "Invariant P is violated"],
  ["check M.tla --length 0", 0, "Warning, beyond the bound: Invariant P is violated"],
  ["check M.tla --length 0 --beyond-length", 12, "Invariant P is violated"],
  ["test", 0, "Warning, beyond the bound: Invariant P is violated"],
])("talus %s", async (words, code, text) => {
  expect(await talus.run([...words.split(" "), "--timeout", "100"], files)).toMatchObject({
    code,
    stdout: expect.stringContaining(text),
  });
});

test("no partial result has a lasso beyond the bound as its verdict", async () => {
  const live = `${cycle}Spec == Init /\\ [][Next]_x /\\ WF_x(Next)\nP == <>(x = 9)`;
  const drafts: string[] = [];
  const answer = await check(counterModel(live, "SPECIFICATION Spec PROPERTY P"), {
    length: 2,
    engines: ["proof"],
    workers: 1,
    onDraft: ({ verdict }) => void drafts.push(verdict.kind),
  });
  expect(toJson(answer)).toMatchObject({ verdict: "holds", beyond: { verdict: "violated" } });
  expect(drafts).toContain("unknown");
  expect(drafts).not.toContain("violated");
});
