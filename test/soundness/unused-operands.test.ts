// The value of TLCSet and the message of Assert are evaluated, although no step depends on them.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import { induct } from "../../src/commands/api/induct.ts";
import { prove } from "../../src/commands/api/prove.ts";
import { replayTrace } from "../../src/semantics/replay/replay-trace.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;
const library = r`---- MODULE Lib ----
EXTENDS Integers, TLC
CONSTANT Key
Add(n) == LET key == Key IN TLCSet(key, TLCGet(key) + n)
====`;

/** Counts to 40, which is beyond the samples of the cross-check, and evaluates `effect` in each step. */
const counter = (effect: string, bound = 40) =>
  modelOfLines(
    [
      "VARIABLE x",
      r`ASSUME TLCSet(1, 0) /\ TLCSet(2, {}) /\ TLCSet(3, 0)`,
      "Counter == INSTANCE Lib WITH Key <- 1",
      "Unset == INSTANCE Lib WITH Key <- 9",
      "Init == x = 0",
      r`Next == x < 40 /\ x' = x + 1 /\ ${effect}`,
      r`Inv == x \in 0..${bound}`,
    ],
    "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
    { "Lib.tla": library },
  );

async function verdictsOf(effect: string) {
  const [model, workers] = [counter(effect), 1];
  const answers = [
    await check(model, { engines: ["explore"], workers }),
    await check(model, { engines: ["bounded"], length: 40, workers }),
    await induct(model, { candidate: ["Inv"], advice: "none", workers }),
  ];
  return answers.map(({ verdict }) => verdict.kind);
}

const late = (effect: string) => `(x = 35 => ${effect})`;

test.each([
  late("TLCSet(3, <<1>>[TLCGet(1)])"),
  late(r`TLCSet(3, 1 \div TLCGet(1))`),
  late("TLCSet(3, TLCGet(2) + 1)"),
  late("TLCSet(3, TLCGet(9) + 1)"),
  late('TLCSet(3, TLCGet(1) + "a")'),
  late("TLCSet(TLCGet(1) - 1, 0)"),
  late("Unset!Add(1)"),
  late("Assert(TRUE, <<x, Head(TLCGet(1))>>)"),
  late('TLCSet("exit", TLCGet("config") > 1)'),
])("an error in %s that only the explicit search can see is no success", async (effect) => {
  expect(await verdictsOf(effect)).toEqual(["evaluation-error", "unknown", "unknown"]);
});

test.each(['TLCSet(1, "a")', "TLCSet(x - 34, {})"])("a counter that %s overwrites is no success", async (write) => {
  const verdicts = await verdictsOf(r`TLCSet(1, TLCGet(1) + 1) /\ ${late(write)}`);
  expect(verdicts.slice(1)).toEqual(["unknown", "unknown"]);
});

test("a definition that both an ASSUME and the configuration use may overwrite a counter", async () => {
  const lines = [
    "VARIABLE x",
    'Reset == TLCSet(1, "a")',
    r`ASSUME Reset /\ TLCSet(1, 0)`,
    "Init == x = 0",
    r`Next == x < 40 /\ x' = x + 1 /\ ${late("TLCSet(1, TLCGet(1) + 1)")}`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next CONSTRAINT Reset CHECK_DEADLOCK FALSE");
  expect((await check(model, { engines: ["bounded"], length: 40, workers: 1 })).verdict.kind).toBe("unknown");
});

test.each([
  r`TLCSet(1, TLCGet(1) + 1 \div (35 - x))`,
  r`Counter!Add(1 \div (35 - x))`,
  r`LET f[i \in 1..3] == IF i = 1 THEN 1 \div (35 - x) ELSE f[i - 1] IN TLCSet(2, f)`,
])("the error in %s does not depend on the register, and is found", async (effect) => {
  expect(await verdictsOf(effect)).toEqual(Array(3).fill("evaluation-error"));
});

test.each([
  "TLCSet(1, TLCGet(1) + 1)",
  "Counter!Add(x)",
  r`TLCSet(3, TLCGet("generated"))`,
  r`TLCSet("exit", TLCGet("duration") > 9999 \/ TLCGet("distinct") > 9999)`,
  r`Assert(x < 99, "step " \o ToString(TLCGet(1)))`,
])("%s is always defined", async (effect) => {
  expect(await verdictsOf(effect)).toEqual(["holds", "holds", "proved"]);
});

test("an operand that a disjunction may skip gives no false error", async () => {
  const effect = r`TLCSet(2, TLCGet(1) = 0 \/ 1 \div (35 - x) = 0)`;
  expect(await verdictsOf(effect)).toEqual(["holds", "unknown", "unknown"]);
});

test("prove does not prove a spec whose operand is undefined", async () => {
  const { verdict } = await prove(counter(late(r`TLCSet(3, 1 \div TLCGet(1))`)), { advice: "none", workers: 1 });
  expect(["evaluation-error", "unknown"]).toContain(verdict.kind);
});

test.each(["TLCSet(1, TLCGet(1) + 1)", "Counter!Add(x)"])("a counterexample is replayed beside %s", async (effect) => {
  const [model, workers] = [counter(effect, 3), 1];
  const { verdict, problem } = await check(model, { engines: ["bounded"], workers });
  expect(verdict.kind).toBe("violated");
  expect(problem && "trace" in verdict && replayTrace(problem, verdict.trace).kind).toBe("accepted");
  expect((await induct(model, { candidate: ["Inv"], workers })).verdict.kind).toBe("violated");
});

test("a wide interval minus a set that cannot be asked about each element is no success", async () => {
  const model = counter(r`x \notin (-9..2000000) \ (Nat \union SUBSET {1})`);
  expect((await check(model, { engines: ["bounded"], workers: 1 })).verdict.kind).toBe("unknown");
});
