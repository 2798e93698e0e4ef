import { plural } from "../../base/format-count.ts";
import { commandLine, type GivenOption, optionsOfRequest } from "../report/index.ts";
import { type Paint, paintFor } from "../../core/diagnostic/index.ts";
import type { Found } from "./found.ts";
import { isRecordable } from "./record.ts";
import type { Suite, Tested } from "./suite.ts";
import { requestOf } from "./expectation.ts";
import type { EngineName, CommandName } from "../answer/index.ts";

/** Rendering options. `brief` omits the models that passed or were skipped. */
export interface SuiteTextOptions {
  readonly color: boolean;
  readonly brief: boolean;
}

/** Renders a table of the models, the details of each failure, and the counts. The text ends with a line break. */
export function suiteText({ models, unchecked }: Suite, { color, brief }: SuiteTextOptions): string {
  const paint = paintFor(color);
  const shown = brief ? models.filter(failsRun) : models;
  const width = (textOf: (model: Tested) => string): number =>
    Math.max(0, ...shown.map((model) => textOf(model).length));
  const nameWidth = width(({ config }) => config);
  const resultWidth = width(outcomeWords);
  const rows = shown.map((model) => {
    const { status, config } = model;
    const result = outcomeWords(model).padEnd(resultWidth);
    const row = `${config.padEnd(nameWidth)}  ${result}  ${timeText(model).padStart(7)}`;
    return `${marks(paint)[status](status.padEnd(7))}  ${row}`.trimEnd();
  });
  const details = models.filter(failsRun).map((model) => detailsOf(model, paint));
  const parts = [rows.join("\n"), ...details, countsText(models), ...uncheckedText({ unchecked })].filter(
    (part) => part !== "",
  );
  return `${parts.join("\n\n")}\n`;
}

/** Returns the column with the duration; "known" stands for a cached result. */
function timeText({ status, seconds, isKnown }: Tested): string {
  if (status === "skipped") return "";
  return isKnown ? "known" : `${seconds.toFixed(1)} s`;
}

/** Whether a model failed or is undecided, either of which fails the run. */
export const failsRun = ({ status }: Tested): boolean => status === "failed" || status === "unknown";

/** The colour of each status. */
const marks = (paint: Paint): Readonly<Record<Tested["status"], (text: string) => string>> => ({
  passed: paint.good,
  failed: paint.error,
  unknown: paint.warning,
  skipped: paint.faint,
});

/** Summarizes the runs of a model, and names its module if that was inferred. */
export function outcomeWords({ found, withoutDeadlock, spec, isInferred }: Tested): string {
  const second = withoutDeadlock === undefined ? "" : `; without that check, ${resultWords(withoutDeadlock.found)}`;
  return resultWords(found) + second + (isInferred === true ? ` (${spec})` : "");
}

/** Summarizes a result in a few words. */
function resultWords({ verdict, property, steps, states, sampled, headline, text }: Found): string {
  const after = steps === 0 ? "in the initial state" : `after ${steps} ${steps === 1 ? "step" : "steps"}`;
  switch (verdict) {
    case "holds":
      if (sampled !== undefined) return `no error in a sample of the states, since the spec depends on ${sampled}`;
      if (states !== null) return `no error in ${states.toLocaleString("en")} ${states === 1 ? "state" : "states"}`;
      if (steps === "all") return "no error";
      return `no error up to ${plural(steps ?? 0, "step")}${text === "" ? "" : `. ${text}`}`;
    case "violated":
      return `${property ?? "an Assert"} violated ${after}`;
    case "deadlock":
      return `deadlock ${after}`;
    case "assumption":
      return "an assumption is false";
    case "evaluation-error":
      return `evaluation error ${after}`;
    case "error":
      return "the model is invalid";
    case "unknown":
      return headline.length > 60 ? `${headline.slice(0, 57)}...` : headline;
  }
}

