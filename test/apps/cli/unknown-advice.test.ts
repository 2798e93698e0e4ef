// The advice that follows an `unknown` verdict.
import { expect, test } from "vitest";
import { type Checked, type EngineSummary, headline } from "../../../src/commands/answer/index.ts";
import { nextCommand } from "../../../src/apps/cli/next-command.ts";
import { DiskFailure } from "../../../src/engines/bfs/disk/disk.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { check, explore, type Model, prove, simulate, toText } from "../../../src/index.ts";
import { modelOf } from "../../frontend/model/project.ts";

const spec = [
  "EXTENDS Naturals",
  "VARIABLE t",
  "Next == t' = IF t < 3 THEN t + 1 ELSE t",
  "Spec == t = 0 /\\ [][Next]_t /\\ WF_t(Next)",
  // no engine supports a temporal formula whose recursion depends on the state
  "RECURSIVE Down(_)",
  "Down(n) == IF n = 0 THEN TRUE ELSE <>(t = n /\\ Down(n - 1))",
  "Visits == Down(t)",
  "Last == t = 3",
  "Ends == <>Last",
  "Always == TRUE",
];
const model = (config: string): Promise<Model> => modelOf({ "M.tla": spec, "M.cfg": `SPECIFICATION Spec ${config}` });
const advice = (answer: Checked): string => nextCommand(answer, { out: null, options: {} });
const oneWorker = { workers: 1 };

test.each<[command: string, config: string, run: (model: Model) => Promise<Checked>, advice: string]>([
  ["explore", "PROPERTY Visits", (m) => explore(m, oneWorker), "No engine supports this temporal formula"],
  ["prove", "PROPERTY Visits", (m) => prove(m, oneWorker), "No engine supports this temporal formula"],
  ["explore", "_PERIODIC Always", (m) => explore(m, oneWorker), "No engine supports _PERIODIC"],
  ["explore", "_POSSIBLE Last", (m) => explore(m, { ...oneWorker, depth: 1 }), "raise --depth"],
  ["check", "_POSSIBLE Last", (m) => check(m, { engines: ["bounded"], length: 1 }), "raise --length"],
  ["simulate", "PROPERTY Ends", (m) => simulate(m, { ...oneWorker, walks: 1, uniform: true }), ": talus check M.tla"],
  ["prove", "POSTCONDITION Always", (m) => prove(m, oneWorker), "To try the other engines: talus check M.tla"],
])("the advice after %s with %s", async (_, config, run, expected) => {
  expect(advice(await run(await model(config)))).toContain(expected);
});

test("check reports that all states were seen, and does not suggest more time for an unsupported formula", async () => {
  const answer = await check(await model("PROPERTY Visits"), { ...oneWorker, engines: ["bounded", "proof"] });
  expect(headline(answer.verdict)).toMatch(/^Unknown: Visits .*; the rest of the search found no error\.$/);
  expect(toText(answer, { color: false, width: 100 })).not.toMatch(/^No error|none found/m);
  expect(advice(answer)).toMatch(/^No engine supports this temporal formula/);
});

test.each([
  ["explore", explore],
  ["prove", prove],
])("the row of %s gives the cause without repeating the property", async (_, run) => {
  const text = toText(await run(await model("PROPERTY Visits"), oneWorker), { color: false, width: 100 });
  expect(text).toMatch(/Visits +not checked \(a temporal formula of this form cannot be checked\)/);
});

test("the advice after a limit names the option that raises it", async () => {
  const base = await explore(await model(""), oneWorker);
  const unknown = { kind: "unknown", depth: 1, detail: "" } as const;
  const after = (verdict: Verdict, engines?: readonly EngineSummary[]): string =>
    advice({ ...base, verdict, details: { engines }, stats: { ...base.stats, wallSeconds: 900 } });
  // four times the 900 seconds of the run
  expect(after({ ...unknown, reason: "timeout" })).toBe("To run longer: use --timeout 3600");
  expect(after({ ...unknown, reason: "memory" })).toContain("--memory");
  expect(after({ ...unknown, reason: "interrupted" })).toBe("");
  expect(after(new DiskFailure("the disk is full").verdict(1))).toContain("--disk");

  // after a portfolio, the advice depends on what stopped the engines that could have decided the check
  const gaveUp = { ...unknown, reason: "incomplete" } as const;
  const running = { verdict: null, depth: 1, seconds: 1, states: null, walks: null, failure: null };
  expect(after(gaveUp, [{ ...running, engine: "explore" }])).toContain("--timeout");
  expect(after(gaveUp, [{ ...running, engine: "explore", failure: "memory" }])).toContain("--memory");
  expect(after(gaveUp, [{ ...running, engine: "explore", verdict: gaveUp }])).toBe("");
  expect(after(gaveUp, [{ ...running, engine: "walks" }])).toBe("");
});
