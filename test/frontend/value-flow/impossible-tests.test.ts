// Warnings about comparisons that are never true: W360 for a misspelled string, W361 for records or tuples of different
// shapes, and W362 for a property that tests a string which never occurs.
import { describe, expect, test } from "vitest";
import { diagnose } from "../../../src/commands/api/check.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

const head = `EXTENDS Integers, Sequences, FiniteSets, TLC, FiniteSetsExt, Json, Bags
CONSTANTS Proc, NULL, Mode
VARIABLE x`;

/** The warnings of a spec with one variable, each as its code and the text that it points at. */
function check(body: string, config = "", modules: Record<string, string> = {}): readonly string[] {
  const files = {
    ...modules,
    "M.tla": `---- MODULE M ----\n${head}\n${body}\n====`,
    "M.cfg": `CONSTANTS Proc = {a, b} NULL = NULL Mode = "sync"\nINIT Init NEXT Next ${config}`,
  };
  const model = readModel({ spec: "M.tla" }, memoryHost(files));
  return diagnose(model)
    .filter(({ code, severity }) => severity === "error" || code.startsWith("W36"))
    .map(({ code, span }) => `${code} ${model.sources.get(span.file)?.slice(span.start, span.end)}`);
}

/** Returns the warnings of a spec in which x starts as `initial` and never changes, and Next tests `guard`. */
const guarded = (initial: string, guard: string, more = ""): readonly string[] =>
  check(`${more}\nInit == x = ${initial}\nNext == (${guard}) /\\ UNCHANGED x`);

describe("a misspelled string", () => {
  test.each<[initial: string, guard: string]>([
    ['"idle"', 'x = "idel"'],
    ['"idle"', '"idel" # x'],
    ['"idle"', 'x \\in {"idel", "busy"}'],
    ['{"idle"}', '"idel" \\notin x'],
    ['{"idle"}', 'x \\subseteq {"idel"}'],
    ['{"idle"}', 'x = {"idel"}'],
    ['[p \\in Proc |-> [s |-> "idle"]]', '\\E p \\in Proc : x[p].s = "idel"'],
    ['{[s |-> "idle", n |-> 1]}', '[s |-> "idel", n |-> 1] \\in x'],
    ['{<<1, "idle">>}', '\\E <<n, s>> \\in x : s = "idel"'],
    ['Append(<<>>, "idle")', 'SelectSeq(x, LAMBDA s : s = "idel") = <<>>'],
    ['[s |-> "idle"]', '[x EXCEPT !.s = IF @ = "idel" THEN 1 ELSE 2].s = 1'],
    ['FoldSet(LAMBDA p, all : all \\union {"idle"}, {}, Proc)', '"idel" \\in x'],
    ['("idle" :> 1) @@ ("busy" :> 2)', '"idel" \\in DOMAIN x'],
    ['EmptyBag (+) SetToBag({"idle"})', '\\E s \\in DOMAIN x : s = "idel"'],
    ['"idle"', 'LET Is(s) == x = s IN Is("idle") \\/ Is("idel")'],
    ['"idle"', 'LET Quiet == {"idel"} IN x \\in Quiet'],
    ["0", '\\E k \\in {"idle", "busy"} : k = "idel"'],
  ])("x = %s and %s", (initial, guard) => expect(guarded(initial, guard)).toEqual(['W360 "idel"']));

  test.each<[right: string, wrong: string]>([
    ["ack", "akc"],
    ["ack", "ak"],
    ["Done", "DONE"],
  ])("%s as %s", (right, wrong) => expect(guarded(`"${right}"`, `x = "${wrong}"`)).toEqual([`W360 "${wrong}"`]));

  test("is found at the test when the assignment has the typo", () => {
    const body = `Init == x = "idle"\nNext == x' = "bussy" \\/ (x = "busy" /\\ x' = "idle")\nStates == {"idle", "busy"}`;
    expect(check(body)).toEqual(['W360 "busy"']);
  });

  test("is found behind an INSTANCE, in a LOCAL definition, and after an override", () => {
    const modules = {
      "Lock.tla": `---- MODULE Lock ----\nVARIABLE v\nLOCAL Free == v = "fre"\nWord == "free"
Start == v = Word\nTake == Free /\\ v' = "held"\n====`,
    };
    const body = 'L == INSTANCE Lock WITH v <- x\nInit == L!Start\nNext == L!Take\nShort == "fre"';
    expect(check(body, "", modules)).toEqual(['W360 "fre"']);
    expect(check(body, "CONSTANT Word <- [Lock] Short", modules)).toEqual([]);
  });
});

