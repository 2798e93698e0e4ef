import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readSpec } from "../../../src/commands/api/read-spec.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { check } from "../../../src/index.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();

const dial = `module dial {
  var x: int
  action init = x' = 0
  action add(n: int): bool = x' = (x + n) % 5
  action step = any { add(1), init }
  val two = x == 2
}`;

function read(witnesses: readonly string[]) {
  const spec = join(temporaryFolder({ "dial.qnt": dial }), "dial.qnt");
  return readSpec({ spec }, diskHost(), { options: { workers: 1, witnesses } });
}

describe.runIf(hasQuint)("the witnesses of a Quint spec", () => {
  test("may be Quint, TLA+, or the name of an action with parameters", async () => {
    const { model, options } = await read(["two", "x = 3", "add"]);
    const { details } = await check(model, options);
    expect(details.witnesses?.map(({ status }) => status)).toEqual(["reached", "reached", "reached"]);
  });

  test("get Quint's error if they are not TLA+", async () => {
    const { model } = await read(["x == tow"]);
    expect(model.diagnostics).toMatchObject([{ code: "E290", message: expect.stringContaining("tow") }]);
  });
});
