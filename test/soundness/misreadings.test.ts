// Inputs that have one meaning, and could be read with another that passes.
import { describe, expect, test } from "vitest";
import { fromJson } from "../../src/core/outside/from-json.ts";
import { printValue } from "../../src/core/value/index.ts";
import { check, exitCodeOf, explore, filesOf, follow, prove, symbolicPath } from "../../src/index.ts";
import { behaviour, modelOf, type Project, run } from "../frontend/model/project.ts";

const summaryOf = async (project: Project, request = {}): Promise<string> => (await run(project, request)).summary;

describe("a theorem as a property", () => {
  const odometer = [
    "EXTENDS Naturals\nVARIABLE km\nInit == km = 0\nNext == km' = (km + 1) % 5",
    "Spec == Init /\\ [][Next]_km\nAlias == Spec\nFair == Spec /\\ WF_km(Next)\nShort == km < 3",
    "THEOREM Safety == Spec => []Short\nTHEOREM Arrives == Spec => <>(km = 2)\nTHEOREM Bare == [](km < 9)",
    "THEOREM Now == km < 9\nNamed == Safety\nBoth == Bare /\\ Safety\nDefined == Spec => []Short",
    "THEOREM Sum == 1 + 1 = 2\nTHEOREM Wrong == 1 = 2\nSumDef == Sum\nWrongDef == Wrong",
    "WithSum == [](km < 9) /\\ SumDef\nWithWrong == [](km < 9) /\\ WrongDef",
    "IfFair == Fair => <>(km = 2)",
  ];
  const instance = ["VARIABLE d", "O == INSTANCE O WITH km <- d", "P == INSTANCE O WITH km <- d", "Spec == O!Spec"];

  test.each([
    ["SPECIFICATION Spec PROPERTY Safety", "12"],
    ["SPECIFICATION Alias PROPERTY Named", "12"],
    ["SPECIFICATION Spec PROPERTY Defined", "12"],
    ["PROPERTY Safety", "12"],
    ["SPECIFICATION Spec PROPERTY Arrives", "13"],
    ["SPECIFICATION Spec PROPERTY IfFair", "0"],
    ["SPECIFICATION Spec PROPERTY WithSum", "0"],
    ["SPECIFICATION Spec PROPERTY WithWrong", "13"],
    ["SPECIFICATION Fair PROPERTY Arrives", "151 E345"],
    ["SPECIFICATION Spec PROPERTY Bare", "151 E345"],
    ["SPECIFICATION Spec PROPERTY Both", "151 E345"],
    ["SPECIFICATION Spec INVARIANT Now", "151 E345"],
    [`${behaviour} PROPERTY Safety`, "151 E345"],
  ])("%s", async (config, expected) =>
    expect((await summaryOf({ "M.tla": odometer, "M.cfg": config })).replace(/ W\d+/g, "")).toBe(expected),
  );

  test.each([
    ["O!Safety", "12"],
    ["P!Safety", "151 E345"],
  ])("%s of an instance", async (property, expected) => {
    const project = { "M.tla": instance, "O.tla": odometer, "M.cfg": "SPECIFICATION Spec" };
    expect(await summaryOf(project, { properties: [property] })).toBe(expected);
  });

  test("the bounded search finds the violation without a lasso", async () => {
    const model = await modelOf({ "M.tla": odometer, "M.cfg": "SPECIFICATION Spec PROPERTY Safety" });
    expect(exitCodeOf(await check(model, { engines: ["bounded"], length: 3, workers: 1 }))).toBe(12);
  });

  test("the module of a lasso replays it", async () => {
    const project = { "M.tla": odometer, "M.cfg": "SPECIFICATION Spec PROPERTY Arrives" };
    const files = filesOf(await explore(await modelOf(project), { workers: 1 }), new Date(), new Date());
    const written = Object.fromEntries(files.map(({ name, text }) => [name, text]));
    expect(await summaryOf({ ...project, ...written }, { spec: "M_Trace1.tla" })).toMatch(/^13/);
  });
});

test.each([
  ["[2.0, 1e3, -1.50E+1, 1200e-2, 0.0, -0]", "<<2, 1000, -15, 12, 0, 0>>"],
  ["[12345678901234567890123, 1.5e24]", "<<12345678901234567890123, 1500000000000000000000000>>"],
])("the JSON %s is whole", (text, expected) => expect(printValue(fromJson(text))).toBe(expected));

test.each(["2.9", "-0.5", "1e-1", "2.00000000000000000001", "1e-999999999"])(
  "the JSON %s is an error",
  async (number) => {
    const project = {
      "M.tla": ["EXTENDS Json", 'ASSUME JsonDeserialize("a.json").t = 2'],
      "a.json": `{"t": ${number}}`,
    };
    expect((await run(project)).diagnostics[0].message).toContain(`"a.json": the number ${number} is not an integer`);
  },
);

test("a string of a configuration has the escapes of TLA+", async () => {
  const text = String.raw`"a\t\"\\"`;
  const spec = ["CONSTANT S\nVARIABLE x\nInit == x = S\nNext == x' = x", `Inv == x # ${text}`];
  expect(await summaryOf({ "M.tla": spec, "M.cfg": `${behaviour} INVARIANT Inv CONSTANT S = ${text}` })).toBe("12");
  expect(await summaryOf({ "M.tla": spec, "M.cfg": `${behaviour} INVARIANT Inv` }, { constants: [`S=${text}`] })).toBe(
    "12",
  );
});

