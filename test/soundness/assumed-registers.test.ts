// A register that an ASSUME sets has its value wherever the spec is evaluated, and not only in the search.
import { expect, test } from "vitest";
import { check, explore, induct } from "../../src/commands/api/index.ts";
import { aliasOf } from "../../src/commands/runner/answer/apply-alias.ts";
import { lassoTest } from "../../src/engines/simulation/walk-lassos.ts";
import { replayTrace } from "../../src/semantics/replay/replay-trace.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;

const clock = (property: string, effect = "TRUE") =>
  modelOfLines(
    [
      "VARIABLE x",
      r`ASSUME TLCGetOrDefault(1, "free") = "free" /\ TLCSet(1, 3) /\ TLCSet(2, 0)`,
      r`Next == x' = (x + 1) % (TLCGet(1) + 1) /\ ${effect}`,
      r`Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)`,
      `Live == ${property}`,
    ],
    "SPECIFICATION Spec PROPERTY Live",
  );

const count = "TLCSet(2, TLCGet(2) + 1)";

test.each([
  ["[]<>(x = TLCGet(1))", "TRUE", "holds"],
  ["[]<>(x = TLCGetOrDefault(1, 7) + 0 * x)", "TRUE", "holds"],
  ["<>[](x = TLCGet(1))", "TRUE", "violated"],
  ["<>[](x = 3)", "TRUE", "violated"],
  ["<>[](x = 3)", count, "violated"],
  ["[]<>(x = TLCGet(1))", count, "holds"],
  ["[]<>(x = 3)", "IF x > TLCGet(2) THEN TLCSet(2, x) ELSE TRUE", "holds"],
  ["<>[](x = 3)", "IF x > TLCGet(2) THEN TLCSet(2, x) ELSE TRUE", "violated"],
  [r`[]<>(x = 3 \/ JavaTime < 0)`, count, "holds"],
  ["[]<>(x < TLCGet(2))", count, "unknown"],
])("%s, if Next has the conjunct %s: %s", async (property, effect, kind) => {
  const model = clock(property, effect);
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe(kind);
  expect((await check(model, { workers: 1 })).verdict.kind).toBe(kind);
});

test.each([
  ["[]<>(x = TLCGet(1))", "TRUE", undefined],
  ["[]<>(x < TLCGet(2))", count, "unknown"],
])("a walk of a simulation for %s, if Next has the conjunct %s: %s", async (property, effect, kind) => {
  const { problem } = await explore(clock(property, effect), { workers: 1 });
  const walk = [[0], [1], [2], [3], [0]];
  expect(lassoTest(problem ?? expect.unreachable(), 1)(walk, expect.unreachable)?.kind).toBe(kind);
});

test.each([
  ["a check writes what the property reads", "INVARIANT Keep VIEW View", "WF_x(Next)", "<>(TLCGet(1) = 2)"],
  ["a check writes what fairness reads", "INVARIANT Keep", r`WF_x(x <= TLCGet(1) /\ Next)`, "<>(x = 2)"],
  ["the replay lacks what a check writes", "INVARIANT Keep ACTION_CONSTRAINT Kept", "WF_x(Next)", "<>(x = 3)"],
])("a temporal property is undecided if %s", async (_, config, fairness, property) => {
  const lines = [
    "VARIABLE x",
    "ASSUME TLCSet(1, 0)",
    r`Next == x < 2 /\ x' = x + 1`,
    r`Spec == x = 0 /\ [][Next]_x /\ ${fairness}`,
    "Keep == TLCSet(1, x)",
    "Kept == TLCGet(1) = x",
    "View == x",
    `Live == ${property}`,
  ];
  const model = modelOfLines(lines, `SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE ${config}`);
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe("unknown");
});

