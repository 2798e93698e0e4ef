// The verdicts and messages of trace validation.
import { describe, expect, test } from "vitest";
import { follow } from "../../../src/commands/api/index.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { door, type Log, type Settings, validate } from "./validate.ts";

/**
 * Validates the logs against a spec, and expects an outcome and a part of the output. The outcome is the exit code,
 * followed by the codes of any diagnostics. The exit codes are 0 (accepted), 10 (false assumption), 12 (violated
 * invariant), 20 (unknown), 21 (rejected) and 64 (invalid input).
 */
async function check(
  body: string,
  logs: readonly Log[],
  outcome: string,
  text = "",
  settings?: Settings,
): Promise<void> {
  const found = await validate(body, logs, settings);
  expect(found.outcome, found.text).toBe(outcome);
  expect(found.text).toContain(text);
}

/** Parses a list such as "Enter a, Leave a" into log lines. */
const steps = (text: string): readonly object[] =>
  text.split(", ").map((step) => ({ action: step.split(" ")[0], process: step.split(" ")[1] }));

/** Returns the logs of a and b, who each enter and leave. The four clocks are JSON texts: two for a, then two for b. */
const visits = (...clocks: readonly string[]): readonly Log[] =>
  ["a", "b"].map((p, i) =>
    ["Enter", "Leave"].map((a, j) => `{"action":"${a}","process":"${p}","clock":${clocks[2 * i + j]}}`).join("\n"),
  );

/** Returns the door spec with a FromLog that computes the clock by this expression. */
const translated = (clock: string): string =>
  `${door}FromLog(e) == [action |-> e.action, process |-> e.process, clock |-> ${clock}]`;

describe("clocks", () => {
  /** Returns four ascending clocks, with 1 to 4 in place of the `#`. */
  const counting = (pattern: string): readonly string[] => ["1", "2", "3", "4"].map((n) => pattern.replace("#", n));
  test.each([
    counting('"2026-03-01T10:00:0#.000Z"'),
    counting('"2026-03-01T10:00:00.00000000#Z"'),
    counting('"2026-03-01 10:00:00,00#"'),
    ['"2026-03-01T15:30:01+05:30"', '"2026-03-01T10:00:02Z"', '"2026-02-28T23:00:03-1100"', '"20260301T110004+01"'],
    counting("1772359200.#"),
    counting("1772359200.00000000#"),
    counting("1.772359200#e9"),
    counting("177235920000000000#"),
    counting('"177235920000000000#"'),
    ['{"secs":1,"nanos":9}', '{"secs":2,"nanos":5}', '{"secs":2,"nanos":6}', '{"secs":3}'],
    ["[1,0]", "[1,1]", "[2,1]", "[2,2]"],
    ['{"a":1}', '{"a":1,"b":1}', '{"a":2,"b":1}', '{"b":2,"a":2}'],
  ])("%s orders lines, also through FromLog", async (t1, t2, t3, t4) => {
    for (const spec of [door, translated("e.clock")]) {
      await check(spec, visits(t1, t3, t2, t4), "21", "Enter of b is not enabled"); // the visits overlap
      await check(spec, visits(t3, t4, t1, t2), "0"); // b has left before a enters
    }
  });

  test.each<[clockOfA: string, clockOfB: string, message: string]>([
    ['"noon"', "1", "not a number"],
    ["true", "1", "not a number"],
    ['"2026-02-30T10:00:00Z"', "1", "not a number"],
    ['{"a":"x"}', "1", "not a number"],
    ['"2026-03-01T10:00:00Z"', '"2026-03-01T10:00:00"', "a time without a zone"],
    ["[1,0]", "1", "has a vector clock of length 2"],
    ["1772359200.5", "1772359200500", "a Unix time in milliseconds"],
  ])("%s and %s cannot be ordered", (a, b, text) => check(door, visits(a, a, b, b), "64 E771", text));

  test("a line without a clock does not hide the clocks after it", async () => {
    const log = (process: string, ...clocks: (number | null)[]): Log =>
      clocks.map((clock, i) => ({ action: i === 0 ? "Enter" : "Leave", process, clock }));
    await check(door, [log("a", 1, 3), log("b", null, 2)], "21");
    await check(door, [log("a", 1, 3), log("b", null, 4)], "0", "1 without a clock");
  });

  test("a clock that runs backwards is an error among several logs, and a warning in a single one", async () => {
    await check(door, visits("1", "9", "5", "4"), "64 E771", "runs backwards from 5 on line 1");
    await check(door, visits("2", "1").slice(0, 1), "0 W774");
  });

  test("FromLog may pass a fraction on, but not compute with it", async () => {
    const logs = visits("1.1", "1.3", "1.2", "1.4");
    await check(translated("e.clock * 1000"), logs, "64 E716", "has a fraction in 'clock'");
    const loaded = logs.map((log) => String(log).replaceAll("{", '{"load":0.5,'));
    await check(translated("IF e.load < 9 THEN e.clock ELSE 0"), loaded, "64 E716", "has a fraction in 'load'");
    await check(translated("e.clock"), loaded, "21");
  });

  test.each([true, false])("an early choice of order is revised after many lines (clocks: %s)", async (hasClocks) => {
    const spec = `VARIABLES x, n\nInit == x = 0 /\\ n = 0\nSet(v) == n = 0 /\\ x' = v /\\ n' = n
Wait == n' = n + 1 /\\ x' = x\nNext == Set(1) \\/ Set(2) \\/ Wait`;
    const at = (time: number, line: object): object => (hasClocks ? { ...line, clock: time } : line);
    // The wrong order of the two Set lines shows only after more lines than the search backtracks at first.
    const waits = Array.from({ length: tuning.logs.backtrackLines + 99 }, () => at(1, { action: "Wait" }));
    const logs = (x: number): readonly Log[] => [
      [at(0, { action: "Set", x: 1 }), ...waits, at(2, { action: "Wait", x })],
      [at(0, { action: "Set", x: 2 })],
    ];
    await check(spec, logs(1), "0");
    await check(spec, logs(3), "21", "the log says 3");
  });
});

