// `talus step` on a terminal. Each answer is a supervised run with all steps so far, so the limits and Ctrl-C work as
// in any command, and an edit of the spec takes effect with the next step.
import { createInterface, type ReadLineOptions } from "node:readline";
import { exitCodes } from "../../commands/answer/exit-code.ts";
import { renderDiagnostic, wrapWords } from "../../core/diagnostic/index.ts";
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { textOf } from "../../commands/report/index.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { WarmChild } from "../../runtime/warm-child.node.ts";
import type { Outcome } from "./outcome.ts";
import { noProgress } from "./progress.ts";
import { runSupervised } from "./run-supervised.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import { type OnBackup, resultsFolder, writeInto, wroteText } from "./write-files.ts";

const greeting = "Type a step, its number or an expression. Tab completes a step, and ? lists the commands.\n";

const help = `  STEP, NUMBER  take the step, or show why it is disabled
  EXPRESSION    evaluate it in this state
  :steps        list the steps taken
  :full         show all states, enabled steps and failing guards
  :undo         take back the last step
  :save [DIR]   write the behaviour as ITF
  :quit         also q, exit and Ctrl-D
`;

const quitWords = ["quit", "q", "exit"];
const commandWords = ["steps", "full", "undo", "save", "help", ...quitWords];

/** The part of the settings that the user changes. */
type Path = Pick<Settings, "steps" | "state">;

/** A path, and the answer for it. */
interface Visit {
  readonly path: Path;
  readonly outcome: Outcome;
}

/** Asks for steps until the input ends. Returns the exit code; a step that is not taken does not affect it. */
export async function promptForSteps(
  settings: Settings,
  terminal: Terminal,
  signals: Signals,
  streams: Pick<ReadLineOptions, "input" | "output"> = { input: process.stdin, output: process.stdout },
): Promise<number> {
  const warm = new WarmChild();
  let running: AbortController | null = null;
  const visit = async (path: Path, full = settings.full): Promise<Visit> => {
    running = new AbortController();
    const signal = AbortSignal.any([running.signal, signals.soon]);
    // a quiet answer has no guards, and an outcome has files only if they have a folder
    const own = { ...settings, ...path, full, quiet: !full, out: "." };
    const order = { command: "step", settings: own, color: terminal.color, width: terminal.width } as const;
    const stops = { soon: signal, now: signal };
    const outcome = await runSupervised({ ...order, startedAt: epochMilliseconds() }, noProgress, stops, { warm });
    running = null;
    show(outcome, path === settings, terminal);
    if (!full && outcome.exitCode === exitCodes.ok.code)
      terminal.print(wrapWords(disabledText(outcome), terminal.columns()));
    return { path, outcome };
  };
  let here = await visit(settings);
  // a saved trace may end in a state whose steps cannot be computed, and the user can undo its last step
  const hasState = here.outcome.json.trace !== null;
  if (here.outcome.exitCode !== exitCodes.ok.code && !hasState) return here.outcome.exitCode;

  const completer = (line: string): [string[], string] => [stepsOf(here).filter((step) => step.startsWith(line)), line];
  const input = createInterface({ ...streams, prompt: "step> ", completer });
  input.on("SIGINT", () => (running === null ? input.close() : running.abort()));
  signals.soon.addEventListener("abort", () => input.close(), { once: true });
  let isOpen = true; // the input may end while a step runs
  input.once("close", () => {
    isOpen = false;
  });
  terminal.print(greeting);
  input.prompt();
  for await (const line of input) {
    const [command, folder] = commandIn(line.trim(), here);
    if (command !== null && quitWords.includes(command)) break;
    if (command === null) {
      const next = await visit({ state: here.path.state, steps: [...here.path.steps, line.trim()] });
      if (isTaken(next, here)) here = next;
    } else if (command === "undo") {
      const earlier = undone(here, settings);
      if (earlier === null) terminal.print("There is no step to undo.\n");
      else here = await visit(earlier);
    } else if (command === "save") save(here, folder ?? settings.out ?? ".", terminal);
    else if (command === "full") await visit({ ...here.path }, true);
    else terminal.print(command === "steps" ? takenText(here) : help);
    if (isOpen) input.prompt();
  }
  input.close();
  warm.end();
  terminal.print("\n");
  return settings.out === null || save(here, settings.out, terminal) ? exitCodes.ok.code : exitCodes.usage.code;
}

