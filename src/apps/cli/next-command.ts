import { type Answer, type Checked, type CommandName, isCounterexample } from "../../commands/answer/index.ts";
import { constraintOn, mainGrowths } from "../../commands/answer/diagnosis.ts";
import { largestComplete } from "../../commands/answer/fit.ts";
import { commandLine, type GivenOption, instanceCommand, optionsOfRequest } from "../../commands/report/index.ts";
import { inDirectory } from "../../base/path.ts";
import { withConstraint } from "../../frontend/model/with-constraint.ts";
import { tuning } from "../../runtime/index.ts";
import { codeExamples } from "./codes/code-examples.ts";
import { forecastText } from "./progress.ts";
import { takesOption } from "./options.ts";
import { type Focus, nextFocus } from "../../commands/api/focus.ts";
import { repeatedWith, withOption, withoutOption } from "./repeated-with.ts";
import type { Settings } from "./settings.ts";
import { longerTimeout, unknownAdvice } from "./unknown-advice.ts";

type AdviceSettings = Pick<Settings, "out" | "options"> & Partial<Pick<Settings, "words">>;

/**
 * Suggests one next command after an answer, with its purpose, as in `To see why: talus explain Spec.tla`. Empty if
 * there is nothing to suggest.
 */
export function nextCommand(answer: Answer, settings: AdviceSettings): string {
  // the error for a missing configuration names its own command
  if (answer.warnings.some(({ code }) => code === "N701")) return "";
  const documentedError = answer.warnings.find((d) => d.severity === "error" && codeExamples.has(d.code));
  if (documentedError !== undefined) return `To see an example: talus help ${documentedError.code}`;
  return answer.kind === "checked" ? followUp(answer, settings) : "";
}

/** Chooses the advice by the verdict. `given` holds the options that a suggestion needs to check the same model. */
function followUp(answer: Checked, settings: AdviceSettings): string {
  const { request } = answer.model;
  const given = optionsOfRequest(request);
  if (answer.details.mutation !== undefined)
    return `To re-run one mutant: ${commandLine("mutate", [request.spec], [...given, ["mutant", "N"]])}`;
  const directory = request.mutation === undefined ? settings.out : null;
  const otherFailure = answer.details.induction && nextFocus(answer.details.induction);
  // `merge` also answers with an induction, but has no focus
  if (otherFailure != null && settings.words?.[0] === "induct") return focusAdvice(otherFailure, settings.words);
  if (isCounterexample(answer.verdict)) return afterTrace(answer, given, directory, settings.words);
  if (request.mutation !== undefined) return "";
  if (answer.details.fit?.length) {
    const best = answer.verdict.kind === "unknown" ? largestComplete(answer.details.fit) : undefined;
    return best === undefined ? "" : `Largest complete instance: ${instanceCommand(best)}`;
  }
  const remedy = growthAdvice(answer) ?? completionAdvice(answer, given) ?? fitAdvice(answer, settings);
  return remedy ?? effortAdvice(answer, given, settings);
}

/** Suggests the options for another failure of an induction. */
function focusAdvice({ focus = "", focusAction }: Focus, words: readonly string[]): string {
  // an implication has no action, so an earlier choice of one would exclude it
  const line =
    focusAction === undefined
      ? repeatedWith(withoutOption(words, "focus-action", true), "focus", focus)
      : repeatedWith(withOption(words, "focus", focus), "focus-action", focusAction);
  return `To see the next failure: ${line}`;
}

/** Suggests `--fit` for a model that is too large; null if it is not, or if that does not apply. */
function fitAdvice({ command, verdict, details }: Checked, { options, words }: AdviceSettings): string | null {
  const isTooLarge = details.diagnosis !== undefined || (details.completion !== undefined && lacksEffort(verdict));
  if (!isTooLarge || command !== "check" || options.fit === true) return null;
  return `To find an instance that finishes: ${repeatedWith(words, "fit")}`;
}

/** Suggests a constraint on whatever keeps growing, since more time is unlikely to help. Null if nothing does. */
function growthAdvice({ command, model: { request }, details }: Checked): string | null {
  const growing = mainGrowths(details.diagnosis?.growing ?? []);
  if (growing.length === 0) return null;
  const constraint = constraintOn(growing);
  if (constraint === null) return `To stop the growth: bound ${growing[0].variable} with a guard or --constraint`;
  const bounded = optionsOfRequest(withConstraint(request, constraint));
  return `To bound the growth (not tried): ${commandLine(command, [request.spec], bounded)}`;
}

