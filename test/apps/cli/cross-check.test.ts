import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const files = {
  "M.tla": module("M", "VARIABLE x", "Init == x = TRUE", "Next == x' = ~x", "Inv == x \\in BOOLEAN"),
  "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
};

test.each(["check --engine bounded", "prove", "induct --inv Inv"])("%s honours --no-cross-check", async (command) => {
  const statsOf = async (...flags: readonly string[]): Promise<unknown> =>
    JSON.parse((await talus.run([...command.split(" "), "M.tla", "--json", ...flags], files)).stdout).stats;
  expect(await statsOf()).toHaveProperty("crossCheckedStates");
  expect(await statsOf("--no-cross-check")).not.toHaveProperty("crossCheckedStates");
});