describe("process", () => {
  const token = `VARIABLE has\nNode == {"a", "b"}\nInit == has = [n \\in Node |-> n = "a"]
Pass(n, to) == has[n] /\\ n # to /\\ has' = [has EXCEPT ![n] = FALSE, ![to] = TRUE]
Next == \\E n, to \\in Node : Pass(n, to)`;

  test.each<[clients: string, first: unknown, second: unknown, stranger: unknown]>([
    ["{a, b}", "a", "b", "z"],
    ["{1, 2}", 1, 2, 9],
    ["{1, 2}", "1", "2", "9"],
  ])("constrains a step of %s without a function over processes", async (set, a, b, stranger) => {
    const lock = `CONSTANT Client\n${door.replace('{"a", "b"}', "Client")}`;
    const settings = { config: `CONSTANT Client = ${set}` };
    const log = (process: unknown): Log => [
      { action: "Enter", process: a },
      { action: "Leave", process },
    ];
    await check(lock, [log(a)], "0", "", settings);
    await check(lock, [log(b)], "21", "Line 2 cannot happen", settings);
    await check(lock, [log(stranger)], "20", `no process ${stranger}`, settings);
  });

  test("constrains actions that Next lists one by one", () =>
    check(
      door.replace(/Next.*/, 'Next == Enter("a") \\/ Leave("a") \\/ Leave("b")'),
      [steps("Enter a, Leave b")],
      "21",
    ));

  test("is the same argument on every line", async () => {
    await check(token, [steps("Pass b, Pass b, Pass b")], "21 W772", "may be its argument n or to");
    await check(token, [steps("Pass a, Pass b")], "0 W772");
    await check(token, [steps("Pass b, Pass a")], "0 W772");
    await check(token, [steps("Pass b, Pass a")], "21", "", { actors: { Pass: ["n"] } });
    await check(token, [steps("Pass b, Pass b")], "0", "", { actors: { Pass: ["n", "to"] } });
    await check(token, [steps("Pass a")], "64 E770", "no parameter 'from'", { actors: { Pass: ["from"] } });
  });

  test("may be a field of an argument, or no argument", async () => {
    const mail = `VARIABLE net\nInit == net = {[to |-> "a"]}\nGet(m) == net' = {}\nNext == \\E m \\in net : Get(m)`;
    await check(mail, [steps("Get b")], "0 W773");
    await check(mail, [steps("Get b")], "0", "", { actors: { Get: [] } });
    await check(mail, [steps("Get a")], "0", "", { actors: { Get: ["m.to"] } });
    await check(mail, [steps("Get b")], "21", "", { actors: { Get: ["m.to"] } });
  });
});

