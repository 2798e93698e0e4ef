// _POSSIBLE in `check`: what a behaviour within the bound makes true is possible; where no behaviour is longer, what
// none has made true is not, as `explore` says.
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded } from "../../../src/engines/bmc/index.ts";
import { explore } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

const module = [
  "---- MODULE Spec ----",
  "EXTENDS Integers, TLC",
  "VARIABLES x, s",
  "Init == x = 0 /\\ s = {}",
  "Next == x < 4 /\\ x' = x + 1 /\\ (s' = s \\/ s' = s \\cup {x})",
  "Near == x < 3",
  "Slow == s' = s",
  "None == FALSE",
  "Full == s = {0, 1}",
  "Last == x = 4",
  "Far == x = 5",
  "Skip == x = 2 /\\ s' = s",
  "Jump == x' = x + 2",
  'Late == TLCGet("level") = 3',
  'LateStep == TLCGet("level") = 2 /\\ x\' = 2',
  "Odd == x < 3 \\/ <<>>[x] = 1",
  "OddStep == x' < 3 \\/ <<>>[x] = 1",
  "====",
].join("\n");

interface Row {
  readonly config: string;
  readonly length: number;
  readonly checked: readonly string[];
  readonly explored?: readonly string[];
}

const rows: readonly Row[] = [
  { config: "_POSSIBLE Full Last Skip Late LateStep", length: 5, checked: ["holds"] },
  { config: "_POSSIBLE Full Skip", length: 2, checked: ["unknown", "holds"], explored: ["holds"] },
  { config: "_POSSIBLE Full Last", length: 3, checked: ["unknown", "holds"], explored: ["holds"] },
  {
    config: "_POSSIBLE Full Far Jump",
    length: 5,
    checked: ["assumption Far", "assumption Jump", "holds"],
  },
  {
    config: "CONSTRAINT Near _POSSIBLE Full Last",
    length: 5,
    checked: ["assumption Last", "holds"],
  },
  {
    config: "ACTION_CONSTRAINT Slow _POSSIBLE Full Skip",
    length: 5,
    checked: ["assumption Full", "holds"],
  },
  {
    config: "CONSTRAINT None _POSSIBLE Near Skip",
    length: 5,
    checked: ["assumption Near", "assumption Skip", "holds"],
  },
  { config: "_POSSIBLE Odd", length: 5, checked: ["evaluation-error Odd 3"] },
  { config: "_POSSIBLE OddStep", length: 5, checked: ["evaluation-error OddStep 3"] },
  { config: "CONSTRAINT Near _POSSIBLE OddStep Odd", length: 5, checked: ["holds"] },
];

function text(verdict: Verdict): string {
  if (verdict.kind === "evaluation-error")
    return `${verdict.kind} ${verdict.property} ${verdict.trace.states.length - 1}`;
  return verdict.kind === "assumption" ? `${verdict.kind} ${verdict.name}` : verdict.kind;
}

test.each(rows)("$config in $length steps", async ({ config, length, checked, explored }) => {
  const problem = problemOf(module, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);
  const limits = { budget: new Budget(), seed: 1 };
  const bounded = await checkBounded(
    problem,
    { ...limits, length, maxErrors: 1, view: null, solver: "auto", encoding: "auto" },
    silentReporter,
  );
  expect(verdictsOf(bounded).map(text)).toEqual(checked);
  const all = await explore(
    problem,
    { ...limits, depth: null, workers: 1, compile: "never", now: () => 0 },
    silentReporter,
  );
  expect(verdictsOf(all).map(text)).toEqual(explored ?? checked);
});
