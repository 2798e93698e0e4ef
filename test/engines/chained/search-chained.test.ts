// The chained search, in which each layer gives every action one optional turn. It only finds errors, so `unknown` is
// its answer for a correct model.
import { expect, test } from "vitest";
import { check } from "../../../src/commands/api/check.ts";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { printValue } from "../../../src/core/value/index.ts";
import { chained } from "../../commands/portfolio/alone.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

/** Summarizes the verdict: the violated property or the kind of error, with the number of steps to it. */
function outcomeOf({ verdict }: Checked): string {
  if (verdict.kind === "unknown") return `unknown: ${verdict.detail}`;
  const name = verdict.kind === "violated" ? verdict.property : verdict.kind;
  return "trace" in verdict ? `${name} after ${verdict.trace.states.length - 1}` : name;
}

const behaviour = "INIT Init NEXT Next";
const safety = `${behaviour} CHECK_DEADLOCK FALSE INVARIANT P`;

/** One layer takes x from 0 to 3, although the actions are written in the reverse order. */
const stairs = ["VARIABLE x", "Init == x = 0", "Up(n) == x = n /\\ x' = n + 1", "Stairs == Up(2) \\/ Up(1) \\/ Up(0)"];

// Columns: the case, Next, further definitions, the configuration, and a part of the expected outcome.
test.each([
  ["an invariant at the end of a layer", "Stairs", "P == x # 3", safety, "P after 3"],
  ["an invariant in the middle of a layer", "Stairs", "P == x # 1", safety, "P after 1"],
  ["an initial state", "Stairs", "P == x # 0", safety, "P after 0"],
  ["an action property", "Stairs", "P == [][x' # 2]_x", `${behaviour} PROPERTY P`, "P after 2"],
  ["a deadlock", "Stairs", "", behaviour, "deadlock after 3"],
  ["no deadlock beside a stuttering step", "Stairs \\/ UNCHANGED x", "", behaviour, "unknown"],
  ["no deadlock outside a constraint", "Stairs", "C == x < 3", `${behaviour} CONSTRAINT C`, "unknown"],
  ["a state outside a constraint", "Stairs", "P == x # 2 C == x # 2", `${safety} CONSTRAINT C`, "P after 2"],
  ["no state beyond a constraint", "Stairs", "P == x # 3 C == x # 1", `${safety} CONSTRAINT C`, "unknown"],
  ["a step outside a constraint", "Stairs", "P == x # 2 C == x' # 2", `${safety} ACTION_CONSTRAINT C`, "P after 2"],
  ["no step beyond a constraint", "Stairs", "P == x # 3 C == x # 0", `${safety} ACTION_CONSTRAINT C`, "unknown"],
  ["a failing constraint", "Stairs", "P == TRUE C == 2 \\div (2 - x) > 0", `${safety} CONSTRAINT C`, "error after 2"],
  ["a failing invariant on the way", "Stairs", "P == x < 3 /\\ 1 \\div (1 - x) < 9", safety, "error after 1"],
  ["another failing action on the way", "Stairs \\/ x' = 0 \\div (1 - x)", "P == x # 3", safety, "error after 1"],
  ["an unassigned variable", "Stairs \\/ x = 2", "P == TRUE", safety, "error after 2"],
  ["no stuttering step in a trace", "x' = x \\/ Stairs", "P == x # 3", safety, "P after 3"],
  ["a wide choice", "Stairs \\/ (x = 3 /\\ x' \\in 9..999999999)", "P == x # 87654321", safety, "P after 4"],
  [
    "a wide choice of another action",
    "(\\E a \\in 9..999999999 : x < 0 /\\ x' = a) \\/ Stairs",
    "P == x # 3",
    safety,
    "P after 3",
  ],
  ["an unsupported action", `Stairs \\/ x' = x * (TLCGet("level") \\div 99)`, "P == x # 3", safety, "P after 3"],
  ["an infinite function on the way", "Stairs \\/ x' = [n \\in Nat |-> x]", "P == x # 3", safety, "P after 3"],
  ["an unbounded CHOOSE on the way", "Stairs \\/ x' = CHOOSE n : n = x", "P == x # 3", safety, "P after 3"],
  ["an unsupported invariant", "Stairs", `L == TLCGet("level") < 99 P == x # 3`, `${safety} L`, "P after 3"],
  ["an unsupported constraint", "Stairs", `C == TLCGet("level") < 2 P == x # 3`, `${safety} CONSTRAINT C`, "unknown"],
  ["a register", "Stairs /\\ TLCSet(1, x)", "P == x # 3", safety, "unknown: chained layers do not support"],
  ["a false assumption", "Stairs", "P == TRUE ASSUME FALSE", safety, "assumption"],
])("%s", async (_, next, more, config, expected) => {
  const model = modelOfLines([...stairs, `Next == ${next}`, more], config);
  expect(outcomeOf(await chained(model, { minimize: "none", bound: 6 }))).toContain(expected);
});