describe("records and tuples that never match", () => {
  test.each<[initial: string, guard: string]>([
    ["[id |-> <<1, 2>>]", "x.id = x"],
    ["{[kind |-> 1]}", "[knid |-> 1] \\in x"],
    ["Proc \\X (1..2)", "<<1, CHOOSE p \\in Proc : TRUE>> \\notin x"],
    ['{<<1, "a">>}', '<<"a", 1>> \\in x'],
    ["{<<1, 2>>}", "{<<1, 2, 3>>} \\subseteq x"],
    ["[from : Proc]", "(CHOOSE p \\in Proc : TRUE) \\in x"],
  ])("x = %s and %s", (initial, guard) => expect(guarded(initial, guard)).toEqual([`W361 ${guard}`]));
});

test.each<[initial: string, guard: string, warnings: number]>([
  ["[from : Proc, to : {NULL}]", "\\E p \\in Proc : [from |-> NULL, to |-> p] \\in x", 1],
  ["Proc \\X {NULL}", "\\E p \\in Proc : <<NULL, p>> \\in x", 1],
  ["[from : Proc, to : {NULL}]", "\\E p \\in Proc : [from |-> p, to |-> p] \\in x", 0],
  [
    "[from : Proc, to : {NULL}] \\cup [from : {NULL}, to : Proc]",
    "\\E p \\in Proc : [from |-> NULL, to |-> p] \\in x",
    0,
  ],
])("swapped model values: x = %s and %s", (initial, guard, count) =>
  expect(guarded(initial, guard)).toHaveLength(count),
);

describe("an assignment that parses as a guard", () => {
  const start = "VARIABLE y\nInit == x = TRUE /\\ y = 0\n";
  test.each<[next: string, warned: string | null]>([
    ["x' = x /\\ y < 1 /\\ y' = 1", "x' = x /\\ y < 1"],
    ["y' = 1 /\\ x' = x /\\ y' > y", "x' = x /\\ y' > y"],
    ["\n /\\ x' = x /\\ y < 1\n /\\ y' = 1\nOther == x' = FALSE /\\ y' = y", "x' = x /\\ y < 1"],
    ["x' = (x /\\ y < 1) /\\ y' = 1", null],
    ["(x' = x) /\\ y < 1 /\\ y' = 1", null],
    ["x' = x /\\ y' = 1", null],
    ["x' = x /\\ UNCHANGED y", null],
    ["LET Up == y' = 1 IN x' = x /\\ Up", null],
    ["y' = y /\\ x /\\ x' = FALSE", null],
    ["\n /\\ x' = x\n /\\ y < 1\n /\\ y' = 1", null],
    ["x' = x /\\ y < 1 /\\ y' = 1\nOther == x' = FALSE /\\ y' = y", null],
  ])("%s", (step, warned) => {
    const body = `${start}Step == ${step}\nNext == Step${step.includes("Other") ? " \\/ Other" : ""}`;
    expect(check(body)).toEqual(warned === null ? [] : [`W363 ${warned}`]);
  });

  test("is found behind an INSTANCE", () => {
    const modules = { "W.tla": "---- MODULE W ----\nVARIABLES ok, n\nStep == n' = 1 /\\ ok' = ok /\\ n = 0\n====" };
    const body = `${start}W == INSTANCE W WITH ok <- x, n <- y\nNext == W!Step`;
    expect(check(body, "", modules)).toEqual(["W363 ok' = ok /\\ n = 0"]);
  });
});