const lacksEffort = (verdict: Checked["verdict"]): boolean =>
  verdict.kind === "holds" || (verdict.kind === "unknown" && verdict.reason === "timeout");

/** Suggests more time or another engine. */
function effortAdvice(answer: Checked, given: readonly GivenOption[], settings: AdviceSettings): string {
  if (isWorthMoreTime(answer)) return moreWalksAdvice(answer, given);
  if (answer.verdict.kind === "unknown") return unknownAdvice(answer, answer.verdict, settings.options, settings.words);
  return afterBound(answer, given);
}

/**
 * Suggests the command that is most likely to complete a portfolio's answer; null if that is just a longer run, or if
 * more effort would not help.
 */
function completionAdvice(answer: Checked, given: readonly GivenOption[]): string | null {
  const { verdict, model, details } = answer;
  const { command = "check", forecast } = details.completion ?? {};
  if (command === "check" || !lacksEffort(verdict) || !takesAll(command, given)) return null;
  const line = commandLine(command, [model.request.spec], given);
  return forecast === undefined
    ? `To look for a proof for longer: ${line}`
    : `To check every reachable state (forecast: at least ${forecastText(forecast)}): ${line}`;
}

/** Whether more walks are the best next step: coverage is growing, and nothing else keeps the verdict open. */
function isWorthMoreTime({ command, verdict, details }: Checked): boolean {
  const foundNothing = verdict.kind === "unknown" && (verdict.cause === "walks" || verdict.reason === "timeout");
  const isOpen = verdict.kind === "holds" || (foundNothing && command === "simulate");
  return isOpen && details.beyond === undefined && details.coverage?.guided?.isGrowing === true;
}

/** Suggests a longer run, whose walks may be as long as the longest one so far. */
function moreWalksAdvice(answer: Checked, given: readonly GivenOption[]): string {
  const command = answer.command === "simulate" ? "simulate" : "check";
  const longest = answer.details.coverage?.longest ?? 0;
  const length: GivenOption[] = longest > tuning.simulate.length ? [["length", String(longest)]] : [];
  const options: GivenOption[] = [...given, ...length, ["timeout", longerTimeout(answer)]];
  return `Coverage was still growing. To run longer: ${commandLine(command, [answer.model.request.spec], options)}`;
}

/** Whether a command accepts all these options. Without them it would check something else. */
function takesAll(command: CommandName, given: readonly GivenOption[]): boolean {
  return given.every(([name]) => takesOption(command, name));
}

/** Suggests explaining this very trace: another command, or this one with other options, might not find it again. */
function afterTrace(
  answer: Checked,
  given: readonly GivenOption[],
  directory: string | null,
  words: AdviceSettings["words"],
): string {
  const { command, model, problem, details } = answer;
  if (details.explanation !== undefined || command === "induct" || command === "export") return "";
  if (directory !== null && problem?.alias === null && takesAll("explain", given)) {
    const trace = inDirectory(directory, `${model.name}_Trace1.itf.json`);
    const skipOption: GivenOption[] = problem.program.skipsUndefined === true ? [["undefined", "skip"]] : [];
    return `To see why: ${commandLine("explain", [model.request.spec, trace], [...given, ...skipOption])}`;
  }
  return takesAll(command, [["explain", null]]) ? `To see why: ${repeatedWith(words, "explain")}` : "";
}

/** Suggests how to go beyond a bounded success. */
function afterBound(answer: Checked, given: readonly GivenOption[]): string {
  const { command, verdict, model, problem, details } = answer;
  if (command === "induct" || command === "export" || problem === null || problem.init === null) return "";
  if (verdict.kind !== "holds" || verdict.complete || verdict.depth < 0 || verdict.isExit === true) return "";
  const files = [model.request.spec];
  // the portfolio has already tried the engines of `prove` and `explore`, so only more time can help
  if (details.engines !== undefined)
    return `To search deeper: ${commandLine("check", files, [...given, ["timeout", longerTimeout(answer)]])}`;
  // a hidden input that makes the search a sample rules out a proof too
  if (verdict.sampled !== undefined) return "";
  const needsSearch = answer.obligations?.some(({ kind }) => ["postcondition", "possible", "periodic"].includes(kind));
  return needsSearch !== true
    ? `To check behaviours of any length: ${commandLine("prove", files, given)}`
    : `To check every reachable state: ${commandLine("explore", files, given)}`;
}
