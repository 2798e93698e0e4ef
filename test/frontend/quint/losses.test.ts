// Quint's compiler flattens all modules into one. That can merge two definitions of the same name, and drop
// assumptions. `losses.qnt` has a main module for each case.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/index.ts";
import { hasQuint } from "./quint.ts";

const spec = fileURLToPath(new URL("losses.qnt", import.meta.url));

test.runIf(hasQuint).each([
  ["merged", ["error E291 Quint's compiler replaces 'h'"]],
  // both modules define `twice` alike, so merging it is harmless
  ["dropped", ["warning W290 the assumption '_'", "warning W290 the assumption 'isPositive'"]],
])("definitions that flattening loses in the module %s are reported", async (main, messages) => {
  const { diagnostics } = await readModel({ spec, main }, diskHost());
  expect(diagnostics.map(({ severity, code, message }) => `${severity} ${code} ${message}`)).toEqual(
    messages.map((message) => expect.stringContaining(message)),
  );
});