describe("a property that tests a missing string", () => {
  const machine = `Init == x = "idle"\nNext == x' = "busy"\n`;
  test.each<[section: string, formula: string, warnings: number]>([
    ["INVARIANT", 'x # "lost"', 1],
    ["INVARIANT", 'x = "lost" => FALSE', 1],
    ["INVARIANT", '~(x = "lost" \\/ FALSE)', 1],
    ["INVARIANT", 'x \\notin {"lost"}', 1],
    ["PROPERTY", 'x = "lost" ~> x = "idle"', 1],
    ["PROPERTY", `[][x' # "lost"]_x`, 1],
    ["INVARIANT", 'x \\in {"idle", "busy", "lost"}', 0],
    ["INVARIANT", 'x = "idle" \\/ x = "busy" \\/ x = "lost"', 0],
    ["INVARIANT", 'Mode = "lost" => x = "idle"', 0],
    ["INVARIANT", '<<x, 1>> \\notin {<<"lost", 1>>}', 1],
    ["INVARIANT", '<<x, 1>> \\in {<<"idle", 1>>, <<"busy", 1>>, <<"lost", 1>>}', 0],
    ["INVARIANT", '[s |-> x] \\in {[s |-> "idle"], [s |-> "busy"], [s |-> "lost"]}', 0],
    ["CONSTRAINT", 'x # "lost"', 0],
  ])("%s %s", (section, formula, count) =>
    expect(check(`${machine}P == ${formula}`, `${section} P`)).toEqual(Array(count).fill('W362 "lost"')),
  );

  test("an action of a refined spec need not be taken", () => {
    const modules = {
      "Abstract.tla": `---- MODULE Abstract ----\nVARIABLE x\nStep == x # "lost" /\\ x' = "busy"\nSpec == [][Step]_x\n====`,
    };
    const body = `${machine}A == INSTANCE Abstract\nP == A!Spec`;
    expect(check(body, "PROPERTY P", modules)).toEqual([]);
  });
});

