// Overrides in a configuration, also behind an INSTANCE. The expected `summary` of a run is its exit code (0 for
// success, 12 for a violated invariant, 151 for a wrong configuration), followed by the codes of its diagnostics.
import { expect, test } from "vitest";
import { behaviour, run } from "./project.ts";

const disk = [
  "VARIABLE up",
  "Countable(S) == \\E f : f = S",
  "Flags == {}",
  "Init == up = {1, 2}",
  "Crash(d) == up' = up \\ {d}",
  "Next == UNCHANGED up \\/ \\E d \\in up : Crash(d)",
  "Up == up = {1, 2}",
  "Finite == Countable(up)",
  "Flagged == Up \\in Flags",
];

test.each<[entry: string, summary: string]>([
  ["Crash <- FALSE INVARIANT Up", "0"],
  ["Crash = FALSE INVARIANT Up", "0"],
  ["Crash <- [M] FALSE INVARIANT Up", "0"],
  ["Countable = TRUE Countable <- FALSE INVARIANT Finite", "12 W337"],
  ["Countable <- TRUE INVARIANT Finite", "0"],
  ["Flags <- BOOLEAN INVARIANT Flagged", "0"],
  ["Countable <- IsFiniteSet INVARIANT Finite", "0"],
  ["Countable <- Append", "151 E394"],
  ["Countable <- IsCountable", "151 E393"],
])("CONSTANT %s", async (entry, expected) => {
  const { summary } = await run({ "M.tla": disk, "M.cfg": `${behaviour} CONSTANT ${entry}` });
  expect(summary.replace(/ W(?:303|603)/g, "")).toBe(expected); // a constant invariant, an action never taken
});

const shop = [
  "EXTENDS Naturals",
  "VARIABLE paid",
  "Amounts == 1..2",
  "Spare == 0",
  "Init == paid = 0",
  "Next == paid' \\in Amounts",
];
const withInstance = ["VARIABLE paid", "INSTANCE Shop"];

// The invariant is violated exactly if the override of Amounts reaches Next. W339: an instance still uses the original
// definition. W340: nothing uses the replacement.
test.each<[lines: readonly string[], entry: string, summary: string, hint?: string]>([
  [withInstance, "Amounts <- More", "0 W339", "Amounts <- [Shop] More"],
  [withInstance, "Amounts <- [Shop] More", "12"],
  [withInstance, "Amounts = {9}", "0 W339", "Amounts = [Shop] {9}"],
  [withInstance, "Amounts = [Shop] {9}", "12"],
  [[...withInstance, "TypeOK == paid = 0 \\/ paid \\in Amounts"], "Amounts <- More INVARIANT TypeOK", "0 W339"],
  [["EXTENDS Shop"], "Amounts <- More", "12"],
  [["EXTENDS Shop"], "Spare <- More", "0 W340"],
  [["EXTENDS Shop", "S == INSTANCE Shop", "Wrapped == paid < 3 /\\ S!Next"], "Next <- Wrapped", "0"],
])("%j with %s", async (lines, entry, expected, hint) => {
  const { summary, diagnostics } = await run({
    "Shop.tla": shop,
    "M.tla": [...lines, "More == 1..9", "Inv == paid < 5"],
    "M.cfg": `${behaviour} INVARIANT Inv CONSTANT ${entry}`,
  });
  expect(summary).toBe(expected);
  if (hint !== undefined) expect(diagnostics[0].hint).toContain(hint);
});