test.each<[place: string, lines: string, config: string, expected: string]>([
  ["a string", 'ASSUME "caf\uFFFD" = "caf\uFFFD"', "", "not valid UTF-8"],
  ["an algorithm", '(* --algorithm A { variable x = "caf\uFFFD"; { skip } } *)', "", "not valid UTF-8"],
  ["a configuration", "CONSTANT S", 'CONSTANT S = "caf\uFFFD"', "not valid UTF-8"],
  ["JSON", 'ASSUME JsonDeserialize("data") # <<>>', "", "line 2 has a character that is not valid UTF-8"],
  ["CSV", 'ASSUME CSVRead(<<"a">>, ";", "data") # <<>>', "", "line 2 has a character that is not valid UTF-8"],
  ["comments", "ASSUME TRUE \\* caf\uFFFD", "\\* caf\uFFFD", "none"],
])("a byte that is not UTF-8 in %s", async (_, lines, config, expected) => {
  const { diagnostics } = await run({
    "M.tla": ["EXTENDS Json, CSV", lines],
    "M.cfg": config,
    data: '[\n"caf\uFFFD"]',
  });
  expect(diagnostics.find(({ severity }) => severity === "error")?.message ?? "none").toContain(expected);
});

test.each([
  "[[last |-> n] EXCEPT !.last = @']",
  "[[last |-> n] EXCEPT !.last = Later(@)]",
  "[[last |-> n] EXCEPT !.last = Apply(Later, @)]",
  "[last |-> LET old == n IN 0 * old + Apply(Later, old)]",
  "[[last |-> n] EXCEPT !.last = LET old == @ IN old']",
  "[[last |-> 9] EXCEPT !.last = n, !.last = @']",
  "[[last |-> n] EXCEPT !.last = IF UNCHANGED @ THEN @ ELSE @ + 1]",
  "[[a |-> <<[last |-> n]>>] EXCEPT !.a[1] = [@ EXCEPT !.last = @']].a[1]",
])("a prime reaches the expression behind a name in %s", async (value) => {
  const spec = [
    "EXTENDS Naturals\nVARIABLES n, seen\nLater(e) == e'\nApply(F(_), e) == F(e)",
    `Init == n = 0 /\\ seen = [last |-> 0]\nNext == n' = (n + 1) % 3 /\\ n < 2 /\\ seen' = ${value}`,
    "Lags == n > 0 => seen.last = n - 1\nTracks == seen.last = n",
  ];
  const exitCodes = [];
  for (const invariant of ["Lags", "Tracks"]) {
    const model = await modelOf({ "M.tla": spec, "M.cfg": `${behaviour} INVARIANT ${invariant} CHECK_DEADLOCK FALSE` });
    for (const command of [explore, prove]) exitCodes.push(exitCodeOf(await command(model, { workers: 1 })));
  }
  expect(exitCodes).toEqual([12, 12, 0, 0]);
});

describe("values of a program", () => {
  const store = [
    "EXTENDS Integers\nVARIABLES stock, touched, total",
    'Init == stock = [i \\in {"nut", "bolt"} |-> 0] /\\ touched = {} /\\ total = 0',
    "Add(i, n) == stock' = [stock EXCEPT ![i] = @ + n] /\\ touched' = touched \\union {i} /\\ total' = total + n",
    'Next == \\E i \\in {"nut", "bolt"}, n \\in 1..9 : Add(i, n)',
  ];
  const circular: Record<string, unknown> = {};
  circular["nut"] = circular;

  // `object` hides the types, as JavaScript does
  test.each<[values: object, status: string, reason?: string]>([
    [{ stock: new Map(Object.entries({ nut: 5, bolt: 0 })) }, "possible"],
    [{ stock: new Map(Object.entries({ nut: 6, bolt: 0 })) }, "impossible"],
    [{ stock: new Map() }, "impossible"],
    [{ touched: new Set(["nut"]), total: 5n }, "possible"],
    [{ touched: new Set(["bolt"]) }, "impossible"],
    [{ total: 2n ** 64n + 5n }, "impossible"],
    [{ stock: Promise.resolve({ nut: 6 }) }, "error", "has an instance of Promise at stock"],
    [{ stock: { nut: undefined } }, "error", "has undefined at stock.nut"],
    [{ total: undefined }, "error", "has undefined at total"],
    [{ touched: [Number.NaN] }, "error", "has NaN at touched[0]"],
    [{ stock: circular }, "error", "has a circular reference at stock.nut"],
  ])("%o is %s", async (values, status, reason = "") => {
    const model = await modelOf({ "M.tla": store, "M.cfg": behaviour });
    const path = await (await (await symbolicPath(model)).take("Add", ["nut", 5n])).observe({ ...values });
    expect([path.status, path.reason ?? ""]).toEqual([status, expect.stringContaining(reason)]);
    const optional: object = { process: undefined };
    const answer = follow(model).accepts({ action: "Add", arguments: ["nut", 5n], ...optional, ...values });
    expect([answer.accepted, answer.accepted ? "" : answer.reason]).toEqual([
      status === "possible",
      expect.stringContaining(reason),
    ]);
  });
});

test.each([
  [String.raw`Step \cdot (n' = @ + 1)`, "violated"],
  [String.raw`LET Then(e) == Step \cdot (n' = e + 1) IN Then(@)`, "unknown"], // as for any argument of Then
])("`@` is not taken from the first state of %s", async (action, kind) => {
  const spec = [
    "EXTENDS Naturals\nVARIABLE n\nStep == n' = n + 1\nInit == n = 0\nNext == n = 0 /\\ n' = 2",
    `Single == [][~[<<n>> EXCEPT ![1] = ${action}][1]]_n`,
  ];
  const model = await modelOf({ "M.tla": spec, "M.cfg": `${behaviour} PROPERTY Single CHECK_DEADLOCK FALSE` });
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe(kind);
});