describe("no warning", () => {
  test.each<[title: string, initial: string, guard: string]>([
    ["a guard that this configuration never passes", '"idle"', 'x = "crashed"'],
    ["numbered names", '"phase1a"', 'x = "phase1b" \\/ x = "phase2a"'],
    ["a constant of the configuration", "0", 'Mode = "async"'],
    ["both spellings in one set", '"read"', 'x \\in {"read", "ready"}'],
    ["a match in another calling context", '"idle"', 'LET Is(s) == s = "idel" IN Is(x) \\/ Is("idel")'],
    ["concatenation", 'IF TRUE THEN "idle" ELSE "id" \\o "el"', 'x = "idel"'],
    ["ToString", 'IF TRUE THEN "idle" ELSE ToString(1)', 'x = "idel"'],
    ["a substring", 'IF TRUE THEN "idle" ELSE SubSeq("idels", 1, 4)', 'x = "idel"'],
    ["JSON", 'IF TRUE THEN "idle" ELSE JsonDeserialize("x.json")', 'x = "idel"'],
    ["a register", 'TLCGet(1) \\union {"idle"}', '"idel" \\in x'],
    ["STRING", '{"idle"} \\union STRING', '"idel" \\in x'],
    ["a recursive function", 'LET f[n \\in 0..1] == IF n = 0 THEN "idle" ELSE f[0] IN f[1]', 'x = "idel"'],
    ["a placeholder", "NULL", "x = [a |-> 1]"],
    ["the empty sequence", "[a |-> 1]", "x # <<>>"],
    ["a record that is written as a function", '[k \\in {"a"} |-> 1]', "x = [a |-> 1]"],
    ["a tag that is never sent", '{[type |-> "ping"]}', '[type |-> "abort"] \\in x'],
  ])("%s", (_, initial, guard) => expect(guarded(initial, guard)).toEqual([]));

  test.each([
    `x' = "idel"`,
    `"idel" = x'`,
    `x' \\in {"idel"}`,
    `<<x'>> = <<"idel">>`,
    `LET Set(v, s) == v' = s IN Set(x, "idel")`,
    `LET Set(v) == v = "idel" IN Set(x')`,
    `CASE x = "idle" -> x' = "idel" [] OTHER -> UNCHANGED x`,
    `TRUE => x' = "idel"`,
    `(x = "idel")'`,
    `LET v == x RECURSIVE R(_) R(n) == IF n = 0 THEN v' = "idel" ELSE R(n - 1) IN R(1)`,
    `[p \\in Proc |-> x' = "idel"][CHOOSE p \\in Proc : TRUE]`,
  ])("the assignment %s counts", (action) => {
    expect(check(`Init == x = "idle"\nNext == ${action}\nP == x # "idel"`, "INVARIANT P")).toEqual([]);
  });

  test("an assignment by a recursive operator counts", () => {
    const set = 'RECURSIVE Set(_, _)\nSet(v, n) == IF n = 0 THEN v = "idel" ELSE Set(v, n - 1)';
    expect(check(`${set}\nInit == Set(x, 1)\nNext == x = "idel" /\\ x' = "idle"`)).toEqual([]);
  });

  test.each([
    ["INVARIANT", `ENABLED (x' = <<"idel">>)`],
    ["INVARIANT", `ENABLED (x' = <<"idle", 1>>)`],
    ["PROPERTY", `WF_x(x' = <<"idel">>)`],
  ])("the assignment in %s %s is not a comparison", (section, formula) => {
    expect(check(`Init == x = <<"idle">>\nNext == UNCHANGED x\nP == ${formula}`, `${section} P`)).toEqual([]);
  });

  test.each([
    ["x \\in [a : Nat] \\/ x \\in [b : Nat]", []],
    ["x = [a |-> 1] \\/ x = [b |-> 1]", []],
    ["x.a = x \\/ x.a = 1", ["W361 x.a = x"]],
    ["x \\in [b : Nat] => FALSE", ["W361 x \\in [b : Nat]"]],
  ])("a type invariant may list shapes that do not occur: %s", (formula, warnings) => {
    expect(check(`Init == x = [a |-> 1]\nNext == UNCHANGED x\nP == ${formula}`, "INVARIANT P")).toEqual(warnings);
  });

  test("a tuple of variables whose size is exponential in the text", () => {
    const levels = Array.from({ length: 40 }, (_, i) => `T${i + 1} == <<T${i}, T${i}>>`);
    expect(check(`T0 == x\n${levels.join("\n")}\nInit == x = 0\nNext == x' = x /\\ T40' = 1`)).toEqual([]);
  });

  test("another tense of a string, unless it occurs only once", () => {
    expect(guarded('"Confirmed"', 'x = "Confirm"', `Ask == x' = "Confirm"`)).toEqual([]);
    expect(guarded('"Confirmed"', 'x = "Confirm"')).toEqual([expect.stringContaining("W360")]);
  });

  test("two similar strings that the spec assigns elsewhere", () => {
    const unused = `Refuse == x' = "nack"\nAgain == x' = "ack"`;
    expect(guarded('"ack"', 'x = "nack"', unused)).toEqual([]);
  });

  test("values that grow without bound, and more calls than the limit allows", () => {
    expect(check(`Init == x = "idle"\nNext == x # "idel" /\\ x' = [l |-> x, r |-> <<x, x>>]`)).toEqual([]);
    const levels = Array.from({ length: 40 }, (_, i) => `F${i + 1}(v) == IF v = v THEN F${i}(v) ELSE F${i}(v)`);
    expect(check(`F0(v) == v\n${levels.join("\n")}\nInit == x = "idle"\nNext == x # "idel" /\\ x' = F40(x)`)).toEqual(
      [],
    );
  });
});
