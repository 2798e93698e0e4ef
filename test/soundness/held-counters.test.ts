// The prover may hold an unbounded counter constant to get finite domains. That must not hide a deadlock.
import { expect, test } from "vitest";
import { holdCounters, mayHideDeadlock } from "../../src/core/ir/hold-counters.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { prove } from "../../src/proofs/provers/ic3/prove.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { crossChecked } from "../../src/engines/shared/cross-check/cross-checked.ts";
import { begin } from "../../src/commands/task/run.ts";
import { engineOptions } from "../../src/proofs/task.ts";
import { defaultSystemLimits } from "../../encodings/finite-domains/build-system.ts";
import { modelOfLines } from "./model-of-lines.ts";
import { earned, evidenceFor } from "../earned.ts";
import { verdictsOf } from "../../src/semantics/verdict/conclude.ts";

/** Builds a model with a counter `n`, and a log that only reachability bounds. After one write, the only step left is
 *  `last`, which decides the new value of n. */
function modelEndingIn(last: string, config = "") {
  const lines = [
    "VARIABLES log, left, n",
    "Init == log = <<>> /\\ left = 1 /\\ n = 0",
    "Count == n' = n + 1",
    "Write == left = 1 /\\ log' = Append(log, 0) /\\ left' = 0 /\\ Count",
    `Next == Write \\/ (left = 0 /\\ UNCHANGED <<log, left>> /\\ (${last}))`,
  ];
  const model = modelOfLines(lines, `INIT Init NEXT Next ${config}`);
  return { model, problem: pose(model).problem ?? expect.unreachable("the model is valid") };
}

/** A step that is contradictory, and so a deadlock, but that would be possible if `Count` left n unchanged. */
const stuck = "Count /\\ UNCHANGED n";

// Columns: the last step, further configuration, and whether a deadlock may be hidden.
test.each([
  [stuck, "", true],
  ["Count /\\ \\E i \\in 1..2 : n' = 0", "", true],
  ["\\A i \\in 1..2 : IF i = 1 THEN Count ELSE n' = 0", "", true],
  [stuck, "CHECK_DEADLOCK FALSE", false],
  ["n \\in Nat /\\ (Count \\/ UNCHANGED n)", "", false],
])("holding the counter in %s %s may hide a deadlock: %s", (last, config, expected) => {
  const { problem } = modelEndingIn(last, config);
  const { counters } = holdCounters(problem);
  expect(counters.size).toBe(1);
  expect(mayHideDeadlock(problem, counters)).toBe(expected);
});

test.each([
  [stuck, { kind: "unknown" }],
  ["Count", { kind: "holds", complete: true, isProved: true }],
])("a complete search with the counter held in %s gives %o", async (last, expected) => {
  const { model, problem } = modelEndingIn(last);
  // budgets so small that the prover falls back on a complete search
  const turns = [{ limits: { ...defaultSystemLimits, rounds: 3 }, queries: 0 }];
  const options = { ...engineOptions({ model, problem, options: {}, run: begin({}) }), turns };
  expect(verdictsOf(await prove(problem, options, silentReporter))).toMatchObject([expected]);
});

test("a complete search of a reduced model is cross-checked", () => {
  const report = evidenceFor(earned({ kind: "holds", depth: 1, complete: true }));
  expect(() => crossChecked(modelEndingIn(stuck).problem, report, begin({}))).toThrow("a deadlock is reachable");
});
