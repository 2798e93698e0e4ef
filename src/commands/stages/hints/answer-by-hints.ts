import type { CommandName } from "../../answer/index.ts";
import { evidenceOf } from "../../../semantics/verdict/evidence.ts";
import { type Counterexample, failedCheck, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { pose } from "../../../frontend/model/index.ts";
import { withTraceDepth } from "../../portfolio/rank.ts";
import type { Result } from "../../task/strategy-events.ts";
import { type Budget, tuning, workwatch } from "../../../runtime/index.ts";
import type { Hints } from "../../task/hints.ts";
import { listObligations } from "../../task/list-obligations.ts";
import { boundOf } from "../../task/options.ts";
import { begin } from "../../task/run.ts";
import { checked } from "../../runner/answer/checked.ts";
import type { EarlyAnswer, Query } from "../../runner/stage.ts";
import { acceptsHints } from "./accepts-hints.ts";
import { withGeneratedNames } from "./generated-names.ts";
import { hintedErrors } from "./hinted-errors.ts";

/** Returns the answer that the hints give to a query; undefined if they lead to no error. It is final unless the
 *  options ask for further errors. */
export async function answerByHints(
  command: CommandName,
  { model, options }: Query,
  stored: Hints,
  budget: Budget,
): Promise<EarlyAnswer | undefined> {
  const { keepGoing = false, maxErrors = 1, seed = 1 } = options;
  const worked = workwatch();
  const { problem, diagnostics } = pose(model, { checks: ["_POSSIBLE", "POSTCONDITION"] });
  // the files that a spec writes would be missing after a hit
  if (problem === null || model.host.write !== undefined || !acceptsHints(problem)) return undefined;
  const hints = withGeneratedNames(stored, problem, model);
  const bound = command === "check" ? boundOf(options) : undefined;
  const length = command === "check" ? (bound ?? Infinity) : (options.length ?? tuning.simulate.length);
  const asked = listObligations(command, model, problem).filter((one) => one.required && one.kind !== "assumption");
  const errors: Counterexample[] = [];
  const hasEnough = (): boolean =>
    !keepGoing || asked.every(({ name }) => errors.some((error) => failedCheck(error) === name));
  for await (const error of hintedErrors(problem, hints, { length, seed, budget })) {
    // only the engines know how to go on after an evaluation error
    if (keepGoing && "diagnostic" in error) continue;
    errors.push(error);
    if (hasEnough()) break;
  }
  if (errors.length === 0) return undefined;
  const results = errors.map((error) => resultOf(error, worked()));
  const [first, ...others] = results;
  const question = { bound, checkErrors: keepGoing ? others : undefined };
  const answer = checked(command, model, problem, first, diagnostics, begin(options), first.details, question);
  // the translation of a Quint spec may withdraw an error
  return isCounterexample(answer.verdict) ? { answer, isFinal: maxErrors <= 1 && hasEnough() } : undefined;
}

function resultOf(error: Counterexample, workSeconds: number): Result {
  const evidence = evidenceOf([error]);
  return withTraceDepth({
    ...evidence,
    engine: "hints",
    solver: "no solver",
    stats: { ...evidence.stats, workSeconds },
  });
}
