// Differential test of the chained engine, a bounded symbolic search, against a naive breadth-first search. On random
// specs, it must report an error within the bound exactly if there is one, and that error must be real.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Check, Problem } from "../../src/core/ir/ir.ts";
import { printValue, type Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { Judge } from "../../src/semantics/evaluator/judge.ts";
import { isCounterexample } from "../../src/semantics/verdict/verdict.ts";
import { chained } from "../commands/portfolio/alone.ts";
import { messageSpecs, modelOf, specsWithChecks } from "./checked-spec-arbitrary.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 1000 : 40;

type State = readonly Value[];

const text = (state: State): string => state.map((value) => printValue(value)).join(" | ");

/** Returns each error within `bound` steps, as "steps: error at state". Behaviours end at their first error, and have
 *  no stuttering step. */
function errorsWithin(problem: Problem, bound: number): ReadonlySet<string> {
  const { init, next, checkDeadlock } = problem;
  if (init === null || next === null) throw new Error("the spec has Init and Next");
  const evaluator = createEvaluator(problem.program);
  const judge = new Judge(problem, evaluator);
  const errors = new Set<string>();
  /** Records the errors of a state and of the step to it. Returns whether the search continues from that state. */
  const checkAndKeep = (before: State | null, state: State, steps: number): boolean => {
    let hasNoError = true;
    const recordError = (check: Check, error: EvaluationError | null): void => {
      errors.add(`${steps}: ${error === null ? check.name : "evaluation-error"} at ${text(state)}`);
      hasNoError = false;
    };
    const isWithinConstraints =
      judge.allowsState(state, recordError) && (before === null || judge.allowsStep(before, state, recordError));
    judge.state(state, recordError);
    if (before !== null) judge.step(before, state, recordError);
    return hasNoError && isWithinConstraints;
  };
  let level = evaluator.initialStates(init).flatMap(({ values }) => (checkAndKeep(null, values, 0) ? [values] : []));
  for (let steps = 0; steps < bound; steps++) {
    const following = new Map<string, State>();
    for (const state of level)
      try {
        const successors = evaluator.successors(next, state).map(({ values }) => values);
        if (successors.length === 0 && checkDeadlock) errors.add(`${steps}: deadlock at ${text(state)}`);
        for (const successor of successors)
          if (text(successor) !== text(state) && checkAndKeep(state, successor, steps + 1))
            following.set(text(successor), successor);
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        errors.add(`${steps}: evaluation-error at ${text(state)}`);
      }
    level = [...following.values()];
  }
  return errors;
}

test.each([
  ["", specsWithChecks, runs],
  [" of messages", messageSpecs, runs / 4],
])("chained layers find an error of random specs%s exactly if a naive search does", async (_, specs, numRuns) => {
  const property = fc.property(
    specs,
    fc.record({ bound: fc.constantFrom(3, 4, 2, 1), deadlock: fc.boolean(), isMinimized: fc.boolean() }),
    async ({ spec, config }, { bound, deadlock, isMinimized }) => {
      const model = modelOf(spec, config, deadlock);
      const { verdict, problem } = await chained(model, { minimize: isMinimized ? "quick" : "none", bound });
      if (problem === null) throw new Error(`this model has errors:\n${spec}`);
      const errors = [...errorsWithin(problem, bound)];
      if (!isCounterexample(verdict)) {
        // this engine only finds errors, so it says `unknown` if there are none
        expect([verdict.kind, errors]).toEqual(["unknown", []]);
        return;
      }
      const { states } = verdict.trace;
      const name = verdict.kind === "violated" ? verdict.property : verdict.kind;
      expect(errors).toContain(`${states.length - 1}: ${name} at ${text(states[states.length - 1].values)}`);
    },
  );
  await fc.assert(property, { numRuns });
});
