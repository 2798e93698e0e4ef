// A verdict is printed early if the run goes on to improve it.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { EarlyVerdict } from "../../../src/apps/cli/early-verdict.ts";
import { type Outcome, outcomeOf as outcomeOfAnswer } from "../../../src/apps/cli/outcome.ts";
import type { RunOrder } from "../../../src/apps/cli/run-order.ts";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { explain } from "../../../src/commands/api/explain.ts";
import { prove } from "../../commands/portfolio/alone.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import type { Terminal } from "../../../src/apps/cli/terminal.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

const outcomeOf = (early: string) => ({ early, text: `${early}Checks.\n`, json: {} }) as Outcome;

/** Offers a long counterexample, and ends the run with `last` after a delay. Returns the early and the final output,
 *  separated by "|". */
function screen(milliseconds: number, last: string): string {
  let text = "";
  const print = (more: string): void => {
    text += more;
  };
  const early = new EarlyVerdict({ print, overwrite: print, columns: () => 80 } as unknown as Terminal);
  early.offer(outcomeOf("Long.\n"));
  vi.advanceTimersByTime(milliseconds);
  early.end();
  vi.advanceTimersByTime(5000);
  return `${text}|${early.rest(outcomeOf(last)).text}`;
}

test.each<[milliseconds: number, finalCounterexample: string, output: string]>([
  [100, "Short.\n", "|Short.\nChecks.\n"],
  [1000, "Long.\n", "Long.\n|Checks.\n"],
  [1000, "Short.\n", "Long.\n|\nFinal result:\nShort.\nChecks.\n"],
])("a run that ends %d ms after its first counterexample, with %j", (milliseconds, last, expected) => {
  expect(screen(milliseconds, last)).toBe(expected);
});

test.each([
  ["", ["No error in any reachable state (proved without a bound).\n"]],
  ["PROPERTY Fills", []], // safety is proved first, but the property is violated
])("the drafts of a proof with %j show %j", async (property, expected) => {
  vi.useRealTimers();
  const lines = [
    "CONSTANT Node VARIABLE s",
    "Spec == s = {} /\\ [][\\E n \\in Node : s' = s \\union {n}]_s",
    "Inv == s \\subseteq Node",
    "Fills == <>(s = Node)",
  ];
  const model = modelOfLines(lines, `SPECIFICATION Spec INVARIANT Inv CONSTANT Node = {a, b} ${property}`);
  const order = { settings: { ignored: [], words: [], out: null, options: {} }, startedAt: 0 } as unknown as RunOrder;
  const drafts: Checked[] = [];
  const answer = await prove(model, { workers: 1, onDraft: (draft) => void drafts.push(draft) });
  const shown = drafts.flatMap((draft) => outcomeOfAnswer(draft, order, 0).early ?? []);
  expect(drafts.length).toBeGreaterThan(0);
  expect(shown).toEqual(expected);
  for (const early of shown) expect(outcomeOfAnswer(answer, order, 0).text).toContain(`${early}This also holds`);
});

test("explain offers the failure before it searches for the choices, and reports that search", async () => {
  vi.useRealTimers();
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' \\in {x, 1}", "Inv == x = 0"];
  const order = { settings: { ignored: [], words: [], out: null, options: {} }, startedAt: 0 } as unknown as RunOrder;
  const events: string[] = [];
  const answer = await explain(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"), {
    engines: ["bounded"],
    onDraft: (draft) => void events.push(...[outcomeOfAnswer(draft, order, 0).early ?? []].flat()),
    onProgress: ({ unit, phase = "" }) => void (unit === "explanation" && events.push(phase)),
  });
  const [early, ...phases] = events;
  expect(early).toContain("Failure in state 2");
  expect(outcomeOfAnswer(answer, order, 0).text).toContain(`${early}Choices that force the failure`);
  expect(phases).toEqual(["choices: unrolling step 1 of 1", "choices: solving"]);
});

test("a proof of induct is printed without a delay", () => {
  const print = vi.fn();
  const early = new EarlyVerdict({ print, columns: () => 80 } as unknown as Terminal);
  early.offer({ ...outcomeOf("Inductive.\n"), json: { command: "induct", verdict: "proved" } } as Outcome);
  early.end();
  expect(print.mock.calls).toEqual([["Inductive.\n"]]);
});
