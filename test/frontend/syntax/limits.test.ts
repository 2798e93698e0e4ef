import { expect, test } from "vitest";
import { Grammar } from "../../../src/frontend/syntax/grammar.ts";
import { parse, parseExpression } from "../../../src/frontend/syntax/index.ts";

const many = (count: number, of: (i: number) => string, separator: string): string =>
  Array.from({ length: count }, (_, i) => of(i)).join(separator);

test("chevrotain finds no fault in the grammar", () => {
  expect(() => new Grammar(true)).not.toThrow();
});

test.each([
  ["a set of 5,000 elements", `{${many(5000, String, ", ")}}`],
  ["a chain of 5,000 operands", many(5000, (i) => `x${i}`, " + ")],
  ["a conjunction of 5,000 operands", many(5000, (i) => `x${i}`, " /\\ ")],
  ["a list of 5,000 items", many(5000, (i) => `/\\ x${i}`, "\n")],
  ["5,000 cases", `CASE ${many(5000, (i) => `x = ${i} -> ${i}`, " [] ")}`],
  ["a record of 5,000 fields", `[${many(5000, (i) => `f${i} |-> ${i}`, ", ")}]`],
  ["5,000 prefix operators", `${"~".repeat(5000)}x`],
  ["100 nested parentheses", `${"(".repeat(100)}x${")".repeat(100)}`],
  ["200 nested conditions", `${"IF a THEN b ELSE ".repeat(200)}c`],
])("%s", (_, text) => {
  expect(parseExpression(text, "test").diagnostics).toEqual([]);
});

const around = (open: string, close: string): string => `${open.repeat(50_000)}x${close.repeat(50_000)}`;

test.each([
  ["parentheses", around("(", ")")],
  ["records", around("[a |-> ", "]")],
  ["conditions", around("IF x THEN 1 ELSE ", "")],
  ["definitions in definitions", around("LET a == 1 IN ", "")],
  ["a sum", around("x + ", "")],
  ["prefix operators", around("~", "")],
  ["fields", around("", ".a")],
  ["primes", around("", "'")],
])("%s nested beyond the stack are an error, not a crash", (_, deep) => {
  const { diagnostics } = parse(`---- MODULE M ----\nx == 1\ny == ${deep}\nz == 2\n====`, "test");
  expect(diagnostics.map(({ code }) => code)).toEqual(["E113"]);
});

test.each(["---- MODULE M ----\n", "---- MODULE ", "---- MODULE M ----\nx ==\n"])(
  "modules nested too deeply: %j",
  (start) => {
    expect(
      parse(start.repeat(20_000), "test").diagnostics.filter(({ code }) => code === "E113" || code === "E111"),
    ).toMatchObject([{ code: "E113" }]);
  },
);

test("comments nest as deeply as anyone likes", () => {
  expect(parse(`---- MODULE M ----\ny == ${around("(*", "*)")} 1\n====`, "test").diagnostics).toEqual([]);
});
