import { expect, test } from "vitest";
import { makeFunction, makeRecord, makeSet, makeTuple, modelValue } from "../../../src/core/value/index.ts";
import { fromValueJson, toValueJson } from "../../../src/core/value/value-json.ts";

const [a, b] = [modelValue("a"), modelValue("b")];
/** Returns a new copy of a value with every kind in it. "$" and line breaks are special in the encoding. */
const nested = (): unknown =>
  makeRecord([
    ["$", makeFunction([[a, makeSet([1, 2n ** 70n])]])],
    ["text", makeTuple(["two\nlines", false, b, makeSet([])])],
  ]);

test("data with values of all kinds survives a round trip, and equal values are shared", () => {
  const data = { count: 2, none: null, states: [nested(), nested(), -(2n ** 60n)] };
  const read = fromValueJson<typeof data>(toValueJson(data, ["a", "b"]) ?? "");
  expect(read).toStrictEqual(data);
  expect(read.states[0]).toBe(read.states[1]);
});

test("data with a model value that the configuration does not name is rejected", () => {
  expect(toValueJson([nested()], ["a"])).toBeNull();
});
