// Only the command's own thread has the deep stack, and the trial of the explicit search.
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

test("check reports an endless recursion without starting the other engines", async () => {
  const lines = ["EXTENDS Integers", "VARIABLE n", "RECURSIVE Odd(_)", "Odd(k) == k = 1 \\/ Odd(k - 2)"];
  const files = { "M.tla": module("M", ...lines, "Init == n = 3", "Next == Odd(n) /\\ n' = n") };
  const { code, stdout } = await talus.run(["check", "M.tla", "--json"], files);
  expect(code).toBe(20);
  expect(JSON.parse(stdout)).toMatchObject({
    reason: "incomplete: the recursion is too deep in Odd, in the state [n |-> 3]",
    engines: [{ engine: "explore" }],
  });
});
