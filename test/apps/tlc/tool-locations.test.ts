// With `-tool`, errors have locations in the forms that the TLA+ extension for VS Code reads.
import { basename } from "node:path";
import { expect, test } from "vitest";
import { module } from "../cli/talus.ts";
import { enterFolder, type Files, read } from "../in-folder.ts";
import { tlc } from "./run-line.ts";

/** Returns `FILE: TEXT` for a range within one line, whose columns count from 1 and include the last. */
function quote(path: string | undefined, [line, from, , to]: readonly number[]): string {
  if (path === undefined) return "no file";
  return `${basename(path)}: ${read(path)
    .split("\n")
    [line - 1].slice(from - 1, to)}`;
}

/**
 * Reads the output by the extension's rules. Between the messages 2220 and 2219, a line that holds only a range, after
 * "*** Errors:", is marked in the module that was processed last. In a later error or warning, a range in the form of
 * the call stack becomes a link. Both need a line "Parsing file" for the module.
 */
function locationsIn(output: string): { readonly marks: readonly string[]; readonly links: readonly string[] } {
  const [, sany, rest] = output.split(/@!@!@ENDMSG 2220 @!@!@|@!@!@STARTMSG 2219:0 @!@!@/);
  const paths = new Map<string, string>();
  const marks: string[] = [];
  let current: string | undefined;
  let isAmongErrors = false;
  for (const line of sany.split("\n")) {
    const [, parsed] = line.split(/^Parsing file /);
    const [, processed] = line.split(/^Semantic processing of module /);
    if (parsed !== undefined) paths.set(basename(parsed, ".tla"), parsed);
    current = parsed ?? (processed === undefined ? current : paths.get(processed));
    isAmongErrors ||= line.startsWith("*** Errors:");
    const numbers = line.match(/\d+/g)?.map(Number) ?? [];
    const isRange = /^line N, col N to line N, col N of module \w+$/.test(line.replaceAll(/\b\d+\b/g, "N"));
    if (isAmongErrors && isRange) marks.push(quote(current, numbers));
  }
  const problems = rest.match(/STARTMSG \d+:[13] .*?ENDMSG/gs)?.join("\n") ?? "";
  const ranges = [...problems.matchAll(/Line (\d+), column (\d+) to line (\d+), column (\d+) in (\w+)$/gm)];
  return { marks, links: ranges.map((range) => quote(paths.get(range[5]), range.slice(1, 5).map(Number))) };
}

const files = (step: string, helper: string): Files => ({
  "Gauge.cfg": "INIT Init NEXT Next",
  "Gauge.tla": module("Gauge", "EXTENDS Parts", "VARIABLE g", "Init == g = 0", `Next == ${step}`),
  "Parts.tla": module("Parts", "EXTENDS Integers, Sequences, TLC", helper),
});

test.each<[step: string, helper: string, exitCode: number, marks: string[], links: string[]]>([
  ["g' = height + width", "", 150, ["Gauge.tla: height", "Gauge.tla: width"], []],
  ["g' = 1", "Half == depth \\div 2", 150, ["Parts.tla: depth"], []],
  ["g' = )", "", 150, ["Gauge.tla: )"], []],
  ["g' = 1", "Half == ]", 150, ["Parts.tla: ]"], []],
  ["g' = First(<<>>)", "First(s) == Head(s)", 75, [], ["Gauge.tla: First(<<>>)", "Parts.tla: Head(s)"]],
  ["g' = 1 /\\ Assert(g = 0, 7)", "", 14, [], ["Gauge.tla: Assert(g = 0, 7)"]],
  ["g' = 1", "ASSUME 1 \\div 0 = 1", 10, [], ["Parts.tla: 1 \\div 0"]],
  ["g' = Up(g)", "RECURSIVE Up(_) Up(n) == Up(n + 1)", 20, [], ["Parts.tla: Up(n + 1)"]],
])("Next == %s, with %j", async (step, helper, exitCode, marks, links) => {
  enterFolder(files(step, helper));
  const { code, output } = await tlc("-tool Gauge");
  expect({ code, ...locationsIn(output) }).toEqual({ code: exitCode, marks, links });
  expect(output).toMatch(/STARTMSG \d+:1 /);
});