test("a replay does not take the first value of a changing register for its value in a later state", async () => {
  const lines = ["VARIABLE x", "ASSUME TLCSet(2, 0)", "Init == x = 0", `Next == x' = x + 1 /\\ ${count}`];
  const model = modelOfLines([...lines, "Inv == TLCGet(2) < 2"], "INIT Init NEXT Next INVARIANT Inv");
  const { verdict, problem } = await explore(model, { workers: 1 });
  expect(verdict.kind).toBe("violated");
  const violations = problem && "trace" in verdict ? replayTrace(problem, verdict.trace).violations : [];
  expect(violations.map(({ diagnostic }) => diagnostic?.code)).toEqual(["E541", "E541", "E541"]);
});

test("an ALIAS reads the register", async () => {
  const lines = [
    "VARIABLE x",
    "ASSUME TLCSet(1, 5)",
    "Init == x = 1",
    "Next == FALSE",
    "Shown == [sum |-> x + TLCGet(1)]",
  ];
  const { verdict, problem } = await explore(modelOfLines(lines, "INIT Init NEXT Next ALIAS Shown"), { workers: 1 });
  const shown = problem && "trace" in verdict && aliasOf(problem)(verdict.trace);
  expect(shown).toMatchObject({ variables: ["sum"], states: [{ values: [6] }] });
});

/** Returns the trace of a deadlock in the first state, and what an ALIAS with the field `shown` makes of it. */
async function withAlias(definition: string, initial: string, shown: string) {
  const lines = ["VARIABLE x", 'Key == "config"', definition, `Init == x = ${initial}`, "Next == FALSE"];
  const model = modelOfLines([...lines, `Shown == [shown |-> ${shown}]`], "INIT Init NEXT Next ALIAS Shown");
  const answer = await explore(model, { workers: 1, seed: 7 });
  if (!("trace" in answer.verdict)) expect.unreachable();
  return { trace: answer.verdict.trace, aliased: answer.shown(answer.verdict.trace) };
}

test.each([
  ["ASSUME TLCSet(1, RandomElement(1..1000))", "TLCGet(1)", "TLCGet(1)"],
  ["ASSUME TLCSet(1, RandomElement(1..1000))", "TLCGet(1)", "TLCGetOrDefault(1, -1)"],
  ['ASSUME TLCSet(1, TLCGet("config").seed)', "TLCGet(1)", "TLCGet(1)"],
  ["ASSUME TLCSet(1, TLCGet(Key).seed)", "TLCGet(1)", "TLCGet(1)"],
  ["Drawn == RandomElement(1..1000)", "Drawn", "Drawn"],
])("after %s and x = %s, an ALIAS does not show %s, which depends on the seed", async (definition, initial, shown) => {
  const { trace, aliased } = await withAlias(definition, initial, shown);
  expect(aliased).toEqual(trace);
});

test.each([
  ["ASSUME TLCSet(1, RandomElement(1..1000))", "x + 1", 2],
  ["Step == x' = RandomElement({x})", "ENABLED Step", true],
])("after %s, an ALIAS shows %s", async (definition, shown, value) => {
  const { aliased } = await withAlias(definition, "1", shown);
  expect(aliased).toMatchObject({ variables: ["shown"], states: [{ values: [value] }] });
});

test("a trace whose steps read the register replays", async () => {
  const model = clock("<>[](x = 3)");
  const { verdict, problem } = await explore(model, { workers: 1 });
  expect(problem && "trace" in verdict && replayTrace(problem, verdict.trace).kind).toBe("accepted");
});

test.each([
  [count, "proved"],
  ['TLCSet(2, Assert(x < 50 + TLCGet(2), "too large"))', "unknown"],
])("induction for the invariant %s: %s", async (invariant, kind) => {
  const model = modelOfLines(
    ["VARIABLE x", "ASSUME TLCSet(2, 0)", "Init == x = 0", "Next == x' = x + 1", `Inv == ${invariant}`],
    "INIT Init NEXT Next INVARIANT Inv",
  );
  expect((await induct(model, { candidate: ["Inv"], workers: 1 })).verdict.kind).toBe(kind);
});
