// Symbolic paths in the library, and in `trace`, `follow` and `step`, on specs whose steps cannot be enumerated.
import { expect, test } from "vitest";
import {
  exitCodeOf,
  follow,
  memoryHost,
  type Model,
  readModel,
  step,
  type SymbolicPath,
  symbolicPath,
  toJson,
  toText,
  trace,
} from "../../../src/index.ts";
import { withTuning } from "../../override-tuning.ts";

/** Reads a module body. */
function modelOf(body: string, config = "", files: Readonly<Record<string, string>> = {}): Promise<Model> {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n${body}\n====`;
  return readModel(
    { spec: "M.tla" },
    memoryHost({ "M.tla": text, "M.cfg": `INIT Init NEXT Next ${config}`, ...files }),
  );
}

const door = `VARIABLES code, typed, isOpen
Init == code \\in 0..9999 /\\ typed = -1 /\\ isOpen = FALSE
Type(n) == ~isOpen /\\ typed' = n /\\ isOpen' = (n = code) /\\ UNCHANGED code
Close == isOpen /\\ isOpen' = FALSE /\\ UNCHANGED <<code, typed>>
Next == Close \\/ \\E n \\in 0..9999 : Type(n)
Small == code < 5000
Keeps == code' = code`;

const sockets = `VARIABLE open
Init == open = {}
Connect(port, window) == port # 2000 /\\ open' = open \\union {[port |-> port, window |-> window]}
Drop == \\E s \\in open : open' = open \\ {s}
Next == Drop \\/ \\E port \\in 1024..65535, window \\in 1..65535 : Connect(port, window)
Few == Cardinality(open) < 3
Low == \\A s \\in open : s.port < 60000`;

/** A spec of one variable, which starts at 0. */
const counter = (next: string, more = ""): string => `VARIABLE x\nInit == x = 0\n${more}\nNext == ${next}`;

test("a later observation changes the past of an example, and leaves earlier paths alone", async () => {
  const start = await symbolicPath(await modelOf(door));
  const missed = await (await start.take("Type", [0])).observe({ isOpen: false });
  const opened = await (await missed.take("Type", { n: 4711 })).observe({ isOpen: true });
  expect(opened.example()?.states.map(({ values }) => values[0])).toEqual([4711, 4711, 4711]);
  expect((await opened.take("Type")).status).toBe("impossible");
  expect((await missed.observe({ code: 0 })).status).toBe("impossible");
  expect((await missed.observe({ code: 9 })).status).toBe("possible");
  const checks = await Promise.all([opened.check("Small"), missed.check("Small"), missed.check("Keeps")]);
  expect(checks.map(({ status }) => status)).toEqual(["holds", "violated", "holds"]);
});

const seen = (values: Parameters<SymbolicPath["observe"]>[0]) => async (path: SymbolicPath) =>
  (await path.take()).observe(values);

test.each<[name: string, body: string, run: (path: SymbolicPath) => Promise<SymbolicPath>, outcome: RegExp]>([
  ["Nat", counter("\\E n \\in Nat : x' = x + 2 * n"), seen({ x: 2 ** 40 }), /^possible/],
  ["Nat, refuted by arithmetic", counter("\\E m, n \\in Nat : x' = 4 * m + 6 * n"), seen({ x: 7 }), /^impossible/],
  ["a short sequence", counter("\\E s \\in Seq({1}) : x' = Len(s)"), seen({ x: 2 }), /^possible/],
  ["a long sequence", counter("\\E s \\in Seq({1}) : x' = Len(s)"), seen({ x: 9 }), /^unknown only sequences/],
  [
    "an omission two steps ago",
    counter("IF x = 0 THEN \\E s \\in Seq({1}) : x' = 1 + Len(s) ELSE x' = x"),
    async (path) => seen({ x: 9 })(await path.take()),
    /^unknown only sequences/,
  ],
  ["an error beside a step", counter("\\E n \\in 0..999 : x' = 12 \\div n"), seen({ x: 6 }), /^possible/],
  ["an error that may hide a step", counter("\\E n \\in 0..999 : x' = 12 \\div n"), seen({ x: 5 }), /^unknown .*zero/],
  ["an error in every step", counter("x' = 1 \\div x"), (path) => path.take(), /^error .*zero/],
  [
    "an interval of unknown length",
    counter("\\E n \\in Nat : n < 9 /\\ x' = {2 * i : i \\in 1..n}"),
    seen({ x: [2, 4, 6, 8, 10] }),
    /^possible/,
  ],
  ["a false assumption", counter("x' = x", "ASSUME 1 = 2"), async (path) => path, /^impossible/],
  ["a register", counter("x' = TLCGet(1)"), (path) => path.take(), /^unknown .*register/],
  ["the level", counter(`x' = TLCGet("level")`), async (path) => seen({ x: 2 })(await path.take()), /^possible/],
  ["a random value", counter("x' = RandomElement(1..9999)"), seen({ x: 77 }), /^possible/],
  ["an unknown action", door, (path) => path.take("Knock"), /^error .*no action 'Knock'/],
  ["an unknown variable", door, seen({ lock: 1 }), /^error .*no variable 'lock'/],
  ["an invalid model", "Init ==", async (path) => path, /^error the model is invalid/],
])("a path with %s", async (_, body, run, outcome) => {
  const { status, reason } = await run(await symbolicPath(await modelOf(body)));
  expect(`${status} ${reason}`).toMatch(outcome);
});

test("a skipped undefined value makes a path unknown only while the answer depends on it", async () => {
  const body = `VARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == \\E n \\in 0..3 : y' = n /\\ x' = 12 \\div n`;
  const path = await (await symbolicPath(await modelOf(body), { undefinedValues: "skip" })).take();
  expect((await path.observe({ x: 5 })).status).toBe("unknown");
  expect((await (await path.observe({ y: 2 })).observe({ x: 5 })).status).toBe("impossible");
});

/** Spares the tests the enumeration of 100,000 successors. */
const soon = { "paths.enumeration.maxSuccessors": 500 };

const connect = (...args: readonly unknown[]) => ({ action: "Connect", arguments: args });

test.each<[name: string, body: string, config: string, log: readonly unknown[], code: number, text: string]>([
  ["arguments", sockets, "", [connect(50000, 4096)], 0, "allows this log"],
  ["a variable", sockets, "", [{ open: [{ port: 50000, window: 4096 }] }], 0, "allows this log"],
  ["a later line", sockets, "", [connect(), connect(3000), { action: "Drop", open: [{ port: 1999 }] }], 0, "3 lines"],
  ["a wrong later line", sockets, "", [connect(), { open: [{ port: 2000 }] }], 21, "Line 2 cannot happen"],
  ["wrong arguments", sockets, "", [connect(2000, 1)], 21, "no step of the spec matches Connect(2000, 1)"],
  ["wrong values", sockets, "", [{ ...connect(3000), open: [] }], 21, "after Connect(3000, "],
  ["a disabled action", door, "", [{ action: "Type", isOpen: false }, { action: "Close" }], 21, "Close is not enabled"],
  ["an unknown action", sockets, "", [connect(), { action: "Conect" }], 21, "did you mean Connect"],
  ["a possible violation", sockets, "INVARIANTS Few Low", [connect(), connect(), connect()], 0, "3 lines"],
  ["a sure violation", sockets, "INVARIANTS Few Low", [connect(), connect(60000)], 12, "the invariant Low"],
  ["a violation in the past", door, "INVARIANT Small", [{ typed: 1 }, { typed: 7000, isOpen: true }], 12, "Small"],
  ["a process", sockets, "", [{ action: "Connect", process: 3000 }], 0, "allows this log"],
  ["Nat", counter("\\E n \\in Nat : x' = x + n"), "", [{ x: 10 }, { x: 7 }], 21, "Line 2 cannot happen"],
  ["an omission", counter("\\E s \\in Seq({1}) : x' = Len(s)"), "", [{ x: 9 }], 20, "cannot be evaluated"],
])("a log of wide steps with %s", async (_, body, config, log, code, text) => {
  const model = await modelOf(body, config, { log: log.map((line) => JSON.stringify(line)).join("\n") });
  const answer = await withTuning(soon, () => trace(model, { logs: ["log"] }));
  expect(toText(answer, { color: false, width: 200 })).toContain(text);
  expect(exitCodeOf(answer)).toBe(code);
});

test("follow goes on after a rejection on the path, also behind an instance and an override", async () => {
  const inner = `---- MODULE D ----\nEXTENDS Integers\nCONSTANT Max\n${door.replaceAll("9999", "Max")}\n====`;
  const body =
    "CONSTANT N\nVARIABLES code, typed, isOpen\nI == INSTANCE D WITH Max <- N\nBig == 10^6\nInit == I!Init\nNext == LET n == I!Next IN n";
  const run = follow(await modelOf(body, "CONSTANT N <- Big", { "D.tla": inner }));
  const steps = [
    [1, false],
    [1, true],
    [2, true],
  ] as const;
  const accepted = await withTuning(soon, () =>
    steps.map(([n, isOpen]) => run.accepts({ action: "Type", arguments: [n], isOpen }).accepted),
  );
  expect(accepted).toEqual([true, false, true]);
  expect(run.behaviour().states.map(({ values }) => values[0])).toEqual([2, 2, 2]);
});

test("a bound argument needs no path", async () => {
  const body = counter(`\\E a, b \\in 1..99999 : Put(a, b)`, `Put(a, b) == x' = a + b + TLCGet("level")`);
  const model = await modelOf(body, "", { log: '{"action": "Put", "arguments": {"b": 7, "a": 90000}, "x": 90008}' });
  expect(exitCodeOf(await trace(model, { logs: ["log"] }))).toBe(0);
  expect(toJson(await withTuning(soon, () => step(model, { steps: ["Put(90000, 7)"] }))).depth).toBe(1);
});

test.each<[body: string, steps: readonly string[], code: number, text: string]>([
  [sockets, ["Connect(50000, 4096)"], 0, "The steps from state 2 are too many to list"],
  [sockets, ["open' = {[port |-> 3000, window |-> 9]}", "Drop"], 0, "State 3: <Drop"],
  [sockets, ["Connect"], 64, "fits at least 8 steps"],
  [sockets, ["Connect(2000, 1)"], 21, "Connect(2000, 1)"],
  [sockets, ["Connect(1, 1)"], 21, "Connect(1, 1)"],
  [sockets, ["Drop"], 21, "Drop"],
  [door, [], 0, "The initial states are too many to list"],
  [door, ["Close"], 64, "The initial states are too many to list"],
  [door, ["code = 7", "Type(7)"], 0, "1 step is enabled in state 2"],
])("step %#", async (body, steps, code, text) => {
  const model = await modelOf(body);
  const answer = await withTuning(soon, () => step(model, { steps }));
  expect(toText(answer, { color: false, width: 200 })).toContain(text);
  expect(exitCodeOf(answer)).toBe(code);
  const { enabled, unlisted } = toJson(answer);
  expect(enabled === undefined).toBe(unlisted === true);
  expect(enabled).not.toEqual([]);
});
