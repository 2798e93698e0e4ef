import { expect, test } from "vitest";
import { certificateConfig } from "../../../src/proofs/certificate/validate/certificate-config.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { modelValue } from "../../../src/core/value/index.ts";

// A certificate declares the model values that it mentions as constants, and its configuration must assign them.
test("a model value that both the certificate and the user's configuration assign is assigned only once", () => {
  const { config } = parseConfig("CONSTANTS Value = {v1, v2}\n v1 = v1\n v2 = v2\nINIT Init\nNEXT Next\n", "Spec.cfg");
  const constants = [{ name: "v1", value: modelValue("v1") }];
  const text = certificateConfig({ constants, invariant: "Inductive", property: null }, config, {}, []);
  expect(text.split("\n").slice(0, 4)).toEqual(["CONSTANTS", "  Value = {v1, v2}", "  v2 = v2", "  v1 = v1"]);
});
