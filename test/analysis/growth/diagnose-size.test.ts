import { expect, test } from "vitest";
import { diagnoseSize, type Growth } from "../../../src/analysis/growth/index.ts";
import { constraintOn } from "../../../src/commands/answer/diagnosis.ts";
import { invariant } from "../../../src/base/invariant.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { withTuning } from "../../override-tuning.ts";

async function growthOf(
  init: string,
  next: string,
  config = "",
  constraints: string[] = [],
): Promise<readonly Growth[]> {
  const project = {
    "Counter.tla": "---- MODULE Counter ----\nEXTENDS Integers\nVARIABLE n\nTick == n' = n + 1\n====",
    "M.tla": `---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT Nil
VARIABLES x, y
C == INSTANCE Counter WITH n <- x
Below(a, b) == a < b
Init == x = ${init} /\\ y = 0
Next == ${next}
Spec == Init /\\ [][Next]_<<x, y>> /\\ WF_<<x, y>>(Next)
Hidden == <<x % 2, y>>
Few == x < 50000
Shallow == TLCGet("level") < 50000
Settles == <>[](y = 0)
Natural == y >= 0
====`,
    "M.cfg": `SPECIFICATION Spec CONSTANT Nil = Nil ${config}`,
  };
  const { problem } = pose(await modelOf(project, { constraints }));
  invariant(problem !== null, "the model is valid");
  const found = await withTuning({ "diagnosis.seconds": 0.05 }, () => diagnoseSize(problem, new Budget()));
  invariant(found !== null, "the model has states");
  return found.growing;
}

test.each([
  ["0", "x' = x + 1", "x"],
  ["0", "x' = x - 1", "x"],
  ["1", "x' = 2 * x", "x"],
  ["0", "x >= 0 /\\ (x' = x + 1 \\/ (x % 9 = 0 /\\ x' = -1))", "x"],
  ["<<>>", "x' = Append(x, 1) \\/ (x # <<>> /\\ x' = Tail(x)) \\/ x' = <<>>", "Len(x)"],
  ["[n \\in {3, 4} |-> [term |-> 7]]", "\\E n \\in {3, 4} : x' = [x EXCEPT ![n].term = @ + 1]", "x[i].term"],
  ["{[a |-> 0]}", "x' = x \\cup {[id |-> Cardinality(x)]}", "Cardinality(x)"],
  ["{[id |-> 0]}", "\\E m \\in x : x' = {[id |-> m.id + 1]}", "e.id for e \\in x"],
  ["Nil", "x' = IF x = Nil THEN 0 ELSE x + 1", "x"],
  ["Nil", "x' = [n |-> IF x = Nil THEN 0 ELSE x.n + 1]", "x.n"],
  ['<<"t", 0>>', "x' = <<x[1], x[2] + 1>>", "x[2]"],
  ['[n \\in {"a", "b"} |-> 0]', "\\E n \\in DOMAIN x : x' = [x EXCEPT ![n] = @ + 1]", "x[i]"],
])("from %s, %s grows %s, until the suggested constraint stops it", async (init, action, expression) => {
  const next = `y' = y /\\ (${action})`;
  const growing = await growthOf(init, next);
  expect(growing[0].expression).toBe(expression);
  expect(await growthOf(init, next, "", [constraintOn(growing) ?? "missing"])).toEqual([]);
});

test.each([
  ["x' = x + 1 /\\ y' = y", "x <= 3"],
  ["x' = x + 500 /\\ y' = y", "x <= 1500"],
  ["(x' = x + 1 /\\ y' = y) \\/ (x = 12 /\\ x' = x /\\ y' = 1)", "x <= 14"],
  ["(x' = x + 500 /\\ y' = y) \\/ (x = 2000 /\\ x' = x /\\ y' = 1)", "x <= 3000"],
  ["x' = (IF x = 2 THEN 1002 ELSE x + 1) /\\ y' = y", "x <= 3000"],
])("the constraint for %s leaves room for its increments and for each action: %s", async (next, constraint) => {
  expect(constraintOn(await growthOf("0", next))).toBe(constraint);
});

