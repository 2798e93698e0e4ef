// A failure that is quoted through an operator argument shows the operands, not the operator's name.
import { expect, test } from "vitest";
import { explore, toText } from "../../../src/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const inner = (body: string): string => `---- MODULE Inner ----\nEXTENDS Naturals\n${body}\n====`;
const all = "\\A k \\in {1} : test(used[k], 0)";

test.each([
  ["Everywhere(Fits)", "", "used[1] + 1 <= 0"],
  ["Everywhere(<)", "", "used[1] < 0"],
  ["LET Own(a, b) == a < b IN Everywhere(Own)", "", "used[1] < 0"],
  ["LET Pass(op(_, _)) == Everywhere(op) IN Pass(Fits)", "", "used[1] + 1 <= 0"],
  ["LET I == INSTANCE Inner IN Everywhere(I!Below)", "Below(a, b) == a < b", "used[1] < 0"],
  [
    "LET I == INSTANCE Inner WITH test <- Fits IN I!All",
    `CONSTANT test(_, _)\nVARIABLE used\nAll == ${all}`,
    "used[1] + 1 <= 0",
  ],
])("%s", async (invariant, module, quoted) => {
  const lines = [
    "VARIABLE used",
    "Init == used = <<0>>",
    "Next == UNCHANGED used",
    "Fits(amount, limit) == amount + 1 <= limit",
    `Everywhere(test(_, _)) == ${all}`,
    `Inv == ${invariant}`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv", { "Inner.tla": inner(module) });
  expect(toText(await explore(model, { workers: 1 }), { color: false, width: 200 })).toContain(`fails  ${quoted}`);
});
