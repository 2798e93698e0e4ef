// A counterexample is printed early if the run goes on to look for a shorter one.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { EarlyCounterexample } from "../../../src/apps/cli/early-counterexample.ts";
import type { Outcome } from "../../../src/apps/cli/outcome.ts";
import type { Terminal } from "../../../src/apps/cli/terminal.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

const outcomeOf = (counterexample: string) => ({ counterexample, text: `${counterexample}Checks.\n` }) as Outcome;

/** Offers a long counterexample, and ends the run with `last` after a delay. Returns the early and the final output,
 *  separated by "|". */
function screen(milliseconds: number, last: string): string {
  let text = "";
  const print = (more: string): void => {
    text += more;
  };
  const early = new EarlyCounterexample({ print, overwrite: print, columns: () => 80 } as unknown as Terminal);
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
