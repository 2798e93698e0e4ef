import { exitCodes } from "../../commands/answer/exit-code.ts";
import { errorReport } from "../../commands/report/report.ts";
import { version } from "../../commands/report/version.ts";
import { prestartChild, reuseChildren } from "../../runtime/supervise.node.ts";
import { maxThreadsError } from "../../runtime/threads-at-once.node.ts";
import type { Settings } from "./settings.ts";
import { listenForSignals, type Signals } from "./signals.ts";
import { systemRefusal } from "./system-refusal.ts";
import { processTerminal, type Terminal } from "./terminal.ts";
import { UsageError } from "./usage-error.ts";
import { dropIns } from "./drop-ins.ts";

export { reuseChildren };

/** The `talus` command: runs `argv` and ends the process with its exit code. */
export async function main(argv: readonly string[]): Promise<void> {
  process.exit(await runCommandLine(argv));
}

/** Runs `argv`, and returns its exit code. The one place where exceptions are caught: everything that is not a wrong
 *  command line is a bug of Talus. What is heavy is loaded by the command that needs it. */
export async function runCommandLine(argv: readonly string[]): Promise<number> {
  const terminal = processTerminal();
  const signals = listenForSignals();
  let code: number;
  try {
    code = await run(argv, terminal, signals);
  } catch (error) {
    code = error instanceof UsageError ? tellUsage(error, argv, terminal) : await tellBug(error, argv, terminal);
  }
  await flushed();
  const failure = terminal.failure();
  if (failure !== null) terminal.tell(`talus: cannot write the result: ${failure}\n`);
  return failure === null ? code : exitCodes.usage.code;
}

async function run(argv: readonly string[], terminal: Terminal, signals: Signals): Promise<number> {
  if (argv.length === 1 && (argv[0] === "--version" || argv[0] === "-V")) return tellVersion(terminal);
  const wrongLimit = maxThreadsError();
  if (wrongLimit !== null) throw new UsageError(wrongLimit, "unset it to use all processors");
  const isLocal = !argv.some((word) => word.startsWith("--cluster"));
  if (isLocal && ["check", "prove", "induct", "explore", "explain", "tlc", "apalache"].includes(argv[0]))
    prestartChild();
  const dropIn = dropIns.find(({ name }) => name === argv[argv[0] === "help" ? 1 : 0]);
  if (dropIn !== undefined)
    return (await dropIn.load()).main(argv[0] === "help" ? ["--help"] : argv.slice(1), terminal, signals, (args) =>
      run(args, terminal, signals),
    );
  const [{ readArguments }, { commands }, { readOptions }] = await Promise.all([
    import("./arguments.ts"),
    import("./commands.ts"),
    import("./read-options.ts"),
  ]);
  // the keys of a literal table
  const request = readArguments(argv, Object.keys(commands) as (keyof typeof commands)[]);
  switch (request.kind) {
    case "version":
      return tellVersion(terminal);
    case "help": {
      const { helpText } = await import("./help.ts");
      if (request.usage && argv.includes("--json"))
        throw new UsageError("missing command", "talus <command> SPEC.tla [options]");
      (request.usage ? terminal.tell : terminal.print)(
        helpText(
          request.command,
          request.usage ? terminal.errorColor : terminal.color,
          terminal.width,
          argv.includes("-h"),
        ),
      );
      return request.usage ? exitCodes.usage.code : exitCodes.ok.code;
    }
    case "exit-codes":
      terminal.print((await import("./help.ts")).exitCodesText(terminal.color, terminal.width));
      return exitCodes.ok.code;
    case "code": {
      const { codePage, codeText } = await import("./codes/code-page.ts");
      const page = codePage(request.code);
      if (page === null)
        throw new UsageError(`unknown diagnostic code ${request.code}`, "docs/guide/codes.md lists them");
      terminal.print(codeText(page, terminal.color, terminal.width));
      return exitCodes.ok.code;
    }
    case "completion": {
      const { completionScript } = await import("./completion.ts");
      terminal.print(completionScript(request.shell));
      return exitCodes.ok.code;
    }
    case "run": {
      const operands = { ...request.operands, words: argv };
      const settings = await withSpec(readOptions(request.command, operands, request.given), terminal);
      const row = commands[request.command];
      const isTerminal = process.stdin.isTTY === true && process.stdout.isTTY === true && !settings.json;
      if (request.command === "step" && settings.steps.length === 0 && isTerminal)
        return (await import("./step-prompt.ts")).promptForSteps(settings, terminal, signals);
      if ("ask" in row && !settings.stdin)
        return (await import("./run-command.ts")).runCommand(request.command, settings, terminal, signals);
      if (settings.ignored.length > 0) {
        const { renderDiagnostics } = await import("../../core/diagnostic/index.ts");
        terminal.tell(`${renderDiagnostics(settings.ignored, new Map(), { color: terminal.errorColor })}\n`);
      }
      if ("run" in row) return row.run(settings, terminal, signals);
      return (await import("./answer-input.ts")).answerInput(settings, terminal, signals);
    }
  }
}

/** Finds the spec if a configuration was given in its place. */
async function withSpec(settings: Settings, terminal: Terminal): Promise<Settings> {
  const { request, json, quiet } = settings;
  if (request.spec !== request.config || !request.spec.endsWith(".cfg")) return settings;
  const { specOfConfig } = await import("./spec-of-config.ts");
  const spec = await specOfConfig(request, json || quiet ? () => {} : terminal.tell);
  return { ...settings, request: { ...request, spec } };
}

function commandIn(argv: readonly string[]): string {
  return argv.find((word) => !word.startsWith("-")) ?? "";
}

function tellVersion(terminal: Terminal): number {
  terminal.print(`talus ${version}\n`);
  return exitCodes.ok.code;
}

function tellUsage(error: UsageError, argv: readonly string[], terminal: Terminal): number {
  if (argv.includes("--json")) {
    terminal.print(
      `${JSON.stringify(errorReport(commandIn(argv), error.hint === null ? error.message : `${error.message} (${error.hint})`))}\n`,
    );
  } else {
    terminal.tell(`talus: ${error.message}\n${error.hint === null ? "" : `  hint: ${error.hint}\n`}`);
  }
  return exitCodes.usage.code;
}

async function tellBug(error: unknown, argv: readonly string[], terminal: Terminal): Promise<number> {
  const refused = systemRefusal(error);
  if (refused !== null) {
    terminal.tell(`talus: ${refused}\n`);
    if (argv.includes("--json"))
      terminal.print(`${JSON.stringify({ ...errorReport(commandIn(argv), refused), verdict: "unknown" })}\n`);
    return exitCodes.unknown.code;
  }
  const { reportBug } = await import("./bug-report.ts");
  const text = reportBug(error, argv);
  terminal.tell(text.message);
  if (argv.includes("--json")) terminal.print(`${JSON.stringify(errorReport(commandIn(argv), text.reason))}\n`);
  return exitCodes.bug.code;
}

/** Resolves when what was printed has left the process; a reader that went away counts as that. */
async function flushed(): Promise<void> {
  await Promise.all(
    [process.stdout, process.stderr].map(
      (stream) =>
        new Promise<void>((resolve) => {
          if (stream.destroyed || stream.writableLength === 0) setImmediate(resolve);
          else stream.write("", () => resolve());
        }),
    ),
  );
}
