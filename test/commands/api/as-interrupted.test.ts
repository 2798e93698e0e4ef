import { expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { asInterrupted } from "../../../src/commands/api/as-interrupted.ts";
import { explore } from "../../../src/commands/api/explore.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

test.each([
  ["a bounded success becomes unknown", "x + 1", 9, 20, { kind: "unknown", reason: "interrupted", depth: 3 }],
  ["a complete answer stands", "1 - x", 9, 0, { kind: "holds", complete: true }],
  ["an error stands", "x + 1", 2, 12, { kind: "violated" }],
])("after an interruption, %s", async (_, next, max, code, verdict) => {
  const lines = ["VARIABLE x", "Init == x = 0", `Next == x' = ${next}`, `Low == x < ${max}`];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Low");
  const answer = asInterrupted(await explore(model, { depth: 3, workers: 1 }));
  expect([exitCodeOf(answer), answer]).toMatchObject([code, { verdict }]);
});
