// Facts about the command line of a build, which `interface.test.ts` compares with those of the last release.
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Build, Fact } from "./facts.ts";

const run = ({ command }: Build, line: string, cwd?: string): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [command, ...line.split(" ")], { cwd, encoding: "utf8", env: { NO_COLOR: "1" } });

/** A line of the help such as `  -k, --length K  text`. The groups are the alias, flag, value and text. */
const optionLine = /^ {2}(?:(-\w), )?(--[\w-]+)( \S+)? {2}(.*)/gm;

/** Returns the commands, their flags, and the aliases and choices of flags. They are read from the help, which is
 *  generated from the same table as the parser. */
export function flagFacts(build: Build): readonly Fact[] {
  const help = (line: string): string => run(build, line).stdout.replace(/\n {4,}/g, " "); // joins wrapped lines
  const commands = [...help("--help").matchAll(/^ {2}([a-z][a-z-]*) {2}/gm)].map(([, name]) => name);
  return commands.flatMap((command) =>
    [...help(`${command} --help`).matchAll(optionLine)].flatMap((match) => optionFacts(command, match)),
  );
}

/** Returns the facts in a match of `optionLine`. A flag that takes a value is recorded as `--flag=`. */
function optionFacts(command: string, [, alias, flag, value, text]: RegExpMatchArray): readonly Fact[] {
  const choices = /: ([\w-]+(?:, [\w-]+)+) \(default/.exec(text)?.[1].split(", ") ?? [];
  const isList = value?.endsWith(",...") === true;
  const statements = [...(alias === undefined ? [] : [alias]), ...(isList ? ["list"] : []), ...choices];
  return [
    [`talus ${command}`, value === undefined ? flag : `${flag}=`],
    ...statements.map((statement): Fact => [flag, statement]),
  ];
}

const files: Readonly<Record<string, string>> = {
  "M.tla": String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 4
Stop == x < 3 /\ x' = x + 1
Few == x \in 0..2
Fine == x \in 0..3
Broken == <<1>>[x] = 1
Wrong == x' = <<1>>[x]
Live == <>(x = 3)
BrokenStep == [][<<1>>[x] = x']_x
Loud == x < 2 \/ Assert(FALSE, "loud")
====`,
  "M.cfg": "INIT Init NEXT Next INVARIANT Fine",
  "Odd.tla": "---- MODULE Odd ----\nASSUME 1 = 2\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====",
  "Count.tla": "---- MODULE Count ----\n(* --algorithm count { variable x = 0; { skip } } *)\n====",
  "Bad.tla": "---- MODULE Bad ----\nA == foo\n====",
  "good.itf.json": '{"vars":["x"],"states":[{"x":{"#bigint":"0"}},{"x":{"#bigint":"1"}}]}',
  "bad.itf.json": '{"vars":["x"],"states":[{"x":{"#bigint":"0"}},{"x":{"#bigint":"2"}}]}',
  "bad.ndjson": '{"x":1}\n{"x":3}\n',
};

/** Command lines that produce every verdict but "disagree" and every exit code but 255. Those two need a bug. */
const lines: readonly string[] = [
  "test",
  "check M.tla --inv Few",
  "check M.tla --inv Gone",
  "check M.tla --no-such-flag",
  "check Bad.tla",
  "explore M.tla",
  "explore Odd.tla",
  "explore M.tla --next Stop",
  "explore M.tla --temporal Live",
  "explore M.tla --inv Loud",
  "explore M.tla --next Wrong",
  "explore M.tla --inv Broken",
  "explore M.tla --temporal BrokenStep",
  "prove M.tla",
  "induct M.tla --inv Fine",
  "induct M.tla --inv Few",
  "simulate M.tla --walks 1",
  "dfs M.tla --inv Few",
  "compare M.tla --inv Few",
  "replay good.itf.json M.tla",
  "replay bad.itf.json M.tla",
  "trace M.tla bad.ndjson",
  "gen-tests M.tla",
  "explain M.tla --inv Few",
  "export M.tla --out model",
  "parse M.tla",
  "eval 1..3",
  "init Odd.tla",
  "translate Count.tla",
];

/** The exit codes, verdicts and JSON fields of real runs. */
export function runFacts(build: Build): readonly Fact[] {
  const folder = mkdtempSync(join(tmpdir(), "talus-released-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return lines.flatMap((line): readonly Fact[] => {
      const { status, stdout } = run(build, `${line} --json`, folder);
      const report: Readonly<Record<string, unknown>> = JSON.parse(stdout);
      const [command] = line.split(" ");
      // The details of `check` depend on which engine finishes first.
      const fields = fieldsOf(report, command === "check" ? 1 : 2);
      return [
        [line, `exit ${status}`],
        [line, `verdict ${report["verdict"]}`],
        ...fields.map((field): Fact => [`${command} --json`, field]),
      ];
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Lists the fields of a JSON value as `a` and `a.b`, down to `depth` levels. The contents of `stats` and `warnings`
 *  are left out. */
function fieldsOf(value: unknown, depth: number): readonly string[] {
  if (depth === 0 || typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, depth));
  return Object.entries(value).flatMap(([name, field]) => [
    name,
    ...(name === "stats" || name === "warnings" ? [] : fieldsOf(field, depth - 1)).map((inner) => `${name}.${inner}`),
  ]);
}
