import { expect, test } from "vitest";
import { evaluate, memoryHost, type PlainValue, readModel, toJavaScript } from "../../../src/index.ts";

async function converted(expression: string): Promise<PlainValue> {
  const host = memoryHost({
    "M.tla": "---- MODULE M ----\nEXTENDS Integers, TLC\nCONSTANT a\n====",
    "M.cfg": "CONSTANT a = a",
  });
  const { value } = await evaluate(await readModel({ spec: "M.tla" }, host), expression);
  if (value === null) throw new Error(`${expression} has no value`);
  return toJavaScript(value);
}

test.each<[string, PlainValue]>([
  ['<<TRUE, -3, "s", a>>', [true, -3, "s", "a"]],
  ["2^60", 2n ** 60n],
  ["{{}, {1, 2}}", new Set([new Set(), new Set([1, 2])])],
  ["[to |-> {a}, log |-> <<>>]", { to: new Set(["a"]), log: [] }],
  ["[i \\in 1..2 |-> i * i]", [1, 4]],
  ["[i \\in {0} |-> [n |-> i]]", new Map([[0, { n: 0 }]])],
  ["a :> 1", new Map([["a", 1]])],
  ['"__proto__" :> 1', JSON.parse('{"__proto__": 1}')],
])("%s", async (expression, expected) => {
  expect(await converted(expression)).toStrictEqual(expected);
});

test.each(['{a, "a"}', 'a :> 1 @@ "a" :> 2'])("%s loses no element silently", async (expression) => {
  await expect(converted(expression)).rejects.toThrow("the same name");
});
