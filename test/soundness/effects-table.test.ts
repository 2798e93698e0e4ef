// The table of docs/guide/effects.md agrees with the preconditions of the techniques that it names.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { acceptsHints } from "../../src/commands/stages/hints/accepts-hints.ts";
import { hasEffect } from "../../src/engines/diagrams/check-reductions.ts";
import { hiddenInput } from "../../src/engines/shared/states/hidden-input.ts";
import { needsOneThread } from "../../src/engines/shared/states/needs-one-thread.ts";
import { isResumable } from "../../src/engines/simulation/is-resumable.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { writingHost } from "../../src/frontend/model/writing-host.ts";

const page = readFileSync(new URL("../../docs/guide/effects.md", import.meta.url), "utf8");
const rows = page
  .slice(page.indexOf("<!-- effects -->"), page.indexOf("<!-- /effects -->"))
  .split("\n")
  .slice(3, -1)
  .map((line) => line.split("|").map((cell) => cell.trim()))
  .map(([, effect, , ...cells]) => ({ effect, isOff: cells.slice(0, -1).map((cell) => cell === "off") }));

/** For each row, conjuncts of Next that have its effect. */
const conjuncts: Readonly<Record<string, readonly string[]>> = {
  printing: ["PrintT(x)", "Print(x, TRUE)"],
  "the level": ['TLCGet("level") > x'],
  "control of the run": ['TLCSet("exit", x = 1)', 'TLCGet("config").worker > x'],
  "file output": ['JsonSerialize("x.json", <<x>>)'],
  "random values": ["RandomElement({0, 1}) = x"],
  registers: [String.raw`TLCSet(1, x) /\ TLCGet(1) = x`],
  "statistics and the clock": ['TLCGet("distinct") > x', 'TLCGet("duration") > x', "JavaTime > x"],
  "the behaviour so far": ["Len(Trace) > x"],
};

test("each row of the table has examples", () => {
  expect(rows.map(({ effect }) => effect)).toEqual(Object.keys(conjuncts));
});

test.each(rows.flatMap((row) => (conjuncts[row.effect] ?? []).map((conjunct) => ({ ...row, conjunct }))))(
  "$conjunct turns off what the row $effect says",
  ({ conjunct, isOff }) => {
    const text = String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC, TLCExt, Json
VARIABLE x
Init == x = 0
Next == x' = 1 - x /\ ${conjunct}
====`;
    const host = writingHost(memoryHost({ "Spec.tla": text }), ["."]);
    const { problem, diagnostics } = pose(readModel({ spec: "Spec.tla" }, host), { checks: [] });
    if (problem?.next == null) throw new Error(JSON.stringify(diagnostics));
    expect([
      hiddenInput(problem) !== null,
      needsOneThread(problem),
      hasEffect(problem.program, problem.next),
      !isResumable(problem),
      !acceptsHints(problem),
    ]).toEqual(isOff);
  },
);