/** Describes a failure: its differences, the counterexample if the verdict is unexpected, and hints. */
function detailsOf(model: Tested, paint: Paint): string {
  const { status, config, differences } = model;
  const { found, expected } = failingRun(model);
  const lines = differences.map(({ message, place }) => {
    const where = place === null ? "" : `${place.file}:${place.line}: `;
    return `  ${paint.note(where)}${message}`;
  });
  const hasOtherVerdict = found.verdict !== (expected?.verdict ?? "holds");
  const text = hasOtherVerdict && found.text !== "" ? [found.text.replace(/^(?=.)/gm, "    ")] : [];
  return [`${marks(paint)[status](status)} ${paint.strong(config)}`, ...lines, ...text, ...hintsFor(model)].join("\n");
}

/** Returns the run that explains a failure: the one without the deadlock check if its recorded result has changed. */
export function failingRun(model: Tested): Tested {
  const { expected, withoutDeadlock: second } = model;
  return expected?.withoutDeadlock !== undefined && second !== undefined && failsRun(second) ? second : model;
}

/** Says how to switch off the check after an unexpected deadlock. Many specs are meant to stop. */
function deadlockHint({ config, expected, found }: Tested): readonly string[] {
  if (found.verdict !== "deadlock" || expected?.verdict === "deadlock") return [];
  const repair =
    expected?.deadlock === true
      ? 'set "deadlock": false in talus.json'
      : `add CHECK_DEADLOCK FALSE to ${config}, or "deadlock": false to its entry in talus.json`;
  return [`  If the spec may stop, as with TLC's -deadlock: ${repair}`];
}

/** The engines that have a command of their own. */
const ownCommands: Partial<Record<EngineName, CommandName>> = { explore: "explore", walks: "simulate", proof: "prove" };

/** Suggests commands to reproduce a failure, and to accept the new result. */
function hintsFor(model: Tested): readonly string[] {
  const { config, spec, engine, expected } = failingRun(model);
  if (spec === null) return [];
  const length: readonly GivenOption[] =
    expected?.length === undefined || engine === "explore" ? [] : [["length", String(expected.length)]];
  const { main, deadlock, ...request } = requestOf(spec, config, expected);
  const options: readonly GivenOption[] = [
    ...(main === undefined ? [] : [["main", main] as const]),
    ...optionsOfRequest({ ...request, deadlock }),
    ...(deadlock === true ? [["check-deadlock", null] as const] : []),
    ...length,
    ...(expected?.depth === undefined || engine !== "explore" ? [] : [["depth", String(expected.depth)] as const]),
  ];
  const own = ownCommands[engine];
  const rerun = commandLine(own ?? "check", [spec], own === undefined ? [...options, ["engine", engine]] : options);
  return [
    ...deadlockHint(model),
    `  To run it alone: ${rerun}`,
    ...(failsRun(model) && isRecordable(model)
      ? [`  To accept this result: ${commandLine("test", [config], [["update", null]])}`]
      : []),
  ];
}

/** Returns a line such as `12 models: 10 passed, 1 failed, 1 unknown; 8 cached`. */
export function countsText(models: readonly Tested[]): string {
  const count = (status: Tested["status"]): number => models.filter((model) => model.status === status).length;
  const parts = (["passed", "failed", "unknown", "skipped"] as const).flatMap((status) =>
    count(status) === 0 ? [] : [`${count(status)} ${status}`],
  );
  const known = models.filter(({ isKnown }) => isKnown).length;
  const total = `${models.length} ${models.length === 1 ? "model" : "models"}`;
  return `${total}: ${parts.join(", ")}${known === 0 ? "" : `; ${known} cached`}`;
}

/** Returns a sentence about the configurations that were neither run nor excluded; none if there are none. */
export function uncheckedText({ unchecked = [] }: Pick<Suite, "unchecked">): readonly string[] {
  const remedy =
    'Give each an entry in talus.json: {"spec": "MODULE.tla"} runs it, and {"skip": "REASON"} excludes it.';
  return unchecked.length === 0 ? [] : [`Not checked: ${unchecked.join(", ")}. ${remedy}`];
}
