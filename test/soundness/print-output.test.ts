// The output of Print and PrintT in each command.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import { dfs } from "../../src/commands/api/dfs.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { counterModel } from "./counter-model.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";

const behaviour = "INIT Init NEXT Next";
const next = "Next == x' = (x + 1) % 3";
const threeThreads: typeof explore = (model, options) => explore(model, { ...options, workers: 3 });

test("a model without behaviours prints its assumptions", async () => {
  const host = memoryHost({ "M.tla": "---- MODULE M ----\nEXTENDS TLC\nASSUME PrintT(2)\n====", "M.cfg": "" });
  const printed: string[] = [];
  await check(readModel({ spec: "M.tla" }, host), { onNote: (line) => printed.push(line) });
  expect(printed).toEqual(["2"]);
});

// Each command in a row must print exactly these lines: once for a constant expression, and once for each evaluation in
// a step.
test.each([
  { text: `ASSUME PrintT(7)\n${next}`, config: behaviour, lines: ["7"], commands: [check, threeThreads] },
  {
    text: "Size == Print(9, 3)\nNext == x' = (x + 1) % Size /\\ PrintT(x)",
    config: behaviour,
    lines: ["9  3", "0", "1", "2"],
    commands: [check, explore],
  },
  { text: "Next == x' = (x + 1) % TLCEval(Print(9, 3))", config: behaviour, lines: ["9  3"], commands: [explore] },
  { text: `${next} /\\ PrintT(5)`, config: behaviour, lines: ["5", "5", "5"], commands: [explore] },
  {
    text: `${next} /\\ PrintT(x)\nSafe == x < 2`,
    config: `${behaviour} INVARIANT Safe`,
    lines: ["0", "1"],
    commands: [check, explore, dfs],
  },
])("$text prints $lines", async ({ text, config, lines, commands }) => {
  for (const command of commands) {
    const printed: string[] = [];
    await command(counterModel(text, config), { onNote: (line) => printed.push(line) });
    expect(printed, command.name).toEqual(lines);
  }
});
