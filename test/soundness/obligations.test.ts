// Every configured check is listed with its status, and an unchecked one is never a success.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/commands/answer/index.ts";
import { toJson, toText } from "../../src/commands/report/index.ts";
import { outcomeOfCutShort } from "../../src/apps/cli/cut-short.ts";
import { readOptions } from "../../src/apps/cli/read-options.ts";
import type { Model, ModelRequest } from "../../src/frontend/model/index.ts";
import { check, explore, induct, prove } from "../../src/commands/api/index.ts";
import { sweep } from "../../src/commands/api/sweep.ts";
import { counterModel, splitAndMerge } from "./counter-model.ts";
import { Disagreement } from "../../src/engines/shared/cross-check/disagreement.ts";
import { answerToText } from "../../src/commands/jobs/answer-text.ts";
import { unanswered } from "../../src/commands/jobs/index.ts";
import { scopeOf } from "../../src/commands/api/scope.ts";

const definitions = `CONSTANT N
Next == x' = (x + 1) % N
Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
Type == x \\in 0..N - 1
Low == x < 3
Up == x' > x
Live == []<>(x = 0)
Trivial == \\A i \\in {} : <>(x = i)
Nine == x = 9
Right == TLCGet("distinct") = N
Wrong == TLCGet("distinct") = 9`;

/** A model in which x cycles through 0..2. The checks Nine and Wrong are false, and Up is an action; the others
 *  hold. */
const model = (config: string, request: Partial<ModelRequest> = {}): Model =>
  counterModel(definitions, `SPECIFICATION Spec CONSTANT N = 3 ${config}`, request);

/** Returns the exit code, followed by the listed obligations. The codes are 0 for success, 10 for a false
 *  postcondition, 12 for a violated invariant, and 20 for unknown. */
const summarize = (answer: Checked): string =>
  `${exitCodeOf(answer)} ${rowsOf(toText(answer, { color: false, width: 100, verbose: true }))}`;

/** Joins the rows of the checks into a line, in which those with the same result are grouped. */
function rowsOf(text: string): string {
  const rows = [...text.matchAll(/^ {2}[✓≤✗?-] (.+?) {2,}(.+)$/gm)];
  const groups = Map.groupBy(rows, ([, , result]) => result);
  return [...groups].map(([result, group]) => `${group.map(([, name]) => name).join(", ")}: ${result}`).join("; ");
}

const both = "INVARIANTS Type Low";
const needsSearch = "not checked (it needs a finished explicit search)";
const stopped = "not checked; use talus check --keep-going";

// Columns: the configuration, the command, and the expected summary.
test.each<[string, (model: Model) => Promise<Checked>, string]>([
  [
    "INVARIANT Low PROPERTY Live POSTCONDITION Right",
    check,
    "0 Low, deadlock freedom, Right: proved; Live: proved for every fair behaviour",
  ],
  ["POSTCONDITION Right", prove, `20 Right: ${needsSearch}; deadlock freedom: proved`],
  [
    "POSTCONDITION Wrong",
    (m) => check(m, { engines: ["proof", "bounded"] }),
    `20 Wrong: ${needsSearch}; deadlock freedom: proved`,
  ],
  ["POSTCONDITION Wrong", explore, "10 Wrong: violated; deadlock freedom: proved"],
  [
    "POSTCONDITION Right",
    (m) => explore(m, { depth: 1 }),
    `20 Right: ${needsSearch}; deadlock freedom: holds up to 0 steps`,
  ],
  [
    "PROPERTIES Live Trivial",
    (m) => check(m, { engines: ["bounded"], length: 4 }),
    "0 Live, Trivial: no violating loop of up to 4 steps; deadlock freedom: holds up to 3 steps",
  ],
  ["INVARIANTS Low Nine", explore, `12 Nine: violated; Low, deadlock freedom: ${stopped}`],
  [
    "INVARIANT Low",
    (m) => induct(m, { candidate: ["Type"] }),
    "0 inductiveness of Type, Low: proved; deadlock freedom: not checked (not part of the induction)",
  ],
  [both, (m) => sweep(m, [["N=3"], ["N=4"]], {}, explore), `12 Low: violated; Type, deadlock freedom: ${stopped}`],
  [
    `${both} POSTCONDITION Wrong`,
    (m) => splitAndMerge(m, { engines: ["proof"] }),
    `20 Wrong: ${needsSearch}; Type, Low, deadlock freedom: proved`,
  ],
  [
    `${both} POSTCONDITION Right`,
    (m) => splitAndMerge(m, { engines: ["proof", "explore"] }),
    "0 Type, Low, deadlock freedom, Right: proved",
  ],
  [
    `${both} PROPERTY Live`,
    (m) => splitAndMerge(m, { engines: ["proof"] }),
    "0 Type, Low, deadlock freedom: proved; Live: proved for every fair behaviour",
  ],
])("the obligations of %s are listed (row %#)", async (config, run, expected) => {
  expect(summarize(await run(model(config)))).toBe(expected);
});

