import { basename, dirname } from "node:path";
import { terminalText } from "../../core/diagnostic/terminal-text.ts";
import { newInductionSession } from "../cli/induction-session.ts";
import { noteVerdict } from "../cli/note-verdict.ts";
import { hashOf } from "../../commands/suite/inputs.ts";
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
import type { Reporter } from "../../commands/api/options.ts";
import { essential, type OutFile, plain, textOf, withLead } from "../../commands/report/index.ts";
import type { DataAccess } from "../../frontend/model/data-access.ts";
import { UsageError } from "../cli/usage-error.ts";
import { testOutcome } from "./test-outcome.ts";

/** The result of a tool call. The verdict comes first, because an agent reads it first. */
export interface ToolAnswer {
  readonly verdict: string;
  /** Begins with the sentence that says what was found. */
  readonly answer: string;
  /** The status of each check, as in the JSON report; absent if the tool decides none. */
  readonly checks?: unknown;
}

/** The part of a command's outcome that an agent gets. */
export type ToolOutcome = Pick<
  Outcome,
  "json" | "sections" | "obligations" | "configured" | "messages" | "files" | "directory"
>;

/** The arguments of a tool call, as described by `inputSchema`. */
export type ToolInput = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** The default limits. Many clients give up after a minute. */
const limits = { timeoutSeconds: 30, memoryMegabytes: 2048 };
/** The maximum length of an answer, in characters. */
const maxAnswerLength = 4_000;

/** More files than this are named by patterns. */
const maxListedFiles = 8;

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
  const job = { command, settings, color: false, width: 100, listsChecks: true, startedAt: epochMilliseconds() };
  // the spec may read data files only below these folders
  const accessFor = (path: string): DataAccess => ({
    folders: [...withoutDiskRoots([".", dirname(path)]), ...server.allowRead, ...roots],
    environment: server.allowEnvironment,
  });
  const hooks = { session, hints: input["hints"] === true ? session.hints : undefined, onDraft: noteVerdict(reporter) };
  const outcome =
    command === "test"
      ? await testOutcome(withPaths(settings, roots), accessFor, reporter, signal)
      : await runSupervised({ ...job, access: accessFor(spec) }, reporter, { soon: signal, now: signal }, hooks);
  const sections = [...outcome.sections, essential(replacedChecksText(outcome, settings))];
  return answerOf({ ...outcome, sections }, folder, results);
}

/** Returns a line for each argument that has replaced configured checks, with their names. */
function replacedChecksText({ configured }: ToolOutcome, { request }: Settings): string {
  const lineFor = (argument: string, field: "invariants" | "properties"): string => {
    const names = configured?.[field].map(({ text }) => text) ?? [];
    const replaced = names.filter((name) => request[field]?.includes(name) === false);
    if (replaced.length === 0) return "";
    return `Not checked: the configured ${replaced.join(", ")}, which '${argument}' replaces.\n`;
  };
  return lineFor("inv", "invariants") + lineFor("temporal", "properties");
}

/** Without paths, `test` checks the client's roots, or else the working directory. */
function withPaths(settings: Settings, roots: readonly string[]): Settings {
  const paths = [settings.paths, roots, withoutDiskRoots(["."])].find((some) => some.length > 0);
  if (paths === undefined)
    throw new UsageError("the argument 'paths' is required, since the server has no project folder");
  return { ...settings, paths };
}

/** Replaces each path among the arguments by the place where the file is found. */
function withLocatedPaths(input: ToolInput, roots: readonly string[]): ToolInput {
  const located = ["spec", "trace", "config", "logs", "paths"].flatMap((key) => {
    const value = input[key];
    if (value === undefined) return [];
    return [[key, typeof value === "object" ? value.map((path) => locate(path, roots)) : locate(String(value), roots)]];
  });
  return { ...input, ...Object.fromEntries(located) };
}

function listOf(input: ToolInput, operand: Operand): readonly string[] {
  const value = input[operand];
  return typeof value === "object" ? value : [];
}

function operandOf(input: ToolInput, operand: Operand): string | undefined {
  return operand in input ? String(input[operand]) : undefined;
}

/** Agents fill unused arguments with `[]` or `[""]`. As an override, that would turn off the configured checks. */
function isEmptyList(value: ToolInput[string]): boolean {
  return typeof value === "object" && value.every((item) => /^[\s,]*$/.test(item));
}

