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
  expect(diagnostics.map((one) => `${one.severity} ${one.code} ${one.message}`)).toEqual(
    messages.map((one) => expect.stringContaining(one)),
  );
});
