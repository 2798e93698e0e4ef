// How `induct` treats an ASSUME that cannot be enumerated.
import { expect, test } from "vitest";
import { explore } from "../../../src/api/index.ts";
import { induct } from "../../../src/api/induct.ts";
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
const numbered = "\\E n \\in Nat : Seat = 1..n";
const undecided = '\\A s \\in STRING : s # "" \\/ s = ""';

test.each([
  [numbered, "proved", "proved", []],
  ["\\E n \\in Nat : Seat = 2..n", "assumption", "violated", []],
  [undecided, "proved", "unchecked", ["W777"]],
  [`(${undecided}) /\\ 4 \\in Seat`, "assumption", "violated", []],
  ["1 \\div 0 = 1", "assumption", "violated", []],
])("ASSUME %s: %s", async (assumption, kind, status, codes) => {
  const { verdict, obligations, warnings } = await induct(model(assumption), options);
  const own = obligations?.find(({ name }) => name === "A");
  expect([verdict.kind, own?.result.status, warnings.map(({ code }) => code)]).toEqual([kind, status, codes]);
  expect(own?.required).toBe(status !== "unchecked");
});

test("an unchecked assumption is not a hypothesis", async () => {
  const { verdict } = await induct(model('\\A s \\in STRING : s = ""', "x' = 4"), options);
  expect(verdict.kind).toBe("violated");
});

test("explore still stops at an assumption that it cannot enumerate, as TLC does", async () => {
  expect((await explore(model(numbered), { workers: 1 })).verdict.kind).toBe("assumption");
});
