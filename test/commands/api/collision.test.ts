// `check` prints the chance of a fingerprint collision once it is worth a second run.
import { expect, test } from "vitest";
import { searchNotes } from "../../../src/commands/report/text/state-report.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { explore } from "../portfolio/alone.ts";

test.each([
  [1e8, ""],
  [2e8, "Probability of a fingerprint collision: 0.1 %. A run with another --seed has other fingerprints.\n"],
  [1e9, "Probability of a fingerprint collision: 2.7 %. A run with another --seed has other fingerprints.\n"],
])("a success with %d states", async (distinct, expected) => {
  const answer = await explore(modelOfLines(["VARIABLE x", "Init == x = 0", "Next == x' = x"], "INIT Init NEXT Next"));
  const search = answer.details.search && { ...answer.details.search, distinct };
  expect(searchNotes({ ...answer, details: { search } })).toBe(expected);
});
