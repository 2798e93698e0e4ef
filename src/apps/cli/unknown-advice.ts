import {
  type Checked,
  type CommandName,
  type EngineSummary,
  isAboutVariableQuantifier,
  type Unknown,
  unmet,
} from "../../commands/answer/index.ts";
import { mainEngines, onlyFindsViolations } from "../../commands/api/engines.ts";
import { commandLine, optionsOfRequest } from "../../commands/report/index.ts";
import { takesOption } from "./options.ts";
import { repeatedWith } from "./repeated-with.ts";
import type { Options } from "../../commands/api/options.ts";

export const memoryAdvice = "To fit in memory: raise --memory, or use smaller constants";

/** The commands that run one of the engines of `check`. */
const singleEngine: readonly CommandName[] = ["prove", "explore", "simulate", "dfs"];

/** Returns the remedy for the cause of an `unknown` verdict, or "" if no option or command is known to help. */
export function unknownAdvice(answer: Checked, verdict: Unknown, options: Options, words?: readonly string[]): string {
  const { command, model, problem, details } = answer;
  if (verdict.reason === "interrupted" || !takesOption(command, "timeout")) return "";
  const unsupported = unsupportedAdvice(answer);
  if (unsupported !== null) return unsupported;
  if (details.induction?.obligations.some(({ refusal }) => refusal !== undefined))
    return "To get a proof: rewrite that expression, or bound the types, as in Len(s) <= 3";
  const { only, unsupported: properties, obligations = [] } = details.induction ?? {};
  if (obligations.every((o) => o.answer === "holds")) {
    if (only !== undefined) return "To check the whole candidate: omit --only";
    if (properties !== undefined)
      return `To check ${properties[0]}: use talus prove. To leave it out: name the others with --safety`;
  }
  const moreTime = `To run longer: ${repeatedWith(words, "timeout", longerTimeout(answer))}`;
  if (verdict.reason === "timeout") return moreTime;
  if (verdict.reason === "memory") return memoryAdvice;
  if (verdict.cause === "disk") return "To continue: free disk space, raise --disk, or use another directory";
  if (verdict.cause === "vacuous") return "To check liveness: bound the spec with guards in place of a constraint";
  if (verdict.cause === "exit") return 'To search further: relax the condition of TLCSet("exit", ...)';
  if (verdict.cause === "recursion")
    return "To end the recursion: give it a base case with IF, since an action evaluates every disjunct";
  if (verdict.cause === "bound")
    return `To search deeper: raise --${takesOption(command, "depth") ? "depth" : "length"}`;
  const sizes = details.induction?.obligations.flatMap(({ size }) => size ?? []) ?? [];
  if (sizes.length > 0 && takesOption(command, "max-size"))
    return `To look for a larger counterexample: use --max-size ${2 * Math.max(...sizes)}`;
  if (problem === null) return ""; // the run was killed by a stack overflow
  const deciding = decidingEngines(answer);
  if (deciding.some(wasCutOff)) return moreTime;
  if (deciding.some(ranOutOfMemory)) return memoryAdvice;
  const omitsEngine = mainEngines.some((name) => options.engines?.includes(name) === false);
  if (omitsEngine) return "To try the other engines: omit --engine";
  const ranPortfolio = details.engines !== undefined;
  if (ranPortfolio || !singleEngine.includes(command)) return "";
  const purpose = verdict.cause === "walks" ? "To check all short behaviours" : "To try the other engines";
  return `${purpose}: ${commandLine("check", [model.request.spec], optionsOfRequest(model.request))}`;
}

/** Returns a time limit at least four times as long as this run, in multiples of ten minutes. */
export function longerTimeout({ stats }: Checked): string {
  const tenMinutes = 600;
  const seconds = Math.max(1, stats["wallSeconds"] ?? 0);
  return String(tenMinutes * Math.ceil((4 * seconds) / tenMinutes));
}

/** Advice for a check that no engine supports, so that no amount of time or memory decides it. */
function unsupportedAdvice({ verdict, others, obligations, details }: Checked): string | null {
  const verdicts = [verdict, ...others, ...(details.engines ?? []).map((engine) => engine.verdict)];
  if (verdicts.some((other) => other?.kind === "unknown" && isAboutVariableQuantifier(other)))
    return "To check it: quantify over a constant set, and test membership inside, as in \\A x \\in All : [](x \\in S => F)";
  if (verdicts.some((other) => other?.kind === "unknown" && other.cause === "formula"))
    return "No engine supports this temporal formula: rewrite it, or remove it from the model";
  return unmet(obligations).some(({ kind }) => kind === "periodic")
    ? "No engine supports _PERIODIC: remove it from the configuration"
    : null;
}

/** The engines of a portfolio that could decide the open checks. Only explicit search evaluates a postcondition. */
function decidingEngines({ details, obligations }: Checked): readonly EngineSummary[] {
  const needsSearch = unmet(obligations).some(({ kind }) => kind === "postcondition");
  return (details.engines ?? []).filter((summary) =>
    needsSearch ? summary.engine === "explore" : !onlyFindsViolations(summary),
  );
}

/** Whether an engine was still running when the time limit or a cancellation ended it. */
function wasCutOff({ verdict, failure }: EngineSummary): boolean {
  if (verdict === null) return failure === null;
  return verdict.kind === "unknown" && (verdict.reason === "timeout" || verdict.reason === "interrupted");
}

function ranOutOfMemory({ verdict, failure }: EngineSummary): boolean {
  return failure === "memory" || (verdict?.kind === "unknown" && verdict.reason === "memory");
}
