import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve as resolvePath } from "node:path";
import { expect, inject } from "vitest";
import { afterEachFile } from "../../after-each-file.ts";
import { isLong } from "../../long-checks.ts";
import { type Printed, runResident } from "./resident.ts";

export type Files = Readonly<Record<string, string>>;

export interface Settings {
  readonly environment?: Readonly<Record<string, string>>;
  /** Ctrl-C after so many seconds. */
  readonly interruptAfter?: number;
  /** Ctrl-C when stderr says this for the first time. */
  readonly interruptAt?: string;
  /** Ctrl-C when stdout does. */
  readonly interruptAtOutput?: string;
  /** Called in order, each when stderr has said its text since the one before; Ctrl-C follows the last. */
  readonly reactions?: readonly (readonly [text: string, react: (directory: string) => void])[];
  /** Ctrl-C when a file of this path exists; it may be relative to the run's directory. */
  readonly interruptOnFile?: string;
  /** What to send then in place of one Ctrl-C, and how many milliseconds later. */
  readonly signals?: readonly NodeJS.Signals[];
  readonly delay?: number;
  /** Close stdout at once. */
  readonly closeOutput?: boolean;
  /** Where stdout goes instead. */
  readonly outputFile?: string;
  /** Lines for stdin; each is written when stdout has answered the one before. */
  readonly input?: readonly string[];
  /** All of stdin at once. */
  readonly piped?: Uint8Array;
  /** A directory to run in instead of a fresh one. */
  readonly directory?: string;
  /** Start a process although no other setting needs one. */
  readonly ownProcess?: true;
}

export interface Run extends Printed {
  readonly directory: string;
}

const start = join(inject("dist"), "start.mjs");
const made: string[] = [];
afterEachFile(() => made.splice(0).forEach((path) => rmSync(path, { recursive: true, force: true })));

/** The command, bundled from the present sources. */
export const talus = {
  /** Runs `talus` in a fresh directory that holds `files`. */
  async run(args: readonly string[], files: Files = {}, settings: Settings = {}): Promise<Run> {
    const directory = settings.directory ?? mkdtempSync(join(tmpdir(), "talus-test-"));
    if (settings.directory === undefined) made.push(directory);
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, name)), { recursive: true });
      writeFileSync(join(directory, name), text);
    }
    if (needsProcess(args, settings)) return launch(args, directory, settings);
    return { ...(await runResident(args, directory, environmentOf(settings))), directory };
  },
};

/** Servers, the queue, standard input, inherited streams, and limits that count the start of the process or all of its memory. */
const ofProcess =
  /^(?:worker|mcp|lsp|quint (?!verify))\b|--(?:cluster|watch|open|stdin|memory)|--timeout[ =][0-9](?:\.\d+)?(?![\d.])|\/dev\/|\/proc\/| -(?: |$)/;

/** The long checks run every command line as a process. */
const residentShare = isLong ? 0 : 1;

/** Whether a run needs a process of its own. All do where `bench/assurance/trusted-code` records the code
 *  that each test covers. */
function needsProcess(args: readonly string[], { directory: _, environment, ...others }: Settings): boolean {
  const { TALUS_TUNING, TALUS_HITS, NODE_OPTIONS } = environmentOf({ environment });
  const isReadAtStart = Boolean(TALUS_TUNING || TALUS_HITS) || NODE_OPTIONS !== process.env.NODE_OPTIONS;
  return residentShare === 0 || isReadAtStart || Object.keys(others).length > 0 || ofProcess.test(args.join(" "));
}

function environmentOf({ environment }: Settings): NodeJS.ProcessEnv {
  const { NO_COLOR: _, FORCE_COLOR: __, ...inherited } = process.env;
  return { ...inherited, LC_ALL: "C.UTF-8", TERM: "xterm", ...environment };
}

/** Runs a command and compares all that it prints with a golden file; times and sizes are left out. No run may show a
 *  stack. */
