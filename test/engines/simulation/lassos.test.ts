// Counterexamples and lassos are minimized.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { sampleWalks } from "../../../src/commands/api/sample-walks.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/** Builds a model from the definitions of Next, Fair (a further fairness condition) and the property P. */
const model = (text: string, config = "PROPERTY P"): Model =>
  modelOfLines(
    ["VARIABLE x", text, "Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next) /\\ Fair"],
    `SPECIFICATION Spec CHECK_DEADLOCK FALSE ${config}`,
  );

/** Prints the values of x in the trace, with "loop" before the state to which a lasso returns. */
function traceOf({ verdict }: Checked): string {
  if (!("trace" in verdict)) return verdict.kind;
  const { states, loop } = verdict.trace;
  return states.map(({ values }, i) => `${i === loop ? "loop " : ""}${values[0]}`).join(" ");
}

/** The nearest cycle is a ring of eight states. A cycle of two lies one step off it. */
const ring = `Next == (x < 8 /\\ x' = (x + 1) % 8) \\/ (x = 0 /\\ x' = 10) \\/ (x >= 10 /\\ x' = 21 - x)\n`;
const never = "P == <>(x = 99)\n";
const fair = "Fair == WF_x(Next)\n";
const wholeRing = "loop 0 1 2 3 4 5 6 7";

// Columns: the case, the definitions, further configuration, and the expected trace. Where the short cycle is not a
// valid counterexample, the whole ring must stay.
test.each([
  ["takes the shorter cycle", never + fair, "", "0 loop 10 11"],
  ["still violates the property", `P == <>(x = 11)\n${fair}`, "", wholeRing],
  ["stays fair", `${never}Fair == WF_x(x >= 10 /\\ x' = 50)`, "", wholeRing],
  ["stays within a constraint", `${never}${fair}C == x # 11`, "CONSTRAINT C", wholeRing],
  ["closes within an action constraint", `${never}${fair}C == x # 11`, "ACTION_CONSTRAINT C", wholeRing],
  ["is kept if the spec reads the level", `${never}${fair}C == TLCGet("level") < 50`, "CONSTRAINT C", wholeRing],
])("the lasso of the explicit search %s", async (_, text, config, expected) => {
  expect(traceOf(await explore(model(ring + text, `PROPERTY P ${config}`), { workers: 1 }))).toBe(expected);
});

const drift = "Next == x < 4 /\\ \\E d \\in {-1, 1} : x + d >= 0 /\\ x' = x + d\n";

// Columns: the case, the definitions, the configuration, and a pattern for the trace.
test.each([
  ["a cycle", `Next == \\E d \\in {1, 5} : x' = (x + d) % 6\n${never}`, "PROPERTY P", /^loop 0 [15]$/],
  ["stuttering", `${drift}P == []<>(x < 4)\n`, "PROPERTY P", /^0 1 2 3 loop 4$/],
  ["a bad state", `${drift}P == x < 4\n`, "INVARIANT P", /^0 1 2 3 4$/],
])("TLC's simulation mode minimizes a trace that ends in %s", async (_, text, config, expected) => {
  const { answer } = await sampleWalks(model(text + fair, config), { walks: 9, length: 99, seed: 3, mode: "simulate" });
  expect(traceOf(answer)).toMatch(expected);
});
