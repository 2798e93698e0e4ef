import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

async function verdict(init: string, next: string, config: string): Promise<string> {
  const problem = problemOf(
    `---- MODULE Spec ----\nEXTENDS Integers\nVARIABLE x\nInit == ${init}\nNext == ${next}\nSmall == x < 50\nGrows == <>(x = 60)\n====\n`,
    `INIT Init\nNEXT Next\n${config}\n`,
  );
  const { verdict: v } = await checkBounded(
    problem,
    {
      length: 3,
      maxErrors: 1,
      view: null,
      seed: 1,
      solver: "auto",
      encoding: "auto",
      budget: new Budget({ timeoutSeconds: 60 }),
    },
    silentReporter,
  );
  return "trace" in v ? `${v.kind} of ${v.trace.states.map(({ values }) => String(values[0])).join(", ")}` : v.kind;
}

test.each([
  ["an invariant before a deadlock", "x \\in 0..50", "FALSE /\\ x' = x", "INVARIANT Small", "violated of 50"],
  [
    "an invariant after a step before a deadlock after a step",
    "x = 0",
    "x = 0 /\\ x' \\in 1..50",
    "INVARIANT Small",
    "violated of 0, 50",
  ],
  [
    "a deadlock after fewer steps before an invariant",
    "x \\in 0..9",
    "x = 7 /\\ x' = 50",
    "INVARIANT Small",
    "deadlock of",
  ],
  ["an invariant before an error of Next", "x \\in 0..50", "x' = x \\div 0", "INVARIANT Small", "violated of 50"],
  [
    "an invariant before a Next without symbolic meaning",
    "x \\in 0..50",
    "x' = CHOOSE y : y = x",
    "INVARIANT Small",
    "violated of 50",
  ],
])("%s, as TLC meets them", async (_, init, next, config, expected) => {
  expect(await verdict(init, next, config)).toMatch(new RegExp(`^${expected}`));
});

test.each([
  ["an invariant after a step before a behaviour that stays where it begins", "x' = x + 50", "violated of 0, 50"],
  ["a behaviour that stays where it begins before an invariant after two steps", "x' = x + 25", "violated of 0"],
])("%s: the step that changes nothing counts", async (_, next, expected) => {
  expect(await verdict("x = 0", next, "INVARIANT Small\nPROPERTY Grows")).toBe(expected);
});
