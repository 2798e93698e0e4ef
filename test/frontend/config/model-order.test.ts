import { expect, test } from "vitest";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { makeSet, modelValue } from "../../../src/core/value/construct.ts";
import { printValue } from "../../../src/core/value/print.ts";

test("model values are ordered as the config names them, whatever their names", () => {
  parseConfig("CONSTANTS S = {late, early, Num}\nT = {xylo, late, bass}\n", "Order.cfg");
  expect(printValue(makeSet(["bass", "Num", "xylo", "early", "late"].map(modelValue)))).toBe(
    "{late, early, Num, xylo, bass}",
  );
});