// Columns: Init, and the expected outcome. An error of Init has an empty trace, so it comes "after -1" steps.
test.each([
  ["x \\in 0..1 /\\ y = 1 \\div x", "evaluation-error after -1"],
  ["x = 0", "evaluation-error after -1"],
  ['x \\in 0..1 /\\ y = Assert(x > 0, "zero")', "assert after -1"],
  ["x = 0 /\\ y = [n \\in Nat |-> 0]", "unknown"],
])("an error of Init is reported, unless it is a limit of the explicit evaluator: %s", async (init, expected) => {
  const model = modelOfLines(["VARIABLES x, y", `Init == ${init}`, "Next == FALSE"], behaviour);
  expect(outcomeOf(await chained(model, {}))).toContain(expected);
});

test("sampled walks order the actions", async () => {
  const answer = await chained(modelOfLines([...stairs, "Next == Stairs P == x # 3"], safety), {});
  expect([outcomeOf(answer), answer.stats["layers"]]).toEqual(["P after 3", 1]);
});

/** Four writers must each end with the checksum 0. */
const writers = [
  "VARIABLES count, sum",
  "Writer == 1..4",
  "LOCAL Mix(h, r) == (h * 5 + r) % 23",
  "Limit == 0",
  "Init == count = [w \\in Writer |-> 0] /\\ sum = [w \\in Writer |-> w]",
  "LOCAL Write(w, r) == count[w] < Limit /\\ count' = [count EXCEPT ![w] = @ + 1] /\\ sum' = [sum EXCEPT ![w] = Mix(@, r)]",
  "Next == \\E w \\in Writer, r \\in 0..4 : Write(w, r)",
  "P == \\E w \\in Writer : count[w] < 2 \\/ sum[w] # 0",
];
const direct = modelOfLines([...writers, "Two == 2"], `${safety} CONSTANT Limit <- Two`);
const instanced = modelOfLines(
  ["VARIABLES c, s", "I == INSTANCE Log WITH count <- c, sum <- s", "Init == I!Init Next == I!Next P == I!P Two == 2"],
  `${safety} CONSTANT Limit <- [Log] Two`,
  { "Log.tla": ["---- MODULE Log ----", "EXTENDS Integers", ...writers, "===="].join("\n") },
);

test.each([
  ["with an override", direct],
  ["behind an INSTANCE", instanced],
])("each process has a turn, and its data stay symbolic: %s", async (_, model) => {
  const answer = await check(model, { engines: ["chained"] });
  const { verdict, stats, details } = answer;
  // each of the four writers writes twice, once in each layer
  expect(outcomeOf(answer)).toBe("P after 8");
  expect(stats).toMatchObject({ turns: 4, layers: 2 });
  expect(details.isShortest).toBe(false);
  const steps = "trace" in verdict ? verdict.trace.states.slice(1) : [];
  const callers = steps.map(({ action }) => action && printValue(action.arguments[0].value));
  expect(callers.sort().join("")).toBe("11223344");
});

test("--length bounds the steps, not the layers", async () => {
  const within = async (length: number): Promise<string> =>
    outcomeOf(await check(direct, { engines: ["chained"], length }));
  expect(await within(7)).toMatch(/^unknown: no error found in 7 chained layers/);
  expect(await within(8)).toBe("P after 8");
});

test("the solver drops steps by choosing other data", async () => {
  const lines = [
    "VARIABLE paid",
    "Init == paid = [p \\in 1..6 |-> 0]",
    "Next == \\E p \\in 1..6, a \\in 1..100000 : paid[p] = 0 /\\ paid' = [paid EXCEPT ![p] = a]",
    "P == paid[1] + paid[2] + paid[3] + paid[4] + paid[5] + paid[6] # 123457",
  ];
  // one payment is at most 100000, so two are needed for the sum
  expect(outcomeOf(await chained(modelOfLines(lines, safety), { minimize: "none" }))).toBe("P after 2");
});

test("an interval without a static bound is unwound", async () => {
  const lines = [
    "VARIABLE x",
    "Init == x = 0",
    "Next == x = 0 /\\ x' \\in 1..999999",
    "P == x > 9 \\/ Cardinality({i * i : i \\in 1..x}) # 7",
  ];
  expect(outcomeOf(await chained(modelOfLines(lines, safety), { bound: 2 }))).toBe("P after 1");
});
