// The formulas, names and types of a spec that Quint has already compiled.
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readCompiled } from "../../../src/frontend/quint/compile-spec.ts";
import { app, named } from "../../../src/frontend/quint/make-expression.ts";
import { globalNames } from "../../../src/frontend/quint/names.ts";
import { parseOutput, type QuintExpr } from "../../../src/frontend/quint/quint-ir.ts";
import { partsOfType, typeOf } from "../../../src/frontend/quint/quint-types.ts";
import { sourcePlaces } from "../../../src/frontend/quint/source-places.ts";

const definition = (name: string, expr: QuintExpr = app("and")) => ({
  id: 1,
  kind: "def",
  name,
  qualifier: "val",
  expr,
});
const [a, b, c] = ["a", "M::b", "M::a"].map(named);
const declarations = [
  ...["a", "M::a", "M::b", "M::twin", "N::twin", "M::init"].map((name) => definition(name)),
  definition("operator", { id: 2, kind: "lambda", params: [], expr: a }),
  { id: 3, kind: "var", name: "variable" },
  definition("q::init", a),
  definition("q::step", b),
  definition("q::inv", app("and", a, app("and", b, app("or", a, c)))),
  definition("q::temporalProps", c),
];
const text = JSON.stringify({ modules: [{ name: "m", declarations }], types: {} });
const spec = "m.json";

test("the compiler's formulas are the default", () => {
  const formulas = { init: a, next: b, invariants: [a, b, app("or", a, c)], properties: [c] };
  expect(readCompiled({ spec, main: "m" }, text, [])).toMatchObject({
    ...formulas,
    uncheckedAssumptions: [],
    differences: [],
  });
});

test("a request names a definition exactly, or by a unique suffix", () => {
  const request = { spec, init: "init", next: "a", invariants: ["b"], properties: ["a"] };
  expect(readCompiled(request, text, ["M::a"])).toMatchObject({
    init: named("M::init"),
    next: a,
    invariants: [b],
    properties: [a],
    further: [c],
  });
  for (const name of ["twin", "operator", "variable", "step"])
    expect(() => readCompiled({ spec }, text, [name])).toThrow(`no definition '${name}'`);
});

test("an integer keeps all its digits", () => {
  const declaration = `{"kind":"def","name":"n","expr":{"kind":"int","value":${2n ** 70n}}}`;
  const { modules } = parseOutput(`{"modules":[{"name":"m","declarations":[${declaration}]}]}`, spec);
  expect(modules[0].declarations).toMatchObject([{ expr: { value: 2n ** 70n } }]);
});

test.each([
  ["M::a a M::b", "", "M_a a b"],
  ["M::N K::N", "M::N", "N K_N"],
  ["M::N K::N", "M::N K::N", "M_N K_N"],
  ["M::N N", "M::N", "M_N N"],
  ["M::a K::a M_a", "", "M_a_2 K_a M_a"],
])("the declarations %s with the constants %j are named %s", (names, constants, expected) => {
  const chosen = globalNames(names.split(" "), constants.split(" ").filter(Boolean));
  expect(
    names
      .split(" ")
      .map((name) => chosen.get(name))
      .join(" "),
  ).toBe(expected);
});

test("every part of a type is read, through aliases and continued rows", () => {
  const row = (fieldName: string, fieldType: object, other?: object) => ({ fields: [{ fieldName, fieldType }], other });
  const map = {
    kind: "fun",
    arg: { kind: "str" },
    res: { kind: "list", elem: { kind: "set", elem: { kind: "int" } } },
  };
  const sum = { kind: "sum", fields: row("A", { kind: "var" }, row("B", { kind: "bool" })) };
  const type = {
    kind: "tup",
    fields: row("1", { kind: "const", id: 2 }, row("0", { kind: "rec", fields: row("f", map) })),
  };
  const parts = partsOfType(typeOf({ modules: [], types: { 1: { type } }, table: { 2: { id: 3, type: sum } } }, 1));
  expect(parts.map((part) => (part.kind === "name" ? part.name : part.kind)).join(" ")).toBe(
    "tuple record function Str Seq Set Int variant a Bool",
  );
});

test.each(["m.qnt", "./m.qnt", "specs//m.qnt"])(
  "the nodes of %s keep that spelling, by which its modules are found",
  (path) => {
    const map = { 1: [0, { index: 3 }, { index: 4 }], 2: [1, { index: 0 }, {}] } as const;
    const sourceIndex = { 0: resolve(path), 1: resolve("absent.qnt") };
    const { spans } = sourcePlaces({ sourceIndex, map }, path, memoryHost({ [path]: "a\r\nbc" }));
    expect([...spans]).toEqual([[1, { file: path, start: 3, end: 5 }]]);
  },
);
