// How `induct` treats an ASSUME that cannot be enumerated.
import { expect, test } from "vitest";
import { explore } from "../../../src/commands/api/index.ts";
import { induct } from "../../../src/commands/api/induct.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const model = (assumption: string, next = "\\E s \\in Seat : x' = s"): ReturnType<typeof modelOfLines> =>
  modelOfLines(
    [
      "CONSTANT Seat",
      `ASSUME A == ${assumption}`,
      "VARIABLE x",
      "Init == x = 1",
      `Next == ${next}`,
      "Inv == x \\in Seat",
    ],
    "INIT Init NEXT Next CONSTANT Seat = {1, 2, 3}",
  );

const options = { candidate: ["Inv"], workers: 1 };
/** Neither can be enumerated. Z3 decides the first, but not the second. */
const numbered = "\\E n \\in Nat : Seat = 1..n";
const undecided = '\\A s \\in STRING : s # "" \\/ s = ""';

test.each([
  { assumption: numbered, verdict: "proved", status: "proved", warnings: [] },
  { assumption: "\\E n \\in Nat : Seat = 2..n", verdict: "assumption", status: "violated", warnings: [] },
  { assumption: undecided, verdict: "proved", status: "unchecked", warnings: ["W777"] },
  { assumption: `(${undecided}) /\\ 4 \\in Seat`, verdict: "assumption", status: "violated", warnings: [] },
  { assumption: "1 \\div 0 = 1", verdict: "assumption", status: "violated", warnings: [] },
])("ASSUME $assumption is $status", async (expected) => {
  const { verdict, obligations, warnings } = await induct(model(expected.assumption), options);
  const assumption = obligations?.find(({ name }) => name === "A");
  expect(verdict.kind).toBe(expected.verdict);
  expect(assumption?.result.status).toBe(expected.status);
  expect(warnings.map(({ code }) => code)).toEqual(expected.warnings);
  expect(assumption?.required).toBe(expected.status !== "unchecked");
});

test("an unchecked assumption is not a hypothesis", async () => {
  const { verdict } = await induct(model('\\A s \\in STRING : s = ""', "x' = 4"), options);
  expect(verdict.kind).toBe("violated");
});

test("explore still stops at an assumption that it cannot enumerate, as TLC does", async () => {
  expect((await explore(model(numbered), { workers: 1 })).verdict.kind).toBe("assumption");
});
