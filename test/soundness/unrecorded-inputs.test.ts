// A trace records neither registers nor random values. A command that reads it must not reject it for lack of them.
import { expect, test } from "vitest";
import { explain, explore, replay, step, trace } from "../../src/commands/api/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;
const library = r`---- MODULE Lib ----
EXTENDS Integers, TLC
CONSTANT Key
Add(n) == LET key == Key IN TLCSet(key, TLCGet(key) + n)
====`;

interface Spec {
  readonly next: string;
  readonly invariant?: string;
  readonly checks?: string;
}

const modelOf = ({ next, invariant = "x < 3", checks = "INVARIANT Inv" }: Spec, files = {}) =>
  modelOfLines(
    [
      "VARIABLE x",
      "ASSUME TLCSet(1, 5)",
      "Counter == INSTANCE Lib WITH Key <- 1",
      "Drawn == RandomElement(3..1000)",
      `Next == ${next}`,
      r`Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)`,
      `Inv == ${invariant}`,
      "Live == <>(x < 0)",
      "Post == TLCGet(1) > 0", // as a POSTCONDITION would
    ],
    `SPECIFICATION Spec ${checks}`,
    { "Lib.tla": library, ...files },
  );

/** Runs a command on the trace in which x has these values, and returns the kind of its result. */
async function resultOf(command: typeof explain | typeof replay | typeof step, spec: Spec, { xs, loop }: Saved) {
  const itf = { vars: ["x"], states: xs.map((x) => ({ x: { "#bigint": `${x}` } })), loop };
  const answer = await command(modelOf(spec, { "t.itf.json": JSON.stringify(itf) }), { trace: "t.itf.json" });
  return answer.kind === "checked" ? answer.verdict.kind : answer.replay.kind;
}

interface Saved {
  readonly xs: readonly unknown[];
  readonly loop?: number | undefined;
}

async function counterexampleOf(spec: Spec): Promise<Saved> {
  const { verdict } = await explore(modelOf(spec), { workers: 1, seed: 3 });
  if (verdict.kind !== "violated") throw new Error(`expected a violation, not ${verdict.kind}`);
  return { xs: verdict.trace.states.map(({ values }) => values[0]), loop: verdict.trace.loop };
}

test.each([
  r`x' = x + 1 /\ Counter!Add(1)`,
  r`TLCGet(1) < 99 /\ x' = x + 1 /\ Counter!Add(1)`,
  r`x < TLCGetOrDefault(1, 0) /\ x' = x + 1 /\ Counter!Add(1)`,
  "x' = x + RandomElement(3..1000)",
])("the counterexample of %s is accepted and explained", async (next) => {
  const saved = await counterexampleOf({ next });
  expect(await resultOf(replay, { next }, saved)).toBe("accepted");
  expect(await resultOf(explain, { next }, saved)).toBe("violated");
});

test.each<Spec>([
  { next: "x' = x + Drawn" },
  { next: r`x' = x + 1 /\ TLCSet(3, TLCGet(2))`, invariant: r`TLCSet(2, 0) /\ x < 3` },
  { next: "x' = IF x = 0 THEN RandomElement(1..1000) ELSE 0", checks: "PROPERTY Live" },
])("the counterexample of $next is undecided", async (spec) => {
  const saved = await counterexampleOf(spec);
  for (const command of [replay, explain]) expect(await resultOf(command, spec, saved)).toBe("undecided");
});

test("step does not reject a trace that depends on a random constant", async () => {
  const spec = { next: "x' = x + Drawn" };
  expect(await resultOf(step, spec, await counterexampleOf(spec))).toBe("undecided");
});

