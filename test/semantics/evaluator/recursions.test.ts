// A recursion that overflows the call stack is reported with its operator, its location and the state.
import { expect, test } from "vitest";
import { check, explore } from "../../../src/commands/api/index.ts";
import { unknownAdvice } from "../../../src/apps/cli/unknown-advice.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const definitions = [
  "VARIABLE x",
  "RECURSIVE Sum(_), Up(_), Even(_)",
  "Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)",
  "Up(n) == IF Sum(40) > n + x THEN Up(n - 1) ELSE 0",
  "Even(k) == k = 0 \\/ (k # 1 /\\ Even(k - 2))",
  "f[n \\in Nat] == f[n + 1] + 1",
  "I == INSTANCE Lib",
];
const library = "---- MODULE Lib ----\nEXTENDS Integers\nRECURSIVE Far(_)\nFar(n) == n < 0 \\/ Far(n + 1)\n====";

test.each<[start: string, step: string, invariant: string, where: string, call: string]>([
  ["TRUE", "Even(x)", "TRUE", "in Even, in the state [x |-> 4]", "Even(k - 2)"],
  ["TRUE", "TRUE", "x = 4 \\/ Up(0) = 0", "in Up, in the state [x |-> 5]", "Up(n - 1)"],
  ["TRUE", "f[x] > 0", "TRUE", "in f, in the state [x |-> 4]", "f[n + 1]"],
  ["TRUE", "TRUE", "LET RECURSIVE L(_) L(n) == n > 0 /\\ L(n + 1) IN L(x)", "in L, in the state [x |-> 4]", "L(n + 1)"],
  ["TRUE", "TRUE", "I!Far(x)", "in I!Far, in the state [x |-> 4]", "Far(n + 1)"],
  ["Sum(-1) = 0", "TRUE", "TRUE", "in Sum", "Sum(n - 1)"],
])("Init with %s, Next with %s and the invariant %s", async (start, step, invariant, where, call) => {
  const model = modelOfLines(
    [...definitions, `Init == x = 4 /\\ ${start}`, `Next == ${step} /\\ x' = 5`, `Inv == ${invariant}`],
    "INIT Init NEXT Next INVARIANT Inv",
    { "Lib.tla": library },
  );
  const { verdict } = await explore(model, { workers: 1 });
  expect(verdict).toMatchObject({ kind: "unknown", detail: `the recursion is too deep ${where}` });
  const span = verdict.kind === "unknown" ? verdict.span : undefined;
  expect(model.sources.get(span?.file ?? "")?.slice(span?.start, span?.end)).toBe(call);
});

test("check reports the recursion of the explicit search, and advises no longer run", async () => {
  const lines = [...definitions, "Init == x = 4", "Next == Even(x) /\\ x' = x"];
  const answer = await check(modelOfLines(lines, "INIT Init NEXT Next", { "Lib.tla": library }), { workers: 1 });
  const { verdict } = answer;
  expect(verdict).toMatchObject({ detail: "the recursion is too deep in Even, in the state [x |-> 4]" });
  expect(verdict.kind === "unknown" && unknownAdvice(answer, verdict, {})).toContain("base case");
});
