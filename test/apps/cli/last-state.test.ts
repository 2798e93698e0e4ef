// A trace of changes ends with the values of its last state.
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const files = {
  "Bag.tla": module(
    "Bag",
    "EXTENDS Naturals",
    "VARIABLES n, seen",
    "Init == n = 0 /\\ seen = {}",
    "Next == n < 2 /\\ n' = n + 1 /\\ seen' = seen \\union {n}",
    "Few == seen # {0, 1}",
    "Low == n < 2",
    "Shown == [all |-> seen, count |-> n]",
  ),
  "Outer.tla": module("Outer", "VARIABLES k, met", "INSTANCE Bag WITH n <- k, seen <- met"),
  "Alias.cfg": "INIT Init NEXT Next INVARIANT Few ALIAS Shown",
};

test.for<[string, string | undefined]>([
  ["Bag.tla", "Last state\n  /\\ n = 2\n  /\\ seen = {0, 1}"],
  ["Bag.tla --inv Few", "Last state (the variables that Few reads)\n  seen = {0, 1}"],
  ["Outer.tla --inv Few", "Last state (the variables that Few reads)\n  met = {0, 1}"],
  ["Bag.tla --config Alias.cfg", "Last state\n  /\\ all = {0, 1}\n  /\\ count = 2"],
  ["Bag.tla --inv Low", undefined],
  ["Bag.tla --inv Few --full", undefined],
])("explore %s", async ([line, expected]) => {
  const { stdout } = await talus.run(["explore", ...line.split(" ")], files);
  expect(stdout).toContain("after 2 steps");
  expect(stdout.split("\n\n").find((paragraph) => paragraph.startsWith("Last state"))).toBe(expected);
});