/** Reads the arguments of a call as a command line, with `--out folder` if the command can write files. */
function settingsOfCall({ command, options }: Tool, input: ToolInput, folder: string): Settings {
  const entries = options.flatMap((option) => {
    if (option === "hints") return []; // the server keeps them in memory, and takes no path
    const value = input[option];
    if (value === undefined || value === false || isEmptyList(value)) return [];
    return [[option, typeof value === "number" ? String(value) : value]];
  });
  const writesFiles = optionsOf(command).some(([option]) => option === "out");
  const given: GivenOptions = { ...(writesFiles ? { out: folder } : {}), ...Object.fromEntries(entries) };
  if (command === "trace" && listOf(input, "logs").length === 0) throw new UsageError("the argument 'logs' is empty");
  const operands = {
    request: { spec: operandOf(input, "spec") ?? "" },
    options: { trace: operandOf(input, "trace"), ...(command === "trace" ? { logs: listOf(input, "logs") } : {}) },
    steps: listOf(input, "steps"),
    paths: listOf(input, "paths"),
    expression: operandOf(input, "expression") ?? "",
  };
  return readOptions(command, operands, given);
}

/** Adds the server's libraries and limits. A call may set its own time limit. */
function withServerSettings(settings: Settings, server: Settings, { command }: Tool): Settings {
  return withChanges(settings, {
    request: { libraries: server.request.libraries },
    options: {
      advice: settings.options.advice ?? "basic", // an agent waits for the whole answer
      timeoutSeconds: settings.options.timeoutSeconds ?? server.options.timeoutSeconds ?? limits.timeoutSeconds,
      memoryMegabytes: server.options.memoryMegabytes ?? Math.min(limits.memoryMegabytes, defaultMegabytes()),
    },
    quiet: command !== "parse" && command !== "step", // these would leave out the definitions and the guards
  });
}

/** Shortens a long list of files. Each trace comes in several formats, of which the tools read only one, so the traces
 *  are named as in `Spec_CTI{1..12}.itf.json`. */
function shortNames(files: readonly OutFile[]): readonly Pick<OutFile, "name">[] {
  if (files.length <= maxListedFiles) return files;
  const stemOf = ({ name }: OutFile): string => name.replace(/\d+\.[a-z.]+$/, "");
  const traces = files.filter(({ name }) => /\d\.itf\.json$/.test(name));
  const byStem = Map.groupBy(traces, stemOf);
  const isOfTrace = (file: OutFile): boolean => byStem.has(stemOf(file));
  const patterns = [...byStem].map(([stem, group]) => {
    const numbers = group.map(({ name }) => Number.parseInt(name.slice(stem.length), 10));
    const isRange = group.length > 1 && numbers.every((number, i) => number === i + 1);
    return isRange ? `${stem}{1..${group.length}}.itf.json` : group.map(({ name }) => name).join(", ");
  });
  const others = files.filter(isOfTrace).length - traces.length;
  const count = others === 0 ? [] : [`and ${others} more in other formats`];
  return [...files.filter((file) => !isOfTrace(file)), ...[...patterns, ...count].map((name) => ({ name }))];
}

/** Builds the answer and writes the outcome's files, plus the full text if it is too long for an answer. The answer
 *  ends with the names of these files. */
function answerOf(
  { json, sections, obligations, messages, files, directory }: ToolOutcome,
  folder: string,
  results: string,
): ToolAnswer {
  // after an error the text only counts the errors, unless it lists the enabled steps
  const hasErrors = json.verdict === "error" && messages !== "" && json["enabled"] === undefined;
  const separator = textOf(sections) === "" ? "" : "\n";
  const all = hasErrors ? withLead(messages) : [...sections, plain(`${separator}${messages}`)];
  const parts = all.map((section) => ({ ...section, text: terminalText(section.text, false) }));
  const whole = textOf(parts).trim();
  const isLong = whole.length > maxAnswerLength;
  const byFolder = new Map([[directory ?? folder, files]]);
  // never in `directory`, which for `init` is the folder of the spec
  if (isLong) byFolder.set(folder, [...(byFolder.get(folder) ?? []), { name: "answer.txt", text: `${whole}\n` }]);
  const backups: string[] = [];
  const written = [...byFolder]
    .filter(([, folderFiles]) => folderFiles.length > 0)
    .map(
      ([to, folderFiles]) =>
        writeInto(to, folderFiles, results, ({ message }) => backups.push(message))?.message ??
        wroteText(to, shortNames(folderFiles)),
    );
  return {
    verdict: json.verdict,
    answer: [isLong ? shortenAnswer(parts, maxAnswerLength) : whole, ...backups, ...written].join("\n\n"),
    ...(obligations === undefined ? {} : { checks: json["checks"] }),
  };
}
