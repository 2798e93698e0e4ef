// A spec may end the search with TLCSet("exit", TRUE). Its POSTCONDITION is then decided, and nothing else is.
import { expect, test } from "vitest";
import { exitCodeOf } from "../../src/commands/answer/index.ts";
import { check, dfs, explore } from "../../src/commands/api/index.ts";
import { closingMessages } from "../../src/apps/tlc/count-messages.ts";
import { endingOf } from "../../src/apps/tlc/ending.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { toText } from "../../src/commands/report/index.ts";

const spec = String.raw`---- MODULE Count ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = x + 1
Stop == x = 3 => TLCSet("exit", TRUE)
Reached == TLCGet("stats").diameter = 4
Missed == TLCGet("stats").diameter = 5
Small == x < 9
Grows == <>(x = 9)
====`;

const modelOf = (config: string): Model =>
  readModel(
    { spec: "Count.tla" },
    memoryHost({ "Count.tla": spec, "Count.cfg": `INIT Init NEXT Next CONSTRAINT Stop ${config}` }),
  );

const off = "CHECK_DEADLOCK FALSE";

test.each<[config: string, exitCode: number, postcondition: string | undefined]>([
  [`${off} POSTCONDITION Reached`, 0, "proved"],
  [`${off} POSTCONDITION Missed`, 10, "violated"],
  ["POSTCONDITION Reached", 20, "proved"],
  [`${off} POSTCONDITION Reached INVARIANT Small`, 20, "proved"],
  [`${off} POSTCONDITION Reached PROPERTY Grows`, 20, "proved"],
  [off, 20, undefined],
])("%s exits with %i", async (config, exitCode, postcondition) => {
  const model = modelOf(config);
  const answers = [await explore(model), await dfs(model), await check(model, { engines: ["explore"] })];
  for (const answer of answers) {
    const status = answer.obligations?.find(({ kind }) => kind === "postcondition")?.result.status;
    expect([exitCodeOf(answer), status]).toEqual([exitCode, postcondition]);
    expect(answer.verdict).not.toMatchObject({ complete: true });
  }
});

test("the portfolio reports the postcondition, and claims no depth", async () => {
  const answer = await check(modelOf(`${off} POSTCONDITION Reached`), { workers: 1 });
  expect(exitCodeOf(answer)).toBe(0);
  expect(toText(answer, { color: false, width: 120 })).toMatch(/^The postcondition holds; the spec ended the search/);
});

test.each([off, "INVARIANT Small"])("`talus tlc` prints TLC's success and depth with %s", async (more) => {
  const answer = await explore(modelOf(`POSTCONDITION Reached ${more}`));
  const { code, messages } = endingOf(answer, false);
  const output = [...messages, ...closingMessages(answer, false)].map(({ text }) => text).join("\n");
  expect(code).toBe(0);
  expect(output).toMatch(/^Model checking completed. No error has been found.*graph search is 4\./s);
  expect(output.includes("This is not a proof")).toBe(more !== off);
});
