// Every option that a command accepts changes what the command does, or gets a warning. The pairs of command and option
// come from the option table, so a new pair fails here until it has an effect and an example.
import { mkdtempSync, readdirSync, readFileSync, rmSync, mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CommandName } from "../../../src/commands/answer/index.ts";
import { readArguments } from "../../../src/apps/cli/arguments.ts";
import { commandWord } from "../../../src/apps/cli/command-word.ts";
import { commands } from "../../../src/apps/cli/commands.ts";
import { optionsOf } from "../../../src/apps/cli/options.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { runOrder } from "../../../src/apps/cli/run-order.ts";
import type { Settings } from "../../../src/apps/cli/settings.ts";
import { processTerminal } from "../../../src/apps/cli/terminal.ts";
import { baseLines, examples, files } from "./option-examples.ts";
import { directChecksIn, isUntestable } from "./option-checks.ts";

const names = Object.keys(commands) as CommandName[];
const folder = mkdtempSync(join(tmpdir(), "talus-options-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
for (const [name, text] of Object.entries(files)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text.replaceAll("@/", `${folder}/`));
}
writeFileSync(join(folder, "Huge.tla"), Buffer.alloc(100_000_000, " ")); // too large for `--memory 64`
const scratch = join(folder, "scratch");

/** Parses the arguments of a command. `@` stands for the folder of the files. */
function settingsOf(command: CommandName, line: string): Settings {
  const words = line.split(" ").flatMap((word) => (word === "" ? [] : word.replace("@", folder)));
  const request = readArguments([commandWord(command), ...words], names);
  if (request.kind !== "run") throw new Error(`'${line}' asks for no run`);
  return readOptions(command, request.operands, request.given);
}

/** Runs a command in this process. Returns all that it prints and writes, without times and sizes. */
async function effectOf(command: CommandName, settings: Settings): Promise<string> {
  rmSync(scratch, { recursive: true, force: true });
  mkdirSync(scratch);
  const row = commands[command];
  const seen: unknown[] = [];
  const { signal } = new AbortController();
  if ("run" in row) {
    const print = (text: string): void => void seen.push(text);
    seen.push(await row.run(settings, { ...terminal, print, tell: print }, { soon: signal, now: signal }));
  } else {
    const order = { command, settings, color: false, width: 100, startedAt: Date.now() };
    const outcome = await runOrder(order, { signal, emit: (message) => message.kind === "note" && seen.push(message) });
    const { stats, ...json } = outcome.json;
    // `next` is left out, since it repeats the options; only ITF files do not have a date
    const written = outcome.files.map(({ name, text }) => (name.endsWith(".itf.json") ? text : name));
    seen.push(
      outcome.exitCode,
      outcome.messages,
      outcome.text,
      json,
      Object.keys(stats),
      stats["terms"],
      outcome.directory,
      written,
    );
  }
  for (const entry of readdirSync(scratch, { recursive: true, withFileTypes: true }))
    seen.push(entry.name.startsWith("job-") ? readFileSync(join(entry.parentPath, entry.name), "utf8") : entry.name);
  return JSON.stringify(seen).replace(/ *[\d.]+ (m?s|MB)\b|econds":[\d.e-]+/g, "");
}

const terminal = processTerminal();
const baselines = new Map<string, string>();

/** The effect without the option. It must be reproducible, or a difference would show nothing. */
async function baselineOf(command: CommandName, line: string): Promise<string> {
  const key = `${command} ${line}`;
  const known = baselines.get(key);
  if (known !== undefined) return known;
  const effect = await effectOf(command, settingsOf(command, line));
  expect(await effectOf(command, settingsOf(command, line))).toBe(effect);
  baselines.set(key, effect);
  return effect;
}

/** A number that records whether it is used in a computation. Copying it does not count. */
class Watched extends Number {
  isUsed = false;

  override valueOf(): number {
    this.isUsed = true;
    return super.valueOf();
  }
}

/** Returns the entry for this command and option, or else the general one for the option. */
const lookUp = <T>(table: Readonly<Record<string, T>>, command: string, option: string): T | undefined =>
  table[`${command} --${option}`] ?? table[`--${option}`];

beforeAll(async () => {
  await effectOf("split", settingsOf("split", "@/M.tla @/jobs --engine explore"));
  await effectOf("run-job", settingsOf("run-job", baseLines["run-job"]));
});

const directChecks = directChecksIn({ folder, settingsOf, effectOf });

/** `--help` and `--version` run no command, `--debug` needs a bug, and `--stdio` names the default. */
const exempt: readonly string[] = ["help", "version", "debug", "stdio"];

const pairs = names.flatMap((command) =>
  optionsOf(command).flatMap(([option]) => (exempt.includes(option) ? [] : [{ command, option }])),
);

test.for(pairs)("$command --$option is honoured or warned about", async ({ command, option }, { skip }) => {
  skip(isUntestable(command, option));
  const hasOwnExample = examples[`${command} --${option}`] !== undefined;
  const directCheck = hasOwnExample ? undefined : lookUp(directChecks, command, option);
  await (directCheck ?? expectEffectOrWarning)(command, option);
});

/** Runs the option's example with and without the option, and asserts that the two runs differ. */
async function expectEffectOrWarning(command: CommandName, option: string): Promise<void> {
  const example = lookUp(examples, command, option);
  if (example === undefined) throw new Error("option-examples.ts needs an example");
  const [value, context = ""] = example.split("|");
  const base = context.trim().startsWith("@") ? context : `${baseLines[command]} ${context}`;
  const line = base.replace("M.tla", { library: "Uses.tla", pluscal: "Differs.tla" }[option] ?? "M.tla");
  const settings = settingsOf(command, `${line} --${option} ${value}`);
  const isWarnedAbout = settings.ignored.some(({ message }) => message.startsWith(`--${option} has no effect`));
  const isRead = async (): Promise<boolean> => {
    if (option !== "workers" && option !== "seed") return false;
    // these need not change the answer, so it is enough that the command reads them
    const watched = new Watched(settings.options[option]);
    await effectOf(command, { ...settings, options: { ...settings.options, [option]: watched } });
    return watched.isUsed;
  };
  const differs = async (): Promise<boolean> =>
    (await effectOf(command, settings)) !== (await baselineOf(command, line));
  expect(isWarnedAbout || (await isRead()) || (await differs()), line).toBe(true);
}

test.each<[command: CommandName, line: string, warning: string]>([
  ["explore", "M.tla --walks 5", "--walks has no effect without --simulate"],
  ["explore", "M.tla --simulate --graph", "--graph has no effect with --simulate"],
  ["explain", "M.tla t.itf.json --length 3", "--length has no effect on a saved trace"],
  ["explain", "M.tla --json --markdown", "--markdown has no effect with --json"],
  ["mutate", "M.tla --mutant 1 --threshold 50", "--threshold has no effect with --mutant"],
  ["trace", "M.tla --stdin --html", "--html has no effect with --stdin"],
  ["split", "jobs --continue --timeout 5", "--timeout has no effect with --continue"],
  ["split", "M.tla jobs --safety Fine", "--safety has no effect without --induct"],
  ["split", "M.tla jobs --induct Fine --engine bounded", "--engine has no effect with --induct"],
])("talus %s %s warns", (command, line, message) => {
  expect(settingsOf(command, line).ignored.map((warning) => warning.message)).toEqual([
    expect.stringContaining(message),
  ]);
});

test("the warning is in the messages and in the JSON, and does not change the exit code", async () => {
  const settings = settingsOf("explore", "@/M.tla --no-deadlock --walks 5");
  const order = { command: "explore", settings, color: false, width: 100, startedAt: 0 } as const;
  const { messages, json, exitCode } = await runOrder(order, { emit: () => {} });
  expect(messages).toContain("warning W708: --walks has no effect");
  expect([exitCode, json.warnings]).toMatchObject([0, [{ code: "W708" }]]);
});
