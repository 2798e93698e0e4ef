import fc from "fast-check";
import { expect, test } from "vitest";
import type { Check, Problem } from "../../src/core/ir/ir.ts";
import { printValue, type Value } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/eval/explicit/index.ts";
import { Judge } from "../../src/eval/explicit/judge.ts";
import { isCounterexample } from "../../src/eval/verdict/verdict.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { chained } from "../../src/portfolio/commands/chained.ts";
import { isNightly } from "../nightly.ts";
import { messageSpecArbitrary } from "./message-spec-arbitrary.ts";
import { edgeCases, specArbitrary } from "./spec-arbitrary.ts";

const runs = isNightly ? 1000 : 40;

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
  /** Whether the state is expanded. */
  const passes = (before: State | null, state: State, steps: number): boolean => {
    let isSound = true;
    const tell = (check: Check, error: EvaluationError | null): void => {
      errors.add(`${steps}: ${error === null ? check.name : "evaluation-error"} at ${text(state)}`);
      isSound = false;
    };
    const isWithin = judge.allowsState(state, tell) && (before === null || judge.allowsStep(before, state, tell));
    judge.state(state, tell);
    if (before !== null) judge.step(before, state, tell);
    return isSound && isWithin;
  };
  let level = evaluator.initialStates(init).flatMap(({ values }) => (passes(null, values, 0) ? [values] : []));
  for (let steps = 0; steps < bound; steps++) {
    const following = new Map<string, State>();
    for (const state of level)
      try {
        const successors = evaluator.successors(next, state).map(({ values }) => values);
        if (successors.length === 0 && checkDeadlock) errors.add(`${steps}: deadlock at ${text(state)}`);
        for (const one of successors)
          if (text(one) !== text(state) && passes(state, one, steps + 1)) following.set(text(one), one);
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        errors.add(`${steps}: evaluation-error at ${text(state)}`);
      }
    level = [...following.values()];
  }
  return errors;
}

const claims = fc.record({
  Inv: fc.constantFrom(
    "TRUE",
    "x < 2",
    "Len(q) < 2",
    "s # P",
    "f[q2] + x < 4",
    "x = 1 => s = {}",
    "Cardinality(s) <= x + 1",
    "x = 0 \\/ h.n >= 0",
  ),
  Step: fc
    .constantFrom("TRUE", "TRUE", "x' # x + 2", "s \\subseteq s'", "h # N => h'.o = h.o")
    .map((action) => `[][${action}]_vars`),
  Within: fc.constantFrom("TRUE", "x # 1", "s # P"),
  Allowed: fc.constantFrom("TRUE", "x' >= x", "s' = s \\/ x' = x"),
});

const ofVariables = fc.tuple(fc.oneof(specArbitrary(), specArbitrary(edgeCases)), claims).map(([spec, definitions]) => {
  const lines = Object.entries(definitions).map(([name, body]) => `${name} == ${body}\n`);
  const config = "INVARIANT Inv PROPERTY Step CONSTRAINT Within ACTION_CONSTRAINT Allowed";
  return { spec: spec.replace(/====$/, `${lines.join("")}====`), config };
});

const ofMessages = messageSpecArbitrary().map((spec) => ({ spec, config: "" }));

test.each([
  ["", ofVariables, runs],
  [" of messages", ofMessages, runs / 4],
])("chained layers find an error of random specs%s exactly if a naive search does", async (_, specs, numRuns) => {
  const property = fc.asyncProperty(
    specs,
    fc.record({ bound: fc.constantFrom(3, 4, 2, 1), deadlock: fc.boolean(), isMinimized: fc.boolean() }),
    async ({ spec, config }, { bound, deadlock, isMinimized }) => {
      const common = `INIT Init NEXT Next CONSTRAINT Bound CHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}`;
      const files = { "Spec.tla": spec, "Spec.cfg": `${common} ${config} CONSTANTS P = {p1, p2} N = N` };
      const model = readModel({ spec: "Spec.tla" }, memoryHost(files));
      const { verdict, problem } = await chained(model, { minimize: isMinimized ? "quick" : "none" }, bound);
      if (problem === null) throw new Error(`this model has errors:\n${spec}`);
      const errors = [...errorsWithin(problem, bound)];
      if (!isCounterexample(verdict)) {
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
