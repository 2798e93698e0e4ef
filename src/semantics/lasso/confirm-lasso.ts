import { createAfterAssumptions, EvaluationError, type Evaluator, type Moment } from "../evaluator/index.ts";
import { readsChangingRegister } from "../../core/ir/changing-registers.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { mayNeedStuttering, stutteringReason } from "../temporal/needs-stuttering.ts";
import { NotCheckable } from "../temporal/quantifier-scopes.ts";
import { Translator } from "../temporal/translate.ts";
import { ReplayRefused, statesText } from "../verdict/confirm.ts";
import { type Unknown, type Verdict, unknownVerdict } from "../verdict/verdict.ts";
import { judgeLasso, truthOverLasso } from "./judge-lasso.ts";

/** The verdict for a behaviour that a search says is one of the spec's and violates a property, after an evaluator of
 *  its own has judged both. `unknown` where that cannot be judged. Throws ReplayRefused where the judgement is
 *  another. `moments`: for each state of the trace what the search knew when it was done with it, where a property may ask
 *  for that; a step may only ask for the level. */
export function confirmLasso(
  problem: Problem,
  property: NamedExpr,
  trace: Trace,
  seed: number,
  moments?: readonly Moment[],
): Verdict {
  const { program } = problem;
  const loop = trace.loop ?? trace.states.length - 1;
  const momentOf = moments && ((state: number): Moment => moments[state - 1] ?? moments[loop]);
  const { evaluator, atLevel } = createAfterAssumptions(
    program,
    { seed },
    momentOf && ((n) => ({ level: momentOf(n).level })),
  );
  const unknown = (reason: string): Unknown =>
    unknownVerdict(`a counterexample to ${property.name} could not be confirmed: ${reason}`, 0);
  const refuse = (why: string): Verdict => {
    if (mayHaveStuttered(problem, property, evaluator)) return { ...unknown(stutteringReason), cause: "formula" };
    // the replay evaluates the spec in another order than the search
    if (program.definitions.some(({ body }) => readsChangingRegister(program, body)))
      return unknown("the spec reads a register that the search writes");
    throw disagreement(property, trace, why);
  };
  const judgement = judgeLasso(problem, evaluator, trace, atLevel);
  if (judgement.kind === "rejected") return refuse(judgement.reason);
  if (judgement.kind === "undecided") return unknown(judgement.reason);
  const judge = createAfterAssumptions(program, { seed }, momentOf);
  const truth = truthOverLasso(problem, judge.evaluator, trace, property.expr, judge.atLevel);
  if (truth.kind === "true") return refuse("the behaviour satisfies the property");
  if (truth.kind === "undecided") return unknown(truth.reason);
  return { kind: "violated", of: "liveness", property: property.name, conjunct: null, trace };
}

/** Whether the search may have been right about a behaviour whose stuttering steps it has then removed. */
function mayHaveStuttered({ program, fairness }: Problem, property: NamedExpr, evaluator: Evaluator): boolean {
  const translator = new Translator(program, evaluator);
  try {
    const parts = [...fairness.map((f) => translator.translate(f, true)), translator.translate(property.expr, false)];
    return parts.some((part) => mayNeedStuttering(part, translator.atoms));
  } catch (error) {
    if (error instanceof NotCheckable || error instanceof EvaluationError) return false;
    throw error;
  }
}

function disagreement(property: NamedExpr, trace: Trace, why: string): ReplayRefused {
  return new ReplayRefused(`a counterexample to ${property.name} is wrong: ${why}\n${statesText(trace)}`, trace);
}
