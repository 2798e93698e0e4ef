// The meaning of translated Quint specs. Quint's compiler is slow, so one run translates the formulas of all rows over
// `features.qnt`, and each row then selects its own.
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { type TranslatedSpec, translateSpec } from "../../../src/frontend/quint/index.ts";
import {
  check,
  exitCodeOf,
  explore,
  memoryHost,
  type ModelRequest,
  readModel,
  toJson,
  toText,
} from "../../../src/index.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const spec = fileURLToPath(new URL("features.qnt", import.meta.url));

/** The formulas of one run, as Quint expressions. By default it uses `init`, `step` and the declared invariants. */
interface Row {
  readonly next?: string;
  readonly init?: string;
  readonly inv?: string;
  readonly temporal?: string;
  readonly deadlock?: boolean;
}

/** Every other swap disables `raise`, so only strong fairness forces it. */
function interrupted(fairness: string): Row {
  const [raise, both] = ["all { A::up, B::stay, keep }", "(A::n, B::n)"];
  const temporal = `(swap.weakFair(${both}) and ${fairness}(${raise}, ${both})) implies eventually(A::n == B::n)`;
  return { init: "unequal", next: `any { swap, ${raise} }`, temporal };
}

/**
 * 0: success. 11: deadlock. 12: violated invariant. 13: violated property. 14: failed assertion. 75, 76: an action or
 * an invariant cannot be evaluated.
 */
const rows: readonly (readonly [row: Row, exitCode: number])[] = [
  [{}, 0],
  [{ inv: "B::n < 2" }, 12],
  [{ inv: "unmarked" }, 12],
  [{ inv: "outside" }, 76],
  [{ next: "stop" }, 0],
  [{ next: "stop", deadlock: true }, 11],
  [{ next: "guarded" }, 14],
  [{ inv: "-7 / 2 == -3 and -7 % 2 == -1" }, 0],
  [{ inv: "table.set(1 + B::n, 0) != table" }, 76],
  [{ inv: "table.setBy(1 + B::n, x => x + 1) != table" }, 76],
  [{ inv: "[1].replaceAt(B::n, 0) != []" }, 76],
  [{ inv: "[1].slice(B::n, B::n) == []" }, 76],
  [{ inv: "[1, 2].slice(B::n, 1) != [3]" }, 76],
  [{ inv: "range(B::n, 1) != [3]" }, 76],
  [{ inv: "Set((1, 0), (1, B::n)).setToMap() != table" }, 76],
  [{ inv: "Set(1).allListsUpTo(-1 - B::n) == Set([])" }, 0],
  [{ inv: "applied(twice, B::n) == B::n + 2 and applied((f, x) => applied(twice, f(x)), B::n) == B::n + 3" }, 0],
  [{ inv: "twice(if (B::n > 0) (x => x + 1) else (x => x), 0) == (if (B::n > 0) 2 else 0)" }, 0],
  // `then`: the second action sees the state after the first, but the arguments from before it
  [{ init: "prepared", next: "stop", inv: "A::n == 1 and B::n > 0" }, 0],
  [{ init: "prepared", next: "stop", inv: "B::n != 1" }, 12],
  [{ next: "bounce", inv: "B::n == 0" }, 0],
  [{ next: "bounce", inv: "A::n == 0" }, 12],
  [{ next: "count.then(count)" }, 0],
  [{ next: "count.then(count).then(count)" }, 75],
  [{ inv: "Set(3, 4).chooseSome().in(Set(3, 4)) and [A::n].in(Int.allLists())" }, 0],
  [{ inv: "Set(3, 4).fold(B::n, iadd) == B::n + 7" }, 0],
  [{ inv: "{ a: B::n, b: true }.in(tuples(Bool, Nat).map(((b, a)) => { a: a, b: b }))" }, 0],
  [{ inv: "Set(3, 4).getOnlyElement() > 0" }, 76],
  [{ temporal: "eventually(B::n == 2)" }, 13],
  [{ temporal: "count.weakFair((A::n, B::n)) implies always(eventually(B::n == 2))" }, 0],
  [{ temporal: "count.strongFair(counters) implies (B::n == 1 leadsTo B::n == 2)" }, 0],
  [{ temporal: "always((next(B::n) >= B::n).orKeep(B::n))" }, 13],
  [{ temporal: "always((next(B::n) >= B::n).orKeep(B::n))", next: "stop" }, 0],
  [{ temporal: "always(enabled(count) iff A::n + B::n < 3)" }, 0],
  [{ temporal: "fill.weakFair(pair) implies eventually(fill.mustChange(pair))" }, 0],
  [interrupted("weakFair"), 13],
  [interrupted("strongFair"), 0],
  // a swap changes both variables, and not the set of their values
  [{ temporal: "always(false.orKeep(counters))", next: "swap", init: "unequal" }, 13],
  [{ temporal: "always(false.orKeep((counters, pair)))", next: "swap", init: "unequal" }, 13],
  [{ temporal: "always(false.orKeep(Set(A::n).union(Set(B::n))))", next: "swap", init: "unequal" }, 13],
];