test.each([
  ["a long counter", "0", "x < 10^6 /\\ x' = x + 1 /\\ y' = y", ""],
  ["a guard behind parameters", "0", "LET m == 90000 IN Below(x, m) /\\ x' = x + 1 /\\ y' = y", ""],
  ["a modulus", "<<0>>", "x' = [x EXCEPT ![1] = (@ + 1) % 90000] /\\ y' = y", ""],
  ["a limit in a variable", "90000", "y # x /\\ y' = y + 1 /\\ x' = x", ""],
  ["a countdown", "90000", "x > 0 /\\ x' = x - 1 /\\ y' = y + 1", ""],
  ["the history of a bounded counter", "<<>>", "y < 90000 /\\ y' = y + 1 /\\ x' = Append(x, 0)", ""],
  ["a large set", "{}", "\\E a, b, c \\in 1..15 : x' = x \\cup {<<a, b, c>>} /\\ y' = y", ""],
  ["a constraint", "0", "x' = x + 1 /\\ y' = y", "CONSTRAINT Few"],
  ["a constraint on the level", "0", "x' = x + 1 /\\ y' = y", "CONSTRAINT Shallow"],
  ["a limit outside the VIEW", "0", "x < 90000 /\\ x' = x + 1 /\\ y' = y + 1", "VIEW Hidden"],
  ["a VIEW", "0", "x' = x + 1 /\\ y' = y", "VIEW Hidden"],
])("%s is no growth", async (_, init, next, config) => {
  expect(await growthOf(init, next, config)).toEqual([]);
});

test.each([
  ["C!Tick /\\ UNCHANGED y", "INVARIANT Natural", true],
  ["C!Tick /\\ UNCHANGED y", "PROPERTY Settles", false],
  ["C!Tick /\\ y' = x % 2", "", true],
  ["C!Tick /\\ y' = x % 2", "INVARIANT Natural", false],
  ["C!Tick /\\ y' = y /\\ LET z == x IN Below(-1, z)", "", false],
  ["C!Tick /\\ y' = y /\\ x' = 1 + x", "", false],
  ["C!Tick /\\ IF x > 1 THEN y' = 0 ELSE y' = 1", "", false],
  ["x' = x + 1 /\\ y' = IF Assert(x >= 0, 0) THEN 0 ELSE 1", "", false],
])("in %s with '%s', x is unread: %s", async (next, config, isUnread) => {
  expect(await growthOf("0", next, config)).toMatchObject([{ variable: "x", isUnread }]);
});

test.each(["(y < 90000 /\\ y' = y + 1 /\\ x' = x) \\/ (x' = x + 1 /\\ y' = y)", "y' = (y + 1) % 90000 /\\ x' = x + 1"])(
  "a long counter does not hide the growth in %s",
  async (next) => {
    expect(await growthOf("0", next)).toMatchObject([{ variable: "x" }]);
  },
);

test("names the action of an instance, and the assignment", async () => {
  const [{ action }] = await growthOf("0", "(C!Tick /\\ UNCHANGED y) \\/ (y' = 1 - y /\\ UNCHANGED x)");
  expect(action?.name).toMatch(/Tick$/);
  const [{ action: outer }] = await growthOf("0", "y' = y /\\ x' = x + 1");
  expect(outer && outer.span.end - outer.span.start).toBe("x' = x + 1".length);
});

test("a temporal property is checked without the VIEW, so a variable outside it counts", async () => {
  const growing = await growthOf("0", "x' = x + 1 /\\ y' = y", "VIEW Natural PROPERTY Settles");
  expect(growing).toMatchObject([{ variable: "x", isOutsideView: true }]);
});

test("the jump from a negative placeholder is no increment", async () => {
  expect(constraintOn(await growthOf("-9", "x' = (IF x < 0 THEN 0 ELSE x + 1) /\\ y' = y"))).toBe("x <= 3");
});
