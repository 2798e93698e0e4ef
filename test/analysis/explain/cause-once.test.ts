import { expect, test } from "vitest";
import { explore } from "../../../src/commands/api/index.ts";
import { causeOf } from "../../../src/commands/report/text/cause-text.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

test("the cause of a deadlock is computed once, however often it is printed", async () => {
  const model = modelOfLines(
    ["VARIABLE x", String.raw`Init == x = 0  Next == x < 2 /\ x' = x + 1`],
    "INIT Init NEXT Next",
  );
  const answer = await explore(model, { workers: 1 });
  const print = () => {
    const worked = workwatch();
    const cause = answer.verdict.kind === "deadlock" && causeOf(answer.verdict, answer, { color: false, width: 80 });
    return { text: JSON.stringify(cause), hasWorked: worked() > 0 };
  };
  const first = print();
  expect(first).toEqual({ text: expect.stringContaining("x < 2"), hasWorked: true });
  expect(print()).toEqual({ ...first, hasWorked: false });
});
