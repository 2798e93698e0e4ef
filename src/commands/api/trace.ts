import type { Checked, Followed } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { logFile } from "./logs/log-file.ts";
import { checkLogOptions } from "./logs/log-options.ts";
import { type LogTask, validateLogs } from "./logs/validate-logs.ts";
import { refusalSentence } from "../report/index.ts";
import type { Options, OptionsOf } from "./options.ts";
import { fails, textsOf, weakerText } from "../stages/pluscal-texts.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import { answerOf } from "../runner/answer/answer-of.ts";
import { limitsOf, timeOptions } from "../runner/time-limits.ts";

export interface TraceOptions extends OptionsOf<"logs" | "unlogged" | "fields" | "actors"> {
  readonly logs: readonly string[];
}

type TraceAnswer = Followed | Checked;

/** Validates an implementation's logs against the spec, and explains the first rejected line. */
export async function trace(model: Model, options: TraceOptions): Promise<Followed | Checked> {
  const files = options.logs.map((path) => logFile(model.host, path));
  try {
    const limits = limitsOf(options);
    const [likely, other] = textsOf(model);
    const first = await validate(likely, files, options);
    if (other === undefined) return first;
    if (fails(first)) return weakerText(first);
    return weakerText(first, await validate(other, files, { ...options, ...timeOptions(limits) }));
  } finally {
    for (const file of files) await file.close();
  }
}

async function validate(model: Model, files: LogTask["files"], options: TraceOptions): Promise<TraceAnswer> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("trace", model, diagnostics, run);
  const errors = [...checkLogOptions(problem.program, options)];
  if (problem.init === null || problem.next === null) errors.push(runDiagnostic("E706", {}, noSpan));
  if (options.logs.length === 0)
    errors.push(runDiagnostic("E770", { option: "logs", problem: "the list is empty" }, noSpan));
  if (errors.length > 0) return refused("trace", model, [...diagnostics, ...errors], run);
  const verdict = checkAssumptions(problem);
  if (verdict !== null)
    return answerOf({ ...mapFindings(refused("trace", model, diagnostics, run), () => verdict), problem });
  const { answer, clashes } = await tryBothMeanings({ model, problem, files, run }, options);
  const warnings = [...diagnostics, ...clashes, ...answer.warnings];
  if (answer.kind === "checked") return refused("trace", model, warnings, run);
  return { ...answer, warnings, stats: run.measured({ lines: answer.lines }) };
}

/** A field such as `clock` is ambiguous if the spec has a variable of that name (a "clash"): it may have its reserved
 *  role, or hold the variable's value. The log passes if it fits with either meaning, and W771 gives the result of
 *  each. */
async function tryBothMeanings(
  task: LogTask,
  options: Options,
): Promise<{ readonly answer: TraceAnswer; readonly clashes: readonly Diagnostic[] }> {
  const reserved = await validateLogs(task, options);
  const asVariables = async (names: readonly string[]): Promise<TraceAnswer> => {
    const fields = { ...options.fields, ...Object.fromEntries(names.map((name) => [name, "variable" as const])) };
    return (await validateLogs(task, { ...options, fields })).answer;
  };
  // Numbers that run backwards (W774) are not time stamps, so that result does not count.
  const isBackward = reserved.clashes.has("clock") && reserved.answer.warnings.some(({ code }) => code === "W774");
  const answers = isBackward ? [] : [reserved.answer];
  const clashes: Diagnostic[] = [];
  for (const [field, role] of reserved.clashes) {
    const answer = await asVariables([field]);
    answers.push(answer);
    const reservedMeaning = role === "ignore" ? "a comment" : `the line's ${role}`;
    const reservedOutcome = isBackward ? "the clock runs backwards" : outcomeOf(reserved.answer);
    const outcome = `As the variable, ${outcomeOf(answer)}. As ${reservedMeaning}, ${reservedOutcome}`;
    clashes.push(runDiagnostic("W771", { field, role, outcome }, noSpan));
  }
  // As a last attempt, read all the ambiguous fields as variables.
  if (clashes.length > 1 && !answers.some(isAccepted)) answers.push(await asVariables([...reserved.clashes.keys()]));
  return {
    answer: answers.findLast(isAccepted) ?? answers.find(({ kind }) => kind === "followed") ?? answers[0],
    clashes,
  };
}

function isAccepted(answer: TraceAnswer): boolean {
  return answer.kind === "followed" && answer.result.kind === "accepted";
}

function outcomeOf(answer: TraceAnswer): string {
  if (answer.kind === "checked") return "the log cannot be checked";
  const { result } = answer;
  if (result.kind === "refused")
    return `line ${result.refusal.line.line} is rejected: ${refusalSentence(result.refusal)}`;
  return result.kind === "accepted" ? "the log is accepted" : "the result is unknown";
}