/** Invariants that cannot be evaluated, with the message and the text at its location. */
const errors = [
  [
    "noKey",
    `'get' fails: Full({ marks: [0], owner: "ann" }) is not a key of Map(Empty -> Empty)`,
    "Map(Empty -> Empty).get(DOMAIN.get(2))",
  ],
  ["noUpdate", "'set' fails: 2 is not a key of the map", ""],
  ["outside", "'nth' fails: the index 2 is outside [5, 6]", "[5, 6][B::n]"],
  ["noIndex", "'replaceAt' fails: the index 1 is outside [1]", "[1].replaceAt(B::n, 0)"],
  ["noSlice", "'slice' fails: it needs 0 <= start <= end <= length", "[1].slice(B::n, B::n)"],
  ["noHead", "'head' fails: the list is empty", "[1].slice(0, 1 - B::n).head()"],
  ["noSize", "'isFinite' fails: the set is infinite, and Quint's simulator would call it finite", "Int.isFinite()"],
  ["noQuotient", "'/' fails: the divisor is 0", "1 / B::n"],
];

describe.runIf(hasQuint)("a spec with instances", () => {
  let translated: TranslatedSpec;
  beforeAll(async () => {
    const formulas = rows.flatMap(([{ next, inv, temporal }]) => [next ?? [], inv ?? [], temporal ?? []].flat());
    const init = "any { init, unequal, generated, prepared }";
    const result = await translateSpec({ spec, main: "system", init }, diskHost(), [
      ...new Set([...formulas, ...errors.map(([name]) => name)]),
    ]);
    if ("code" in result) throw new Error(result.message);
    // a row must not get the omissions of the other rows' formulas
    const path = result.request.translation ?? "";
    const facts = JSON.stringify({ ...JSON.parse(result.host.read(path) ?? ""), omissions: [] });
    translated = { ...result, host: memoryHost({ [path]: facts }, result.host) };
  });

  const modelOf = ({ init = "init", next, inv, temporal, deadlock }: Row) => {
    const named = (text: string): string => translated.names.get(text) ?? text;
    const request: ModelRequest = {
      ...translated.request,
      ...{ init, deadlock, next: next && named(next) },
      ...(inv === undefined ? {} : { invariants: [named(inv)] }),
      ...(temporal === undefined ? {} : { properties: [named(temporal)] }),
    };
    return readModel(request, translated.host);
  };
  const style = { color: false, width: 100 };

  test.each(rows)("%j has the exit code %i", async (row, code) => {
    const answer = await explore(await modelOf(row), { workers: 1 });
    expect(exitCodeOf(answer), JSON.stringify(answer.warnings) + toText(answer, style)).toBe(code);
  });

  test.each(errors)("the error of %s is in Quint's terms", async (inv, message, text) => {
    const { verdict, model } = await explore(await modelOf({ inv }), { workers: 1 });
    if (verdict.kind !== "evaluation-error") throw new Error(verdict.kind);
    const { diagnostic } = verdict;
    const { file, start, end } = diagnostic.span;
    expect([diagnostic.message, model.sources.get(file)?.slice(start, end)]).toEqual([message, text]);
  });

  test("the declared invariants are the default, and apalache::generate is a free choice", async () => {
    const answer = await check(await modelOf({ init: "generated", next: "stop" }), { engines: ["bounded"], length: 0 });
    expect(toText(answer, style)).toContain("Invariant bounded is violated");
  });

  test("a trace has Quint's values, paths and locations", async () => {
    const answer = await explore(await modelOf({ inv: "unmarked" }), { workers: 1 });
    expect(toText(answer, style).split("\n").slice(2, 16).join("\n")).toMatchInlineSnapshot(`
      "State 1: <Initial predicate>
        DOMAIN_2 = Map(1 -> Empty, 2 -> Empty)
        pair = (false, Map())
        A_n = 0
        B_n = 0

      State 2: <fill>  features.qnt:28
        DOMAIN_2.get(2): Empty -> Full({ marks: [0], owner: "ann" })
        pair._1: false -> true
        pair._2: Map() -> Map("k" -> 1)

      State 3: <fill>  features.qnt:28
        DOMAIN_2.get(2).Full.marks[0]: 0 -> 1
      "
    `);
    expect(toJson(answer).trace).toMatchObject({ vars: ["DOMAIN", "pair", "system::A::n", "system::B::n"] });
  });

  test("locations are exact, also in an instance", async () => {
    const { lowered, sources } = await modelOf({});
    const texts = ["A_up", "B_up", "outside"].map((name) => {
      const { file = "", start, end } = lowered?.find(name)?.body.span ?? {};
      return sources.get(file)?.slice(start, end);
    });
    expect(texts).toEqual(["all { n < LIMIT, n' = n + 1 }", "all { n < LIMIT, n' = n + 1 }", "[5, 6][B::n] > 0"]);
  });
});

