// Every option that a command accepts changes what the command does, or gets a warning. The pairs of command and option
// come from the option table, so a new pair fails here until it has an effect and an example.
import { mkdtempSync, readdirSync, readFileSync, rmSync, mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CommandName } from "../../../src/answer/index.ts";
import { readArguments } from "../../../src/apps/cli/arguments.ts";
import { commandWord } from "../../../src/apps/cli/command-word.ts";
import { commands } from "../../../src/apps/cli/commands.ts";
import { optionsOf } from "../../../src/apps/cli/options.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { runOrder } from "../../../src/apps/cli/run-order.ts";
import type { Settings } from "../../../src/apps/cli/settings.ts";
import { processTerminal } from "../../../src/apps/cli/terminal.ts";
import { baseLines, examples, files, testedElsewhere } from "./option-examples.ts";
import { talus } from "./talus.ts";
import { callTool } from "../../../src/apps/mcp/call-tool.ts";
import { runClaim } from "../../../src/apps/lsp/run-claim.ts";

const names = Object.keys(commands) as CommandName[];
const folder = mkdtempSync(join(tmpdir(), "talus-options-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
for (const [name, text] of Object.entries(files)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text.replaceAll("@/", `${folder}/`));
}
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
const lookUp = (table: Readonly<Record<string, string>>, command: string, option: string): string | undefined =>
  table[`${command} --${option}`] ?? table[`--${option}`];

beforeAll(async () => {
  await effectOf("split", settingsOf("split", "@/M.tla @/jobs --engine explore"));
  await effectOf("run-job", settingsOf("run-job", baseLines["run-job"]));
});

const suite = {
  "Uses.tla": files["Uses.tla"],
  "Uses.cfg": `${files["Uses.cfg"]} CHECK_DEADLOCK FALSE`,
  "lib/Shared.tla": files["lib/Shared.tla"],
};
const silentProgress = [{ step: () => {}, note: () => {} }, new AbortController().signal] as const;

/** Options that need more than two similar runs in this process. `test` keeps its results in the working directory. */
const directChecks: Readonly<Record<string, () => Promise<void>>> = {
  "mcp --library": async () => {
    const server = settingsOf("mcp", "--library @/lib");
    expect((await callTool("parse", { spec: join(folder, "Uses.tla") }, server, [], ...silentProgress)).verdict).toBe(
      "parsed",
    );
  },
  "lsp --library": async () => {
    const claim = { path: join(folder, "Uses.tla"), isProperty: false, configured: [] };
    const server = settingsOf("lsp", "--library @/lib");
    const { verdict } = await runClaim(
      { command: "check", uri: "", name: "Few" },
      claim,
      server,
      {},
      ...silentProgress,
    );
    expect(verdict).toBe("violated");
  },
  "split --continue": async () =>
    expect(await effectOf("split", settingsOf("split", "@/jobs --continue"))).toContain("No job timed out"),
  "test --library": async () => expect((await talus.run(["test", "--library", "lib"], suite)).code).toBe(0),
  "test --fresh": async () => {
    const { directory } = await talus.run(["test", "--library", "lib"], suite);
    // progress lists only the models that are checked
    const progress = async (...more: string[]): Promise<string> =>
      (await talus.run(["test", "--library", "lib", ...more], {}, { directory })).stderr;
    expect(await progress()).not.toContain("1 of 1");
    expect(await progress("--fresh")).toContain("1 of 1");
  },
  "induct --watch": async () => {
    const spec = { "One.tla": "---- MODULE One ----\nVARIABLE x\nInit == x = 1\nNext == x' = x\n====" };
    const { stderr } = await talus.run(["induct", "One.tla", "--inv", "x = 1", "--watch"], spec, {
      interruptAt: "Watching",
    });
    expect(stderr).toContain("Watching for changes");
  },
  "test --watch": async () => {
    const { stderr } = await talus.run(["test", "--library", "lib", "--watch"], suite, { interruptAt: "Watching" });
    expect(stderr).toContain("Watching for changes");
  },
};

/** `--help` and `--version` run no command, `--debug` needs a bug, and `--stdio` names the default. */
const exempt: readonly string[] = ["help", "version", "debug", "stdio"];

const pairs = names.flatMap((command) =>
  optionsOf(command).flatMap(([option]) => (exempt.includes(option) ? [] : [{ command, option }])),
);

test.each(pairs)("$command --$option is honoured or warned about", async ({ command, option }) => {
  const directCheck = directChecks[`${command} --${option}`];
  if (directCheck !== undefined) return directCheck();
  const hasOwnExample = examples[`${command} --${option}`] !== undefined;
  const otherTest = hasOwnExample ? undefined : lookUp(testedElsewhere, command, option);
  if (otherTest !== undefined) expectMentioned(option, otherTest);
  else await expectEffectOrWarning(command, option);
});

/** Asserts that a test file uses an option, by its name on the command line or in the library. */
function expectMentioned(option: string, testFile: string): void {
  const inLibrary = option.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const uses = new RegExp(`--${option}\\b|\\b${inLibrary}[:,]`);
  expect(readFileSync(new URL(`../../${testFile}`, import.meta.url), "utf8")).toMatch(uses);
}

/** Runs the option's example with and without the option, and asserts that the two runs differ. */
async function expectEffectOrWarning(command: CommandName, option: string): Promise<void> {
  const example = lookUp(examples, command, option);
  if (example === undefined) throw new Error("option-examples.ts needs an example");
  const [value, context = ""] = example.split("|");
  const base = context.trim().startsWith("@") ? context : `${baseLines[command]} ${context}`;
  const line = base.replace("M.tla", { library: "Uses.tla", pluscal: "Differs.tla" }[option] ?? "M.tla");
  const settings = settingsOf(command, `${line} --${option} ${value}`);
  if (settings.ignored.some(({ message }) => message.startsWith(`--${option} has no effect`))) return;
  if (option === "workers" || option === "seed") {
    // these need not change the answer, so it is enough that the command reads them
    const watched = new Watched(settings.options[option]);
    await effectOf(command, { ...settings, options: { ...settings.options, [option]: watched } });
    if (watched.isUsed) return;
  }
  expect(await effectOf(command, settings)).not.toBe(await baselineOf(command, line));
}

test.each<[command: CommandName, line: string, warning: string]>([
  ["export", "M.tla --encoding bits", "--encoding has no effect on an export"],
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
  const settings = settingsOf("export", "@/M.tla --encoding bits");
  const order = { command: "export", settings, color: false, width: 100, startedAt: 0 } as const;
  const { messages, json, exitCode } = await runOrder(order, { emit: () => {} });
  expect(messages).toContain("warning W708: --encoding has no effect");
  expect([exitCode, json.warnings]).toMatchObject([0, [{ code: "W708" }]]);
});
