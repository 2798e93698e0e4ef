import { expect, test } from "vitest";
import { certificateConfig } from "../../../src/certificate/validate/certificate-config.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { modelValue } from "../../../src/core/value/index.ts";

test("a value that the certificate declares as a constant is given once", () => {
  const { config } = parseConfig("CONSTANTS Value = {v1, v2}\n v1 = v1\n v2 = v2\nINIT Init\nNEXT Next\n", "Spec.cfg");
  const constants = [{ name: "v1", value: modelValue("v1") }];
  const text = certificateConfig({ constants, invariant: "Inductive", property: null }, config, {}, []);
  expect(text.split("\n").slice(0, 4)).toEqual(["CONSTANTS", "  Value = {v1, v2}", "  v2 = v2", "  v1 = v1"]);
});
