// `talus step` on a terminal. Each answer is a supervised run with all steps so far, so the limits and Ctrl-C work as
// in any command, and an edit of the spec takes effect with the next step.
import { createInterface, type ReadLineOptions } from "node:readline";
import { exitCodes } from "../../answer/exit-code.ts";
import { renderDiagnostic, wrapWords } from "../../core/diagnostic/index.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { WarmChild } from "../../runtime/warm-child.node.ts";
import type { Outcome } from "./outcome.ts";
import { noProgress } from "./progress.ts";
import { runSupervised } from "./run-supervised.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import { resultsFolder, writeInto, wroteText } from "./write-files.ts";

const help = "Type a step or its number; Tab completes it. Commands: :undo, :save [DIR], :quit.\n";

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
  const visit = async (path: Path): Promise<Visit> => {
    running = new AbortController();
    const signal = AbortSignal.any([running.signal, signals.soon]);
    const own = { ...settings, ...path, out: "." }; // an outcome has files only if they have a folder
    const order = { command: "step", settings: own, color: terminal.color, width: terminal.width } as const;
    const stops = { soon: signal, now: signal };
    const outcome = await runSupervised({ ...order, startedAt: epochMilliseconds() }, noProgress, stops, { warm });
    running = null;
    // the warnings about the spec are shown once
    if (outcome.exitCode !== exitCodes.ok.code || path === settings) terminal.tell(outcome.messages);
    terminal.print(`${wrapWords(outcome.text, terminal.columns())}\n`);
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
  terminal.print(help);
  input.prompt();
  for await (const line of input) {
    const [command, folder] = commandIn(line.trim(), here);
    if (command === "quit") break;
    if (command === null) {
      const next = await visit({ state: here.path.state, steps: [...here.path.steps, line.trim()] });
      if (isTaken(next, here)) here = next;
    } else if (command === "undo") {
      const earlier = undone(here, settings);
      if (earlier === null) terminal.print("There is no step to undo.\n");
      else here = await visit(earlier);
    } else if (command === "save") save(here, folder ?? settings.out ?? ".", terminal);
    else terminal.print(help);
    if (isOpen) input.prompt();
  }
  input.close();
  warm.end();
  terminal.print("\n");
  return settings.out === null || save(here, settings.out, terminal) ? exitCodes.ok.code : exitCodes.usage.code;
}

/** Whether the behaviour has grown. It may then end in a state whose steps cannot be computed. */
const isTaken = ({ outcome: { json } }: Visit, { outcome: { json: before } }: Visit): boolean =>
  json.trace !== null && (before.trace === null || json.depth > before.depth);

function stepsOf({ outcome: { json } }: Visit): string[] {
  const { enabled } = json;
  return Array.isArray(enabled) ? enabled.map(({ step }) => String(step)) : [];
}

/** Splits a command from its argument; the command is null for a step. The colon is optional, unless an enabled step
 *  has that name. */
function commandIn(line: string, here: Visit): readonly [command: string | null, argument?: string | undefined] {
  const [, word, argument] = /^:?(\w*)(?:\s+(.+))?$/.exec(line) ?? [];
  if (line === "" || line.startsWith(":")) return [word ?? "", argument];
  const isStep = stepsOf(here).some((step) => step.split(/[(#]/)[0] === word);
  return [["undo", "save", "quit", "help"].includes(word) && !isStep ? word : null, argument];
}

/** Returns the path without its last step, which may be one of the saved trace; null if there is none. */
function undone({ path, outcome }: Visit, { options }: Settings): Path | null {
  if (path.steps.length > 0) return { ...path, steps: path.steps.slice(0, -1) };
  const { depth } = outcome.json;
  return options.trace !== undefined && depth > 0 ? { steps: [], state: depth } : null;
}

/** Writes the behaviour, and returns whether that succeeded. */
function save({ outcome: { files } }: Visit, folder: string, terminal: Terminal): boolean {
  const failure = files.length === 0 ? null : writeInto(folder, files, resultsFolder);
  if (failure !== null) terminal.tell(`${renderDiagnostic(failure, new Map(), { color: terminal.errorColor })}\n`);
  else terminal.print(files.length === 0 ? "There is no state to save yet.\n" : `${wroteText(folder, files)}\n`);
  return failure === null;
}