test.each([
  [r`x' = x + 1 /\ Counter!Add(1)`, "x < 3", "rejected"],
  ["x' = x + TLCGet(1)", "x < 3", "rejected"],
  ["x' = x + RandomElement(3..1000)", "x < 3", "rejected"],
  ["x' = x + 1", r`x < Drawn /\ TLCGet("distinct") < 9`, "rejected"],
  [r`x' = x + TLCGet(1) /\ Counter!Add(1)`, "x < 3", "undecided"],
  ["x' = x + TLCGet(1)", "Counter!Add(1)", "undecided"],
])("a step that %s does not take, beside the invariant %s, is %s", async (next, invariant, kind) => {
  expect(await resultOf(replay, { next, invariant }, { xs: [0, 2] })).toBe(kind);
});

test("a lasso with a step that no draw allows is rejected", async () => {
  expect(await resultOf(replay, { next: "x' = x + RandomElement(1..2)" }, { xs: [0, 1, 99], loop: 0 })).toBe(
    "rejected",
  );
});

test.each<Spec>([
  { next: r`x' = x + 1 /\ TLCSet(2, x)`, invariant: r`x = 0 \/ TLCGetOrDefault(2, -1) >= 0` },
  { next: r`x' = x + 1 /\ TLCSet(2, 1)`, invariant: r`x = 0 \/ 1 \div TLCGetOrDefault(2, 0) = 1` },
  { next: r`x' = x + 1 /\ TLCSet(2, 9)`, invariant: r`x = 0 \/ TLCGetOrDefault(2, 0) < 3` },
  { next: "x' = x + 1", invariant: r`x = 0 \/ Drawn > 3` },
  { next: "x' = x + 1", invariant: r`Counter!Add(1) /\ TLCGet(1) < 9 + 0 * x` },
  { next: r`x' = x + 1 /\ Counter!Add(1)` },
])("explain does not guess the inputs of $next and $invariant", async (spec) => {
  expect(await resultOf(explain, spec, { xs: [0, 1] })).toBe("unknown");
});

test.each([
  [r`x < TLCGetOrDefault(1, 0) /\ x' = x + 1 /\ TLCSet(1, 5)`, "unknown"],
  [r`x' = x + TLCGetOrDefault(1, 1) /\ TLCSet(1, 5)`, "unknown"],
  [r`x' = x + TLCGetOrDefault(2, 2) /\ TLCSet(2, 1)`, "unknown"],
  ["x' = x + TLCGetOrDefault(1, 1)", "unknown"], // Counter may write the register
  [r`x' = x + 1 /\ TLCSet(2, TLCGetOrDefault(2, 0) + 1)`, "accepted"],
  [r`x' = x + 1 /\ TLCSet(2, x) /\ IF TLCGet(2) = 9 THEN PrintT(x) ELSE TRUE`, "accepted"],
  [r`x' = x + 2 /\ TLCSet(2, x) /\ Assert(TLCGet(2) < 9, "late")`, "refused"],
  [r`x' = x + 1 /\ TLCSet(2, x) /\ IF TLCGet(2) = 9 THEN FALSE ELSE TRUE`, "unknown"],
  [r`x' = x + 2 /\ TLCSet(2, TLCGetOrDefault(2, 0) + 1)`, "refused"],
])("a log of the step from 0 to 1, beside %s, is %s", async (next, kind) => {
  const model = modelOf({ next }, { "run.ndjson": '{"x": 0}\n{"x": 1}' });
  const answer = await trace(model, { logs: ["run.ndjson"] });
  expect(answer.kind === "followed" && answer.result.kind).toBe(kind);
});

test("a log is not rejected for a random value that an ASSUME stores", async () => {
  const lines = ["VARIABLE x", "ASSUME TLCSet(1, RandomElement(1..1000))", "Init == x = 0", "Next == x' = TLCGet(1)"];
  const model = modelOfLines(lines, "INIT Init NEXT Next", { "run.ndjson": '{"x": 0}\n{"x": 1}' });
  const answer = await trace(model, { logs: ["run.ndjson"] });
  expect(answer.kind === "followed" && answer.result.kind).toBe("unknown");
});
