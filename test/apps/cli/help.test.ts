// The help texts agree with the command and option tables.
import { expect, test } from "vitest";
import type { CommandName } from "../../../src/commands/answer/index.ts";
import { type Request, readArguments } from "../../../src/apps/cli/arguments.ts";
import { commands } from "../../../src/apps/cli/commands.ts";
import { commandWord } from "../../../src/apps/cli/command-word.ts";
import { completionScript } from "../../../src/apps/cli/completion.ts";
import { exitCodesText, helpText } from "../../../src/apps/cli/help.ts";
import { optionsOf } from "../../../src/apps/cli/options.ts";

const names = Object.keys(commands) as CommandName[];
const read = (line: string): Request => readArguments(line.split(" "), names);

test("the help lists every command within 46 lines of 80 columns", () => {
  const lines = helpText(null, false, 80).trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(46);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const listed = lines.flatMap((line) => /^ {2}(\S+)/.exec(line)?.[1] ?? []);
  expect(listed.sort()).toEqual([...names.map(commandWord), "tlc", "apalache", "quint"].sort());
});

test("the help leads with the main commands, and lists the options that tune an engine apart", () => {
  const namesUnder = (heading: string, text: string) =>
    text
      .split(`${heading}\n`)[1]
      .split("\n\n")[0]
      .match(/(?<=^ {2})\S+/gm);
  const general = helpText(null, false, 80);
  expect(general.split("\n")[3]).toBe("Main commands");
  expect(namesUnder("Main commands", general)).toEqual(["check", "prove", "induct", "compare", "test", "tlc"]);
  expect(namesUnder("Engine tuning", helpText("check", false, 80))).toEqual(
    expect.arrayContaining(["--solver", "--compile"]),
  );
});

test.each(names)("the help of %s lists exactly its options", (name) => {
  const listed = [...helpText(name, false, 80).matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, option]) => option);
  expect(listed).toEqual(optionsOf(name).map(([option]) => option));
});

test.each<[command: CommandName, helpLine: RegExp]>([
  ["check", /--length K .*\(default: no bound, .*\)$/m],
  ["check", /--inv EXPR.*--invariant.*\n.*--temporal EXPR.*--property/],
  ["induct", /--length K .*k-induction.*\(default 1\)$/m],
  ["merge", /^Usage: talus merge DIR \[options\]$/m],
  ["lsp", /^Usage: talus lsp \[options\]$/m],
  ["tests", /^Usage: talus gen-tests SPEC.tla/m],
])("the help of %s has its own operands and defaults", (name, expected) => {
  expect(helpText(name, false, 200)).toMatch(expected);
});

test("talus help exit-codes lists the exit codes", () => {
  expect(read("help exit-codes")).toEqual({ kind: "exit-codes" });
  expect(exitCodesText(false, 80)).toMatch(/^ {2}11 +deadlock$/m);
});

test("the command that generates tests is gen-tests alone", () => {
  expect(() => read("tests M.tla")).toThrow("unknown command 'tests'");
  expect(read("help gen-tests")).toMatchObject({ command: "tests" });
  expect(completionScript("bash")).toMatch(/gen-tests\) words=".*--cover/);
});

test.each<[line: string, hint: string]>([
  ["check M.tla --depth 5", "did you mean --length 5?"],
  ["simulate M.tla --depth=50", "did you mean --length 50?"],
  ["explore M.tla --length 5", "did you mean --depth 5?"],
  ["gen-tests M.tla -k 5", "did you mean --depth 5?"],
  ["prove M.tla --depth 5", "it applies to explore, gen-tests"],
  ["gentests M.tla", "did you mean talus gen-tests?"],
])("talus %s: %s", (line, hint) => {
  expect(() => read(line)).toThrow(expect.objectContaining({ hint }));
});
