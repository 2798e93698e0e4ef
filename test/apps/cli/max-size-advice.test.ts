// An induction that holds only up to a size says how to raise it.
import { expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { induct } from "../../../src/commands/api/index.ts";
import { unknownAdvice } from "../../../src/apps/cli/unknown-advice.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

test("the advised --max-size finds a counterexample that needs five elements", async () => {
  const model = modelOfLines(
    [
      "VARIABLES queue, last",
      "Init == queue = <<>> /\\ last = 1",
      "Next == \\/ queue' = Append(queue, 1) /\\ last' = last",
      "        \\/ Len(queue) = 5 /\\ last' = queue[5] /\\ queue' = <<>>",
      "Inv == queue \\in Seq(Nat) /\\ last \\in Nat /\\ last # 0",
    ],
    "INIT Init NEXT Next",
  );
  const answer = await induct(model, { candidate: ["Inv"] });
  expect(answer.verdict.kind === "unknown" && unknownAdvice(answer, answer.verdict, {})).toMatch(/--max-size 6$/);
  expect(exitCodeOf(await induct(model, { candidate: ["Inv"], maxSize: 6 }))).toBe(12);
});