/** The compiled form of a spec whose step is `step`. */
function compiled(step: object, ...more: readonly object[]): string {
  const definition = (name: string, expr: object) => ({ id: 1, kind: "def", name, qualifier: "action", expr });
  const declarations = [
    definition("q::init", { id: 2, kind: "bool", value: true }),
    definition("q::step", step),
    ...more,
  ];
  return JSON.stringify({ modules: [{ name: "m", declarations }], types: {} });
}

const call = (opcode: string, ...args: readonly object[]) => ({ id: 3, kind: "app", opcode, args });
const yes = call("and"); // the empty conjunction

test.each<[text: string, request: Partial<ModelRequest>, message: string]>([
  [compiled(call("teleport")), {}, "E690 the Quint spec uses the operator 'teleport'"],
  [compiled(call("expect", yes, yes)), {}, "E690 the Quint spec uses the operator 'expect'"],
  [compiled(call("oneOf", yes)), {}, "E690 the Quint spec uses 'oneOf' outside a nondet definition"],
  [compiled(call("not", yes, yes)), {}, "E690 the Quint spec uses 'not' with 2 arguments"],
  [compiled({ id: 3, kind: "name", name: "q::step" }), {}, "E690 the Quint spec uses recursion"],
  [compiled({ kind: "app" }), {}, "E791 cannot read the Quint spec 'm.json': it is not the output of"],
  [compiled(yes, { kind: "import" }), {}, "it is not one flat module"],
  ["{", {}, "it is not JSON"],
  [compiled(yes), { main: "other" }, "its main module is 'm'"],
  [compiled(yes), { invariants: ["x > 0"] }, "E792 the compiled Quint spec has no definition 'x > 0'"],
  [compiled(yes), { config: "m.cfg" }, "E793 --config cannot be used"],
  [compiled(yes), { constantInit: "c" }, "E793 --cinit cannot be used"],
  [compiled(yes).replace("q::init", "other"), {}, "it names no init and step actions"],
  [compiled(yes).replace("q::step", "other"), {}, "it names no init and step actions"],
  [compiled(yes).replace("types", "other"), {}, "it is not one flat module"],
  ["", { spec: "absent.qnt" }, "E791 cannot read the Quint spec 'absent.qnt': there is no such file"],
  ["", { spec: "m.qnt" }, "E790 cannot run Quint's compiler: it reads the disk"],
  ["", { spec: "M.tla", main: "m" }, "E796 --main selects a module of a Quint spec"],
])("bad input is rejected (%#)", async (text, request, message) => {
  const { diagnostics } = await readModel(
    { spec: "m.json", ...request },
    memoryHost({ "m.json": text, "m.qnt": text }),
  );
  expect(diagnostics.map((error) => `${error.code} ${error.message}`)).toEqual([expect.stringContaining(message)]);
});

test("the answer for a compiled spec says that it is checked as given", async () => {
  const model = await readModel({ spec: "m.json" }, memoryHost({ "m.json": compiled(yes) }));
  expect((await explore(model, { workers: 1 })).warnings.map(({ code }) => code)).toContain("W291");
});

test("a set of variables that reaches a subscript through a local definition, and a generated variant, are rejected", async () => {
  const name = (text: string) => ({ id: 4, kind: "name", name: text });
  const letV = (expr: object, body: object) => ({
    id: 5,
    kind: "let",
    opdef: { id: 6, kind: "def", name: "v", expr },
    expr: body,
  });
  const variables = ["x", "y"].map((variable) => ({ id: 7, kind: "var", name: variable }));
  const sum = { kind: "sum", fields: { fields: [{ fieldName: "U" }, { fieldName: "V" }] } };
  const generated = { ...call("apalache::generate", { id: 9, kind: "int", value: 1 }), id: 8 };
  for (const [step, message] of [
    [letV(call("Set", name("x"), name("y")), call("orKeep", yes, name("v"))), "a computed subscript"],
    [letV(generated, call("assign", name("x"), name("v"))), "for a value with a sum type"],
  ] as const) {
    const text = JSON.stringify({ ...JSON.parse(compiled(step, ...variables)), types: { 8: { type: sum } } });
    const { diagnostics } = await readModel({ spec: "m.json" }, memoryHost({ "m.json": text }));
    expect(diagnostics.map((error) => error.message)).toEqual([expect.stringContaining(message)]);
  }
});
