import { expect, test } from "vitest";
import { freeLocals } from "../../../src/core/ir/free-locals.ts";
import { bodyOfE } from "./lowered-program.ts";

/** The body of an operator with the parameters p, q and o(_), and its free locals in order of occurrence. */
const rows: readonly (readonly [body: string, free: readonly string[]])[] = [
  ["1", []],
  ["x", []],
  ["q + p + q", ["q", "p"]],
  ["o(p)", ["o", "p"]],
  ["Id(p)", ["p"]],
  ["\\A a \\in p : a = q", ["p", "q"]],
  ["\\E <<a, b>> \\in p : a = b", ["p"]],
  ["{a \\in {1} : a = q}", ["q"]],
  ["{a : a \\in {1}}", []],
  ["CHOOSE a : a = p", ["p"]],
  ["[a \\in {1} |-> a]", []],
  ["LET f[a \\in {1}] == f[a] IN f[p]", ["p"]],
  ["[q EXCEPT ![1] = @ + p]", ["q", "p"]],
  ["LET d == q c(a) == a + d IN c(p)", ["q", "p"]],
  ["On(LAMBDA a : a = p)", ["p"]],
  ["\\A a : a = p", ["p"]],
];

test.each(rows)("the free locals of %s", (text, expected) => {
  const { body } = bodyOfE(`EXTENDS Naturals\nVARIABLE x\nId(a) == a\nOn(a(_)) == a(1)\nE(p, q, o(_)) == ${text}`);
  expect([...freeLocals(body).values()].map((reference) => reference.name)).toEqual(expected);
});

test("a name that is bound outside a subexpression is free in it", () => {
  const { body } = bodyOfE("E == {a \\in {1} : \\A b \\in {2} : a = b}");
  const inner = body.kind === "filter" ? body.body : body;
  expect(freeLocals(inner).size).toBe(1);
  expect(freeLocals(body).size).toBe(0);
});
