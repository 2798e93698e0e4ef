import type { Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { innerActions } from "../../semantics/actions/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";

/** Returns the action in which Next cannot be evaluated at the end of a counterexample; null if that is not its error, or
 *  if it is not known. A helper may belong to several actions, so these are evaluated. */
export function undefinedAction(problem: Problem, verdict: Counterexample): string | null {
  const { program, next } = problem;
  const isInNext =
    verdict.kind === "evaluation-error" ? verdict.in === "next" : verdict.kind === "assert" && !verdict.check;
  if (next === null || !isInNext || !("diagnostic" in verdict)) return null;
  const { file, start } = verdict.diagnostic.span;
  const actions = splitNext(program, next, innerActions(program, next));
  const state = verdict.trace.states[verdict.trace.states.length - 1].values;
  const probe = new Probe(problem);
  const failing = actions.find(({ expr }) => {
    const result = probe.successors(expr, state);
    return result instanceof EvaluationError && result.diagnostic.span.start === start;
  });
  const containing = actions.filter(({ expr }) =>
    [...reachable(expr, (e) => evaluatedParts(e, program))].some(
      ({ span }) => span.file === file && span.start === start,
    ),
  );
  const name = failing?.name ?? (containing.length === 1 ? containing[0].name : "Next");
  return name === "Next" ? null : name;
}