/** Prints an answer. If a line was not a step, the state is still on the screen, and is not repeated. */
function show({ exitCode, messages, text, sections, json }: Outcome, isFirst: boolean, terminal: Terminal): void {
  if (typeof json.text === "string") return terminal.print(`${json.text}\n`);
  // the warnings about the spec are shown once
  if (exitCode !== exitCodes.ok.code || isFirst) terminal.tell(messages);
  const isInvalid = exitCode === exitCodes.usage.code && json.fits === undefined;
  const isNotTaken = !isFirst && (isInvalid || exitCode === exitCodes.disagree.code);
  terminal.print(`${wrapWords(isNotTaken ? textOf(sections.slice(0, 1)) : text, terminal.columns())}\n`);
}

function disabledText({ json: { disabled } }: Outcome): string {
  const names = Array.isArray(disabled) ? disabled.map(({ action }) => String(action).split("(")[0]) : [];
  return names.length === 0 ? "" : `Disabled: ${names.join(", ")}. Type one to see why.\n`;
}

function takenText({ outcome: { json } }: Visit): string {
  const taken = Array.isArray(json.taken) ? json.taken : [];
  return taken.map((step, i) => `  State ${i + 2}: ${step}\n`).join("") || "No step was taken yet.\n";
}

/** Whether the behaviour has grown. It may then end in a state whose steps cannot be computed. */
const isTaken = ({ outcome: { json } }: Visit, { outcome: { json: before } }: Visit): boolean =>
  json.trace !== null && (before.trace === null || json.depth > before.depth);

function stepsOf({ outcome: { json } }: Visit): string[] {
  const { enabled } = json;
  return Array.isArray(enabled) ? enabled.map(({ step }) => String(step)) : [];
}

/** Splits a command from its argument; the command is null for a step. The colon is optional, unless an enabled step
 *  or a variable has that name. */
function commandIn(line: string, here: Visit): readonly [command: string | null, argument?: string | undefined] {
  const [, word, argument] = /^:?(\w*)(?:\s+(.+))?$/.exec(line) ?? [];
  if (line === "" || line === "?" || line.startsWith(":")) return [word ?? "", argument];
  const isStep = stepsOf(here).some((step) => step.split(/[(#]/)[0] === word);
  const { trace } = here.outcome.json;
  const isVariable = isJsonObject(trace) && Array.isArray(trace.vars) && trace.vars.includes(word);
  const isCommand = commandWords.includes(word) && (argument === undefined || word === "save");
  return [isCommand && !isStep && !isVariable ? word : null, argument];
}

/** Returns the path without its last step, which may be one of the saved trace; null if there is none. */
function undone({ path, outcome }: Visit, { options }: Settings): Path | null {
  if (path.steps.length > 0) return { ...path, steps: path.steps.slice(0, -1) };
  const { depth } = outcome.json;
  return options.trace !== undefined && depth > 0 ? { steps: [], state: depth } : null;
}

/** Writes the behaviour, and returns whether that succeeded. */
function save({ outcome: { files } }: Visit, folder: string, terminal: Terminal): boolean {
  const tell: OnBackup = (one) =>
    terminal.tell(`${renderDiagnostic(one, new Map(), { color: terminal.errorColor })}\n`);
  const failure = files.length === 0 ? null : writeInto(folder, files, resultsFolder, tell);
  if (failure !== null) tell(failure);
  else terminal.print(files.length === 0 ? "There is no state to save yet.\n" : `${wroteText(folder, files)}\n`);
  return failure === null;
}