describe("a variable with a reserved name", () => {
  const counter = (v: string): string => `VARIABLE ${v}\nInit == ${v} = 0\nTick == ${v}' = ${v} + 1\nNext == Tick`;
  const ticks = (name: string, ...values: number[]): readonly Log[] => [
    values.map((value) => ({ action: "Tick", [name]: value })),
  ];

  test.each([
    // the name of the variable, and the role that a field of that name has
    ["clock", "clock"],
    ["process", "process"],
    ["_x", "ignore"],
  ] as const)("%s is tried with both meanings, unless the options choose one", async (name, role) => {
    const spec = counter(name);
    const wrong = ticks(name, 1, 7);
    const actors = { Tick: [] };
    await check(spec, ticks(name, 1, 2), "0 W771", "As the variable, the log is accepted");
    await check(spec, wrong, "0 W771", `line 2 is rejected: after Tick ${name} is 2; the log says 7`, { actors });
    await check(spec, wrong, "21", "the log says 7", { fields: { [name]: "variable" } });
    await check(spec, wrong, "0", "", { fields: { [name]: role }, actors });
  });

  test("rejects a log that fits neither meaning", () =>
    check(counter("clock"), ticks("clock", 77, 3), "21 W771", "clock is 1; the log says 77"));

  test("is the variable in a trace", () =>
    check(counter("clock"), ['{"vars":["clock"],\n"states":[{"clock":0},{"clock":7}]}'], "21", "the log says 7"));

  test("is reported by follow", async () => {
    const { model } = (await validate(counter("clock"), [])).answer;
    const step = { action: "Tick", clock: 7 };
    expect(follow(model).accepts(step).warnings).toEqual([expect.stringContaining("W771")]);
    expect(follow(model, { fields: { clock: "variable" } }).accepts(step).accepted).toBe(false);
  });
});

test("a trace starts in an initial state", async () => {
  const traceOf = (...sets: string[][]): Log[] => [[{ states: sets.map((inside) => ({ inside })) }]];
  await check(door, traceOf([], ["a"]), "0");
  await check(door, traceOf(["a"], []), "21");
  await check(door, traceOf(["a"], []), "0", "", { unlogged: 1 });
});

describe("fields and skipped lines", () => {
  test("a log without a checked line fails", async () => {
    const spec = `${door}FromLog(e) == IF e.msg = "leave" THEN [action |-> "Leave"] ELSE <<>>`;
    await check(spec, [[{ msg: "Leave" }, { msg: "Leave" }]], "64 E716", "2 lines skipped");
    await check(door, [[{ msg: "Leave" }]], "64 E716", "ignored fields: msg");
    await check(door, [[{}, { inside: null }]], "64 E716");
    await check(door, [steps("Enter a"), [{ msg: "Enter" }]], "64 E716", "'log2'");
  });

  test("success lists lines and fields", () =>
    check(
      door,
      [[{ msg: "up" }, { action: "Enter", inside: ["a"], level: 30 }]],
      "0",
      "1 checked, 1 skipped.\n  Fields compared: action, inside. Ignored: level, msg.",
    ));

  test("a skipped message does not stand for a step", () =>
    check(door, [[{ msg: "up" }, { action: "Leave" }]], "21", "1 skipped"));

  test.each(["insde", "Inside", "inside.a", "proces"])("the misspelled field %s is an error", async (field) => {
    const log = [{ action: "Enter", [field]: 1 }];
    await check(door, [log], "64 E716", "did you mean");
    await check(door, [log], "0", `Ignored: ${field}`, { fields: { [field]: "ignore" } });
  });

  test("a stated field must occur", () =>
    check(door, [steps("Enter a")], "64 E770", "'tiem'", { fields: { tiem: "clock" } }));

  test("FromLog may ignore, pass on and test a null", async () => {
    const log = [{ msg: "Enter", node: "a", exc_info: null }];
    const spec = (more: string): string => `${door}FromLog(e) == [action |-> e.msg, process |-> e.node${more}]`;
    await check(spec(""), [log], "0", "Ignored: exc_info");
    await check(spec(", inside |-> e.exc_info"), [log], "0");
    await check(spec(', inside |-> IF ToString(e.exc_info) = "<null>" THEN {"a"} ELSE {}'), [log], "0");
    await check(spec(", clock |-> e.exc_info + 1"), [log], "64 E716", "(null: 'exc_info')");
    await check(spec(", other |-> 1"), [log], "64 E716", "unknown field 'other'");
  });
});

