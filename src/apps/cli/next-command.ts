import type { Answer, Checked, CommandName } from "../../answer/index.ts";
import { commandLine, type GivenOption, optionsOfRequest } from "../../api/report/index.ts";
import { inDirectory } from "../../base/path.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { refusalsOf } from "../../portfolio/run/judge.ts";
import { tuning } from "../../runtime/index.ts";
import { codeExamples } from "./codes/code-examples.ts";
import { optionsOf } from "./options.ts";

type Next = "prove" | "explore" | "simulate" | "check";

/** What each command adds to a verdict. */
const purposes: Readonly<Record<Next, string>> = {
  prove: "To check behaviours of any length",
  explore: "To check every reachable state",
  simulate: "To look for errors in longer behaviours",
  check: "To check all short behaviours",
};

type ByCommand = Readonly<Partial<Record<CommandName, Next>>>;
const outOfReach: ByCommand = {
  check: "simulate",
  explain: "simulate",
  prove: "explore",
  explore: "simulate",
  dfs: "simulate",
  simulate: "check",
};

/** What may know more after an `unknown`. */
const afterUnknown: Readonly<Record<Extract<Verdict, { kind: "unknown" }>["reason"], ByCommand>> = {
  timeout: outOfReach,
  memory: outOfReach,
  incomplete: {
    check: "explore",
    explain: "explore",
    prove: "explore",
    explore: "check",
    dfs: "check",
    simulate: "check",
  },
  interrupted: {},
};

/** The command that goes on from an answer, with what it is good for: `To see why: talus explain Spec.tla`. Empty where
 *  there is nothing to add. `directory`: where the files of the answer are. */
export function nextCommand(answer: Answer, directory: string | null): string {
  const mistake = answer.warnings.find((d) => d.severity === "error" && codeExamples.has(d.code));
  if (mistake !== undefined) return `To see an example: talus help ${mistake.code}`;
  const next = followUp(answer, directory);
  return next !== "" && answer.kind === "checked" && answer.verdict.kind === "deadlock"
    ? `${next}\nIf the spec may stop there, that is not an error: add --no-deadlock`
    : next;
}

function followUp(answer: Answer, directory: string | null): string {
  if (answer.kind !== "checked") return "";
  const { request } = answer.model;
  const given = optionsOfRequest(request);
  if (answer.details.mutation !== undefined)
    return `To re-run one mutant: ${commandLine("mutate", [request.spec], [...given, ["mutant", "N"]])}`;
  if (request.mutation !== undefined) return isCounterexample(answer.verdict) ? afterTrace(answer, given, null) : "";
  if (isCounterexample(answer.verdict)) return afterTrace(answer, given, directory);
  if (isWorthMoreTime(answer)) {
    const command = answer.command === "simulate" ? "simulate" : "check";
    // at least four times as long, in multiples of ten minutes
    const timeout = String(600 * Math.ceil(Math.max(1, answer.stats["wallSeconds"] ?? 0) / 150));
    const longest = answer.details.coverage?.longest ?? 0;
    const length: GivenOption[] = longest > tuning.simulate.length ? [["length", String(longest)]] : [];
    const line = commandLine(command, [request.spec], [...given, ...length, ["timeout", timeout]]);
    return `Coverage was still growing. To run longer: ${line}`;
  }
  const next = candidates(answer).find((command) => takesAll(command, given));
  if (next === undefined) return "";
  // no other command knows more than `check` with all its engines
  if (answer.details.engines !== undefined)
    return `To look further for ten minutes: ${commandLine("check", [request.spec], [...given, ["timeout", "600"]])}`;
  return `${purposes[next]}: ${commandLine(next, [request.spec], given)}`;
}

function isWorthMoreTime({ verdict, details }: Checked): boolean {
  const isOpen = verdict.kind === "holds" || (verdict.kind === "unknown" && verdict.reason !== "memory");
  return isOpen && details.beyond === undefined && details.coverage?.guided?.isGrowing === true;
}

/** A command that does not take all of the options would check something else. */
function takesAll(command: CommandName, given: readonly GivenOption[]): boolean {
  const taken = new Set<string>(optionsOf(command).map(([name]) => name));
  return given.every(([name]) => taken.has(name));
}

/** Suggests explaining this very trace: another command, or this one with other options, might not find it again. */
function afterTrace(answer: Checked, given: readonly GivenOption[], directory: string | null): string {
  const { command, model, problem, details } = answer;
  if (details.explanation !== undefined || command === "induct" || command === "export") return "";
  if (directory !== null && problem?.alias === null && takesAll("explain", given)) {
    const trace = inDirectory(directory, `${model.name}_Trace1.itf.json`);
    return `To see why: ${commandLine("explain", [model.request.spec, trace], given)}`;
  }
  return takesAll(command, [["explain", null]]) ? "To see why: add --explain" : "";
}

/** What may come next, the best first. */
function candidates({ command, verdict, problem }: Checked): readonly Next[] {
  if (command === "induct" || command === "export") return [];
  if (verdict.kind === "unknown") {
    const next = afterUnknown[verdict.reason][command];
    return next === undefined ? [] : [next];
  }
  if (verdict.kind !== "holds" || verdict.complete || verdict.depth < 0 || problem === null || problem.init === null)
    return [];
  return refusalsOf({ ...problem, liveness: [] }).names.length === 0 ? ["prove", "explore"] : ["explore"];
}
