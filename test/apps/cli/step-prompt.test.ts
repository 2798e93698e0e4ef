// The operands of `talus step` and `talus eval`, and the prompt of `talus step`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { expect, test } from "vitest";
import { readArguments } from "../../../src/apps/cli/arguments.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import type { Settings } from "../../../src/apps/cli/settings.ts";
import { promptForSteps } from "../../../src/apps/cli/step-prompt.ts";
import { processTerminal } from "../../../src/apps/cli/terminal.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { module } from "./talus.ts";

function settingsOf(words: readonly string[]): Settings {
  const request = readArguments(words, ["step", "eval"]);
  if (request.kind !== "run") throw new Error("expected a run");
  return readOptions(request.command, request.operands, request.given);
}

test.each<[line: string, spec: string, trace: string | undefined, rest: string[]]>([
  ["step M.tla A 2", "M.tla", undefined, ["A", "2"]],
  ["step M.tla t.json A", "M.tla", "t.json", ["A"]],
  ["step M.tla T.JSON", "M.tla", "T.JSON", []],
  ["step t.itf.json M.tla A", "M.tla", "t.itf.json", ["A"]],
  ["step quint.json t.json", "quint.json", "t.json", []],
  ["eval x M.tla t.json", "M.tla", "t.json", ["x"]],
  ["eval t.itf.json M.tla x", "M.tla", "t.itf.json", ["x"]],
  ["eval Config.json M.tla", "M.tla", undefined, ["Config.json"]],
])("talus %s", (line, spec, trace, rest) => {
  const { request, options, steps, expression } = settingsOf(line.split(" "));
  expect([request.spec, options.trace, expression === "" ? steps : [expression]]).toEqual([spec, trace, rest]);
});

const dial = module(
  "Dial",
  "EXTENDS Naturals, TLC",
  "VARIABLE n",
  "Init == n = 0",
  'Up == Assert(n < 9, "too far") /\\ n\' \\in {n + 1, n + 9}',
  "save == n = 1 /\\ n' = 5",
  "Next == Up \\/ save",
);

/** Types the lines, in which `@` is the folder of the spec. Returns the output, and the values of the saved behaviour. */
async function session(operands: string, lines: readonly string[]) {
  const states = [0, 1, 10].map((n) => ({ n }));
  const folder = temporaryFolder({ "Dial.tla": dial, "t.json": JSON.stringify({ vars: ["n"], states }) });
  const settings = settingsOf(`step @/Dial.tla ${operands}`.split(" ").map((word) => word.replace("@", folder)));
  let output = "";
  const print = (text: string): void => {
    output += text;
  };
  const { signal } = new AbortController();
  const input = Readable.from(lines.map((line) => `${line.replace("@", folder)}\n`));
  const terminal = { ...processTerminal(), color: false, print, tell: print };
  const code = await promptForSteps(
    settings,
    terminal,
    { soon: signal, now: signal },
    { input, output: new PassThrough() },
  );
  const saved: { states: { n: { "#bigint": string } }[] } = JSON.parse(
    readFileSync(join(folder, "Dial_Steps.itf.json"), "utf8"),
  );
  return { code, output, values: saved.states.map(({ n }) => Number(n["#bigint"])) };
}

test("the prompt takes steps, undoes them, and survives mistakes", async () => {
  const lines = ["undo", "Up", "Upp", "Up#2", ":undo", "1", "", "save", "save @", "quit", "1"];
  const { code, output, values } = await session("--quiet", lines);
  expect(output).toMatch(/no step to undo[^]*Up fits 2 steps[^]*unknown name 'Upp'[^]*too far[^]*Wrote Dial_Steps/);
  expect([code, values]).toEqual([0, [0, 1, 5]]);
});

test("undo goes back into a saved trace that ends in an error, and --out saves at the end of the input", async () => {
  const { code, values } = await session("@/t.json --out @", ["undo", "Up#1"]);
  expect([code, values]).toEqual([0, [0, 1, 2]]);
});

test("the prompt evaluates expressions and lists the steps, without repeating the state", async () => {
  const { output, values } = await session("--out @", ["Up#1", "<<n, n + 1>>", "n' = 7", "steps", "?", "q", "1"]);
  expect(output).toMatch(/\n<<1, 2>>\nNo step .* satisfies n' = 7\.\s+State 2: Up\n +STEP, NUMBER/);
  expect(output).toContain("\nDisabled: save. Type one to see why.\n");
  expect(values).toEqual([0, 1]);
});
