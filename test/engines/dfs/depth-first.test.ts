// The verdicts of depth-first search, compared with the bounded search.
import { expect, test } from "vitest";
import { headline } from "../../../src/commands/answer/headline.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { dfs } from "../../../src/commands/api/dfs.ts";

const spec = (...lines: readonly string[]): string =>
  ["---- MODULE Spec ----", "EXTENDS Integers, Sequences, TLC", "VARIABLE x", ...lines, "===="].join("\n");
const counter = ["Init == x = 0", "Next == x < 9 /\\ x' = x + 1"];

test.each<readonly [what: string, text: string, config: string, length: number, expected: string]>([
  ["an invariant", spec(...counter, "Inv == x < 7"), "INVARIANT Inv", 100, "Invariant Inv is violated after 7 steps."],
  [
    "an action property",
    spec(...counter, "Up == [][x < 5]_x"),
    "PROPERTY Up",
    100,
    "Property Up is violated by the step from state 6 to state 7.",
  ],
  ["a deadlock", spec(...counter), "", 100, "Deadlock after 9 steps: the last state has no successor."],
  [
    "an error",
    spec("Init == x = <<1>>", "Next == x' = Tail(x)"),
    "",
    100,
    "Next cannot be evaluated after 1 step: Tail of the empty sequence.",
  ],
  ["an assumption", spec(...counter, "ASSUME FALSE"), "", 100, "Assumption 1 is false."],
  [
    "a complete search",
    spec("Init == x = 0", "Next == x' = (x + 1) % 5"),
    "",
    100,
    "No error in any reachable state. (depth 4)",
  ],
  ["a bound", spec(...counter), "", 4, "No error up to 4 steps (bound reached: longer behaviours were not checked)."],
  [
    "a constraint",
    spec("Init == x = 0", "Next == x' = x + 1", "Near == x < 3", "Inv == x < 9"),
    "INVARIANT Inv\nCONSTRAINT Near",
    100,
    "No error in any reachable state within CONSTRAINT Near. (depth 2)",
  ],
  [
    "the level in an action property, which is that of the step's first state",
    spec(...counter, 'Early == [][TLCGet("level") < 3]_x'),
    "PROPERTY Early",
    100,
    "Property Early is violated by the step from state 3 to state 4.",
  ],
  [
    "the level in an action constraint",
    spec(...counter, 'Early == TLCGet("level") < 3', "Inv == x < 4"),
    "INVARIANT Inv\nACTION_CONSTRAINT Early",
    100,
    "No error in any reachable state within ACTION_CONSTRAINT Early. (depth 2)",
  ],
  [
    "a view",
    spec("Init == x = 0", "Next == x' = x + 1", "Third == x % 3"),
    "VIEW Third",
    100,
    "No error in any reachable state. (depth 2)",
  ],
  // the longer path to 3 is found first; the bound that cuts it must not hide what the shorter one reaches
  [
    "a state that is reached again by a shorter path",
    spec(
      "Init == x = 0",
      "Next == (x < 6 /\\ x' = x + 1) \\/ (x = 0 /\\ x' = 10) \\/ (x = 10 /\\ x' = 3)",
      "Inv == x # 5",
    ),
    "INVARIANT Inv",
    4,
    "Invariant Inv is violated after 4 steps.",
  ],
])("depth-first search handles %s", async (_, text, config, length, expected) => {
  const host = memoryHost({ "Spec.tla": text, "Spec.cfg": `INIT Init\nNEXT Next\n${config}\n` });
  const model = readModel({ spec: "Spec.tla" }, host);
  const { verdict } = await dfs(model, { length });
  const depth = verdict.kind === "holds" && verdict.complete ? ` (depth ${verdict.depth})` : "";
  expect(headline(verdict) + depth).toBe(expected);
  const boundedResult = await bounded(model, { length: Math.min(length, 10) });
  expect(boundedResult.verdict.kind).toBe((await dfs(model, { length })).verdict.kind);
});

test("registers that an ASSUME sets have their values in Next", async () => {
  const text = spec("ASSUME TLCSet(1, 3)", "Init == x = 0", "Next == x' = x + TLCGet(1)", "Inv == x < 6");
  const host = memoryHost({ "Spec.tla": text, "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\n" });
  const { verdict } = await dfs(readModel({ spec: "Spec.tla" }, host), { length: 10 });
  expect(headline(verdict)).toBe("Invariant Inv is violated after 2 steps.");
});
