// `check` accepts a log whose lines allow many steps, by trying depth first.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/answer/index.ts";
import { check, type CheckOptions } from "../../src/api/index.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

/** Checks a log of `lines` arrivals that does not say who has arrived, among `guests` guests. */
function checkLog(guests: number, lines: number, accepted: string, options: CheckOptions = {}): Promise<Checked> {
  const model = modelOfLines(
    [
      "VARIABLES inside, line",
      'ASSUME PrintT("begun")',
      "Init == inside = {} /\\ line = 0",
      `Next == line < ${lines} /\\ line' = line + 1 /\\ \\E g \\in (1..${guests}) \\ inside : inside' = inside \\cup {g}`,
      `Stop == line = ${lines} => TLCSet("exit", TRUE)`,
      `Accepted == ${accepted}`,
    ],
    "INIT Init NEXT Next CONSTRAINT Stop POSTCONDITION Accepted CHECK_DEADLOCK FALSE",
  );
  const short = { "check.untilExit.breadthFirst": 0.01 };
  return withTuning(short, () => check(model, { engines: ["explore"], workers: 1, ...options }));
}

const reaches = (lines: number): string => `TLCGet("stats").diameter > ${lines}`;

test("a log with 2^30 readings is accepted, and its output is printed once", async () => {
  const notes: string[] = [];
  const answer = await checkLog(30, 30, reaches(30), { onNote: (text) => notes.push(text) });
  expect([exitCodeOf(answer), answer.stats.distinct, notes]).toEqual([0, 466, ['"begun"']]);
});

test("the portfolio accepts it too", async () => {
  expect(exitCodeOf(await checkLog(30, 30, reaches(30), { engines: undefined }))).toBe(0);
});

test("a log that no behaviour matches is rejected after all states", async () => {
  const answer = await checkLog(12, 13, reaches(13));
  expect([exitCodeOf(answer), answer.stats.distinct]).toEqual([10, 2 ** 12]);
});

test("a postcondition that is false only depth first is not reported", async () => {
  expect(exitCodeOf(await checkLog(12, 12, 'TLCGet("stats").distinct > 1000'))).toBe(0);
});
