import { type FitInstance, instanceText, sizesText } from "../answer/fit.ts";
import type { Checked } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { isComplete, isCounterexample, isError, isSuccess, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { subjectOf } from "../portfolio/further-errors.ts";
import { isEndedBySpec } from "../portfolio/rank.ts";
import { tuning } from "../../runtime/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import type { Stage, Turn } from "../runner/stage.ts";
import { orBugReport } from "../task/or-bug-report.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import { type Fact, withFacts } from "../../semantics/verdict/fact.ts";

/** With the option `fit`, looks for the largest instance that finishes, unless the model itself soon does. Nothing of
 *  an instance joins the evidence, except a trace that replays on the configured model. */
export const fit: Stage = (query) => {
  if (query.options.fit !== true) return null;
  const options = { ...query.options, length: undefined, keepGoing: undefined };
  const instances: FitInstance[] = [];
  /** The last instance with each error. */
  const failed = new Map<string, FitInstance>();
  let decided: Checked | null = null;
  /** An undecided second attempt at the configured model that got further than the first. */
  let deeper: Checked | undefined;
  let diagnosis: Checked["details"]["diagnosis"];
  const diagnosed = (answer: Checked): Checked =>
    diagnosis === undefined ? answer : { ...answer, details: { ...answer.details, diagnosis } };
  let crashes: readonly Fact[] = [];
  const tryInstances = async (main: Checked, turn: Turn): Promise<void> => {
    const { diagnoseSize } = await import("../../analysis/growth/index.ts");
    const { growInstances } = await import("./fit/grow-instances.ts");
    const { replayError } = await import("./fit/replay-error.ts");
    const { problem, details, model } = main;
    const context = { ...options, quint: model.quint };
    diagnosis = details.diagnosis ?? (problem && diagnoseSize(problem, turn.budget, context)) ?? undefined;
    for await (const { instance, answer } of growInstances(diagnosed(main), options, turn)) {
      instances.push(instance);
      if (answer !== null && instance.status === "error")
        failed.set(isCounterexample(answer.verdict) ? subjectOf(answer.verdict) : answer.verdict.kind, instance);
      options.onNote?.(`With ${sizesText(instance)}: ${instance.result}.`);
      decided = answer && replayError(main, answer, options);
      turn.report();
      if (decided !== null) return;
    }
  };
  const search = async (main: Checked, turn: Turn): Promise<void> => {
    crashes = await orBugReport(() => tryInstances(main, turn), "fit");
    if (decided !== null) return;
    const mayFinish = instances
      .slice(-1)
      .every(({ status, constraint }) => status !== "unfinished" && constraint === null);
    if (!mayFinish || turn.budget.spent() !== null) return;
    const keep = (answer: Checked): void => {
      decided = isDecided(answer) ? answer : null;
      if (decided === null && answer.depth > main.depth) deeper = answer;
    };
    keep(await turn.ask({ ...query, options: { ...options, diagnoses: false } }, keep));
  };
  return {
    mainQuery: { ...query, options, timeShare: tuning.fit.shares.configured },
    after: (main) => (isDecided(main) || options.signal?.aborted === true ? null : (turn) => search(main, turn)),
    join: (main) => {
      if (isDecided(main)) return main;
      const warned = decided !== null && isError(decided.verdict) ? [] : [...failed.values()];
      const answer = decided ?? undecided(diagnosed(deeper ?? main));
      return withInstances(withFacts(answer, crashes), instances, warned);
    },
  };
};

const isDecided = ({ verdict, problem }: Checked): boolean =>
  isComplete(verdict) || isError(verdict) || isEndedBySpec(verdict) || problem?.init === null;

/** Next to a table of complete instances, a bounded success would be taken for a complete one. A timeout was only
 *  that of a share of the time limit. */
function undecided(main: Checked): Unconcluded {
  const open = unknownVerdict("the configured model did not finish", main.depth);
  if (isSuccess(main.verdict)) return { ...main, findings: [open] };
  return mapFindings(main, (finding) => (finding.kind === "unknown" && finding.reason === "timeout" ? open : finding));
}

function withInstances(
  answer: Unconcluded,
  instances: readonly FitInstance[],
  failed: readonly FitInstance[],
): Unconcluded {
  const warnings = failed.map((one) =>
    runDiagnostic("W790", { instance: instanceText(one), error: one.result }, noSpan),
  );
  return {
    ...answer,
    warnings: [...answer.warnings, ...warnings],
    details: { ...answer.details, fit: [...instances] },
  };
}