describe("the configuration", () => {
  const config = "INVARIANT Inv";
  const spec = `${door}Inv == "b" \\notin inside`;

  test("an invariant is violated if every fitting behaviour violates it", async () => {
    await check(spec, [steps("Enter b")], "12", "violates the invariant Inv", { config });
    await check(spec, [steps("Enter, Leave")], "0", "Invariants checked: Inv", { config });
    await check(spec, [steps("Enter, Leave b")], "12", "Line 2", { config });
    await check(spec, [steps("Leave b")], "12", "", { config, unlogged: 1 });
    await check(spec, visits("1", "2", "3", "4"), "12", "log2:1", { config });
    await check(`${door}Inv == inside # {}`, [steps("Init")], "12", "", { config });
  });

  test("an invariant that cannot be evaluated gives unknown", () =>
    check(`${door}Inv == inside[1]`, [steps("Enter a")], "20", "invariant Inv cannot be evaluated", { config }));

  test("a false ASSUME is reported by trace and by follow", async () => {
    const { answer, outcome, text } = await validate(`${door}ASSUME Small == 2 < 1`, [steps("Enter a")]);
    expect([outcome, text]).toEqual(["10", expect.stringContaining("Small")]);
    expect(follow(answer.model).accepts({ action: "Enter" })).toMatchObject({
      reason: expect.stringContaining("Small"),
    });
  });
});

describe("random operators", () => {
  const r = String.raw;
  const spec = (next: string, init = "x = 0"): string => r`VARIABLE x
Init == ${init}
Fixed == RandomElement(1..9)
To(i) == x' = i
Jump == LET d == RandomElement({10, 20}) IN \E i \in 1..9 : x' = i + 0 * d
Next == ${next}`;
  const values = [3, 1, 4, 1, 5, 9].map((x) => ({ action: "Next", x }));
  const calls = (action: string): Log => values.map(({ x }) => ({ action, arguments: [x] }));

  test.each([
    [r`x >= 0 /\ \E i \in {RandomElement(1..9)} : To(i)`, calls("To")],
    ["To(RandomElement(1..9))", calls("To")],
    ["x' = RandomElement(1..9)", values],
    [r`x' \in RandomSubset(1, 1..9)`, values],
    [r`Jump \/ x' = RandomElement(10..99)`, [{ x: 10 }, { x: 11 }, ...calls("Jump")]],
  ])("a log may have any value of %s", async (next, log) => {
    const body = `INSTANCE Randomization\n${spec(next)}`;
    await check(body, [log], "0");
    await check(body, [[...log, { x: 100 }]], "21");
  });

  test("Init may have any value", () =>
    check(spec("To(x)", "x = RandomElement(1..999)"), [[{ action: "Init", x: 7 }]], "0"));

  test("a draw that cannot be a choice leaves a log undecided", () =>
    check(spec("To(Fixed)"), [values], "20", "random value"));

  test("a draw from a huge set decides a log only if the log omits it", async () => {
    const huge = spec("To(RandomElement(1..10^9))");
    await check(huge, [[{ action: "To" }, { action: "To" }]], "0");
    await check(huge, [values], "20", "more than");
  });
});