export async function check(name: string, args: readonly string[], files: Files, code: number): Promise<void> {
  const run = await talus.run(args, files, { environment: { PATH: "" } });
  const shown = `$ talus ${args.join(" ")}\n--- stdout\n${run.stdout}--- stderr\n${run.stderr}--- exit ${run.code}\n`;
  expect(shown).not.toMatch(/^\s+at .*\.(js|ts):\d+/m);
  expect(run.code, shown).toBe(code);
  const timeless = shown
    .replace(/ · [\d.]+ s · [\d,]+ terms? · .*$/gm, " · (statistics)")
    .replace(/\([\d,]+\/s\) (.*) · [\d.]+ s$/gm, "(rate) $1 · (time)")
    .replace(/^(## Record #\d+ - )[\d-]+$/gm, "$1(date)")
    .replace(/"stats":\{[^}]*\}/, '"stats":{}')
    .replace(/^( {2}(?:holds {2}|FAILS {2}|unknown)) +[\d.]+ s/gm, "$1 (time)")
    .replace(/"seconds":[\d.e-]+/g, '"seconds":0');
  await expect(timeless).toMatchFileSnapshot(`golden/${name}.txt`);
}

/** The text of a module of these lines. */
export const module = (name: string, ...lines: readonly string[]): string =>
  [`---- MODULE ${name} ----`, ...lines, "====", ""].join("\n");

/** Milliseconds between signals that count as two. */
const apart = 200;

/** Returns the listener of stderr that calls the `reactions`. */
function reactorOf({ reactions = [] }: Settings, directory: string, onEnd: () => void): (text: string) => void {
  const pending = [...reactions];
  let said = "";
  return (text) => {
    said += text;
    if (pending.length === 0 || !said.includes(pending[0][0])) return;
    said = "";
    pending.shift()?.[1](directory);
    if (pending.length === 0) onEnd();
  };
}

function launch(args: readonly string[], directory: string, settings: Settings): Promise<Run> {
  return new Promise((resolve) => {
    const output = settings.outputFile === undefined ? ("pipe" as const) : openSync(settings.outputFile, "w");
    const child = spawn(process.execPath, [start, ...args], {
      cwd: directory,
      env: environmentOf(settings),
      stdio: [(settings.input ?? settings.piped) === undefined ? "ignore" : "pipe", output, "pipe"],
    });
    const input = [...(settings.input ?? [])];
    const answerNext = (): void => {
      const line = input.shift();
      if (line === undefined) child.stdin?.end();
      else child.stdin?.write(`${line}\n`);
    };
    if (settings.piped !== undefined) child.stdin?.write(settings.piped);
    answerNext();
    let stdout = "";
    let stderr = "";
    let interrupted = false;
    const interrupt = (): void => {
      if (interrupted) return;
      interrupted = true;
      const { signals = ["SIGINT"], delay = apart } = settings;
      signals.forEach((signal, i) => setTimeout(() => child.kill(signal), delay + i * apart));
    };
    const { interruptAt, interruptOnFile } = settings;
    const look =
      interruptOnFile === undefined
        ? undefined
        : setInterval(() => {
            if (existsSync(resolvePath(directory, interruptOnFile))) interrupt();
          }, 20);
    if (settings.closeOutput === true) child.stdout?.destroy();
    if (settings.interruptAfter !== undefined) setTimeout(() => child.kill("SIGINT"), settings.interruptAfter * 1000);
    child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      answerNext();
    });
    const react = reactorOf(settings, directory, interrupt);
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      stderr += text;
      react(text);
      if (interruptAt !== undefined && stderr.includes(interruptAt)) interrupt();
    });
    child.stdout?.on("data", () => {
      if (settings.interruptAtOutput !== undefined && stdout.includes(settings.interruptAtOutput)) interrupt();
    });
    child.on("close", (code) => {
      clearInterval(look);
      resolve({ code, stdout, stderr, directory });
    });
  });
}