test("prove --inv lists the liveness that it skips", async () => {
  const answer = await prove(model("PROPERTY Live", { invariants: ["Low"] }));
  expect(summarize(answer)).toBe("0 Low, deadlock freedom: proved; Live: not checked (only --inv was requested)");
});

test.each([{ candidate: ["Type"], safety: ["Up"] }, { candidate: ["Type", "Up"] }, { candidate: ["Up"] }])(
  "induct rejects an action: %j",
  async (options) => {
    const answer = await induct(model(""), options);
    expect([exitCodeOf(answer), toJson(answer).reason]).toEqual([
      64, // a usage error
      expect.stringContaining("'Up' is not a state predicate"),
    ]);
  },
);

test("the explicit search does not report the bound without a witness for _POSSIBLE", async () => {
  const bounds: Checked[] = [];
  const answer = await explore(model("_POSSIBLE Nine"), { length: 1, onBound: (one) => bounds.push(one) });
  expect([exitCodeOf(answer), bounds.length]).toEqual([10, 0]);
});

test.each<[string, (text: string) => string]>([
  ["is empty", () => ""],
  ["is of another kind", (text) => text.replace('"kind":"checked"', '"kind":"Checked"')],
  ["has an unknown verdict", (text) => text.replace('"kind":"holds"', '"kind":"fine"')],
  ["has a field of another type", (text) => text.replace('"complete":false', '"complete":"no"')],
])("an answer that %s leaves only its own invariant open", async (_, damage) => {
  const name = "answer-of-job-2.json";
  const answer = await splitAndMerge(model(both), { engines: ["bounded"], length: 2 }, (files) =>
    files.set(name, damage(files.get(name) ?? "")),
  );
  expect(summarize(answer)).toBe(
    "20 Low: not checked (a job has no result); Type: holds up to 2 steps; deadlock freedom: holds up to 1 step",
  );
});

test("a list of jobs that lacks a check is not a success", async () => {
  const answer = await splitAndMerge(model(both), { engines: ["bounded"], length: 2 }, (files) => {
    const run = JSON.parse(files.get("run.json") ?? "");
    files.set("run.json", JSON.stringify({ ...run, jobs: run.jobs.slice(0, 1) }));
  });
  expect(summarize(answer)).toBe(
    "20 Low, deadlock freedom: not checked (no engine decided it); Type: holds up to 2 steps",
  );
});

test("a job that the cross-check refutes fails the merge", async () => {
  const { message } = new Disagreement("a step is missing", { variables: [], states: [] });
  const name = "answer-of-job-1.json";
  const merged = splitAndMerge(model(both), { engines: ["bounded", "explore"], parts: 1 }, (files) =>
    files.set(
      name,
      JSON.stringify({
        ...JSON.parse(files.get(name) ?? ""),
        answer: JSON.parse(answerToText(unanswered("incomplete", message))),
      }),
    ),
  );
  await expect(merged).rejects.toThrow("a step is missing");
});

test("jobs check the same default specification as the whole", async () => {
  const text = "Next == x' = x\nSpec == Init /\\ [][x' = 1]_x\nZero == x = 0\nLow == x < 3\nLive == <>(x = 0)";
  const answer = await splitAndMerge(counterModel(text, "INVARIANTS Zero Low PROPERTY Live"), {
    engines: ["bounded"],
    length: 2,
  });
  expect(answer.verdict).toMatchObject({ kind: "violated", property: "Zero" });
});

test("a run that is cut short keeps its list and its constraints", () => {
  const order = {
    command: "check",
    settings: readOptions("check", { request: { spec: "M.tla" } }, {}),
    color: false,
    width: 100,
    startedAt: 0,
  } as const;
  const scope = scopeOf("check", model("INVARIANT Type PROPERTY Live CONSTRAINT Low"), {});
  const { text } = outcomeOfCutShort(
    "memory",
    { depth: 4, terms: 0, states: null, solver: null, profile: null, scope },
    order,
  );
  expect(rowsOf(text)).toBe(
    "Live: not checked (memory ran out); Type: holds up to 4 steps within CONSTRAINT Low; deadlock freedom: holds up to 3 steps within CONSTRAINT Low",
  );
});
