// The symbolic engines report an action as dead only if it is never taken.
import { expect, test } from "vitest";
import { check, induct, memoryHost, prove, readModel } from "../../src/index.ts";

/** Returns the messages of all warnings about dead actions (W603) from three symbolic engines, each of which must
 *  succeed. The cross-check throws if an action that they call dead is taken after all. */
async function deadActions(body: string) {
  const files = {
    "M.tla": `---- MODULE M ----\nEXTENDS Naturals\n${body}\n====`,
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE",
  };
  const model = await readModel({ spec: "M.tla" }, memoryHost(files));
  const answers = [
    await check(model, { engines: ["bounded"], length: 3 }),
    await prove(model),
    await induct(model, { candidate: ["Inv"] }),
  ];
  expect(answers.map(({ verdict }) => verdict.kind)).toEqual(["holds", "proved", "proved"]);
  return answers.flatMap(({ warnings }) => warnings.filter(({ code }) => code === "W603").map((w) => w.message)).join();
}

const declarations = "VARIABLE x\nInit == x = 0\nInv == x \\in 0..1\nFlip == x' = 1 - x\nBack == x = 1 /\\ x' = 0";

// Each row hides an action that is taken behind another construct.
test.each([
  "Act == <<Flip>>_x\nNext == Act",
  "Act == [Flip]_x\nNext == Act",
  "Act == x < 2 => Flip\nNext == Act",
  "Act == Flip \\cdot Flip\nNext == Act",
  "Act == x = 1 /\\ x' = 0\nNext == Flip \\cdot Back \\/ Flip \\/ Act",
  "Next == Flip \\cdot Back \\/ Back",
  "Next == Back \\/ [Flip]_x",
  "Act == /\\ Flip\nNext == Act",
  "Act == UNCHANGED x\nNext == Act",
  "Act(F(_)) == x' = F(x)\nNext == Act(LAMBDA n : 1 - n)",
  "Act(A) == x < 2 /\\ A\nNext == Act(Flip)",
  "RECURSIVE Act(_)\nAct(n) == n < 2 /\\ (Flip \\/ Act(n + 1))\nNext == Act(0)",
  "Act(n) == x = n /\\ Flip\nNext == Act(5) \\/ (LET A == Act(0) IN A)",
])("an action that is taken is not called dead: %s", async (text) => {
  expect(await deadActions(`${declarations}\n${text}`)).not.toContain("Act");
});

test("Next is not called dead in a spec without variables", async () => {
  expect(await deadActions("Init == TRUE\nNext == TRUE\nInv == 1 < 2")).toBe("");
});

test("a dead action is reported", async () => {
  expect(await deadActions(`${declarations}\nAct == x = 2 /\\ Flip\nNext == Flip \\/ Act`)).toContain("Act");
});
