// Trace specs read `TLCGet("queue")` in a temporal property, to state that a log can be followed to its end. Its values
// must be those of TLC.
import { expect, test } from "vitest";
import { explore } from "../../../../src/engines/bfs/explore.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { plainOptions } from "../plain-options.ts";
import { told } from "../told.ts";

/** `l` is the position in the log. A step `<<l, x, l', x'>>` is given as a tuple. The property One wants exactly one
 *  queued state until the log ends, and Some wants at least one. */
const spec = `---- MODULE Follow ----
EXTENDS Naturals, Sequences, TLC
VARIABLES l, x
vars == <<l, x>>
Log == <<"a", "b", "c", "d">>
Whole == {<<i, 0, i + 1, 0>> : i \\in 1..4}
Early == {<<i, 0, i + 1, 0>> : i \\in 1..3}
Fork == {<<2, 0, 3, 1>>}
Start == l = 1 /\\ x = 0
Starts == l = 1 /\\ x \\in {0, 1}
Go(steps) == \\E s \\in steps : l = s[1] /\\ x = s[2] /\\ l' = s[3] /\\ x' = s[4]
One == [](l <= Len(Log) => [](TLCGet("queue") = 1 \\/ l > Len(Log)))
Some == [](l <= Len(Log) => [](TLCGet("queue") # 0 \\/ l > Len(Log)))
`;

/** Columns: Init, the set of steps, and the verdicts for One and for Some. TLC gives the same. */
test.each([
  ["Start", "Whole", "holds", "holds"],
  ["Start", "Early", "violated One, 4 states", "violated Some, 4 states"],
  ["Start", "Whole \\cup Fork", "violated One, 2 states", "holds"],
  ["Start", "Whole \\cup {<<4, 0, 5, 1>>}", "violated One, 4 states", "holds"],
  ["Start", "Whole \\cup Fork \\cup {<<3, 1, 4, 1>>}", "violated One, 2 states", "holds"],
  ["Start", "Early \\cup Fork", "violated One, 2 states", "violated Some, 4 states"],
  ["Start", "Whole \\cup {<<2, 0, 2, 0>>}", "holds", "holds"],
  ["Start", "Whole \\cup {<<2, 0, 2, 1>>}", "violated One, 2 states", "holds"],
  ["Starts", "Whole", "violated One, 1 state", "holds"],
])("the queue lengths are TLC's from %s with the steps %s", async (start, steps, one, some) => {
  const verdicts: string[] = [];
  for (const property of ["One", "Some"]) {
    const text = `${spec}Spec == ${start} /\\ [][Go(${steps})]_vars\n====`;
    const problem = problemOf(text, `SPECIFICATION Spec\nPROPERTY ${property}\nCHECK_DEADLOCK FALSE`);
    verdicts.push(told(await explore(problem, { ...plainOptions, workers: 2 }, silentReporter)).replace(/;.*/, ""));
  }
  expect(verdicts).toEqual([one, some]);
});
