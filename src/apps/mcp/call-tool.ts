import { basename, dirname } from "node:path";
import { terminalText } from "../../core/diagnostic/terminal-text.ts";
import { newInductionSession } from "../cli/induction-session.ts";
import { hashOf } from "../../suite/inputs.ts";
import { type GivenOptions, optionsOf } from "../cli/options.ts";
import { readOptions } from "../cli/read-options.ts";
import { type Settings, withChanges } from "../cli/settings.ts";
import type { Outcome } from "../cli/outcome.ts";
import { runSupervised } from "../cli/run-supervised.ts";
import { writeInto, wroteText } from "../cli/write-files.ts";
import { locate, resultsFolderIn, withoutDiskRoots } from "./project-paths.ts";
import { shortenAnswer } from "./shorten-answer.ts";
import { type Operand, type Tool, tools } from "./tools.ts";
import { defaultMegabytes } from "../../runtime/memory.node.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import type { Reporter } from "../../api/options.ts";
import { plain, textOf, withLead } from "../../report/index.ts";

/** The result of a tool call. The verdict comes first, because an agent reads it first. */
export interface ToolAnswer {
  readonly verdict: string;
  /** Begins with the sentence that says what was found. */
  readonly answer: string;
}

/** The arguments of a tool call, as described by `inputSchema`. */
export type ToolInput = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** The default limits. Many clients give up after a minute. */
const limits = { timeoutSeconds: 30, memoryMegabytes: 2048 };
/** The maximum length of an answer, in characters. */
const maxAnswerLength = 4_000;

const session = newInductionSession();

/** Runs a tool's command as the command line does: supervised, within limits, and from the same settings. `server`
 *  holds the options of `talus mcp`, and `roots` the client's folders. Throws `UsageError` for an invalid option
 *  value. */
export async function callTool(
  name: string,
  written: ToolInput,
  server: Settings,
  roots: readonly string[],
  reporter: Reporter,
  signal: AbortSignal,
): Promise<ToolAnswer> {
  const tool = tools[name];
  const { command } = tool;
  const input = withLocatedPaths(written, roots);
  const results = resultsFolderIn(roots);
  const spec = operandOf(input, "spec") ?? "";
  const callId = hashOf(JSON.stringify([name, input])).slice(0, 6); // concurrent calls get separate folders
  const specPrefix = spec === "" ? "" : `${basename(spec, ".tla")}-`;
  const folder = `${results}/${specPrefix}${name}-${callId}`;
  const settings = withServerSettings(settingsOfCall(tool, input, folder), server, tool);
  const job = { command, settings, color: false, width: 100, startedAt: epochMilliseconds() };
  // the spec may read data files only below these folders
  const folders = [...withoutDiskRoots([".", dirname(spec)]), ...server.allowRead, ...roots];
  const access = { folders, environment: server.allowEnvironment };
  const outcome = await runSupervised({ ...job, access }, reporter, { soon: signal, now: signal }, { session });
  return answerOf(outcome, folder, results);
}

/** Replaces each path among the arguments by the place where the file is found. */
function withLocatedPaths(input: ToolInput, roots: readonly string[]): ToolInput {
  const pathKeys = ["spec", "trace", "config"].filter((key) => key in input);
  return { ...input, ...Object.fromEntries(pathKeys.map((key) => [key, locate(String(input[key]), roots)])) };
}

function operandOf(input: ToolInput, operand: Operand): string | undefined {
  return operand in input ? String(input[operand]) : undefined;
}

/** Reads the arguments of a call as a command line, with `--out folder` if the command can write files. */
function settingsOfCall({ command, options }: Tool, input: ToolInput, folder: string): Settings {
  const entries = options.flatMap((option) => {
    const value = input[option];
    if (value === undefined || value === false) return [];
    return [[option, typeof value === "number" ? String(value) : value]];
  });
  const writesFiles = optionsOf(command).some(([option]) => option === "out");
  const given: GivenOptions = { ...(writesFiles ? { out: folder } : {}), ...Object.fromEntries(entries) };
  const operands = {
    request: { spec: operandOf(input, "spec") ?? "" },
    options: { trace: operandOf(input, "trace") },
    expression: operandOf(input, "expression") ?? "",
  };
  return readOptions(command, operands, given);
}

/** Adds the server's libraries and limits. A call may set its own time limit. */
function withServerSettings(settings: Settings, server: Settings, { command }: Tool): Settings {
  return withChanges(settings, {
    request: { libraries: server.request.libraries },
    options: {
      timeoutSeconds: settings.options.timeoutSeconds ?? server.options.timeoutSeconds ?? limits.timeoutSeconds,
      memoryMegabytes: server.options.memoryMegabytes ?? Math.min(limits.memoryMegabytes, defaultMegabytes()),
    },
    quiet: command !== "parse", // `parse` lists the definitions only when it is not quiet
  });
}

/** Builds the answer and writes the outcome's files, plus the full text if it is too long for an answer. The answer
 *  ends with the names of these files. */
function answerOf(
  { json, sections, messages, files, directory }: Outcome,
  folder: string,
  results: string,
): ToolAnswer {
  const hasErrors = json.verdict === "error" && messages !== ""; // the text only counts the errors
  const separator = textOf(sections) === "" ? "" : "\n";
  const all = hasErrors ? withLead(messages) : [...sections, plain(`${separator}${messages}`)];
  const parts = all.map((section) => ({ ...section, text: terminalText(section.text, false) }));
  const whole = textOf(parts).trim();
  const isLong = whole.length > maxAnswerLength;
  const byFolder = new Map([[directory ?? folder, files]]);
  // never in `directory`, which for `init` is the folder of the spec
  if (isLong) byFolder.set(folder, [...(byFolder.get(folder) ?? []), { name: "answer.txt", text: `${whole}\n` }]);
  const written = [...byFolder]
    .filter(([, folderFiles]) => folderFiles.length > 0)
    .map(([to, folderFiles]) => writeInto(to, folderFiles, results)?.message ?? wroteText(to, folderFiles));
  return {
    verdict: json.verdict,
    answer: [isLong ? shortenAnswer(parts, maxAnswerLength) : whole, ...written].join("\n\n"),
  };
}
