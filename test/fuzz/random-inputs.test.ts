// The cross-check evaluates the symbolic encoding on random concrete inputs, and compares it with the explicit
// evaluator. A false alarm would end a correct proof with an internal error, so this test runs it on difficult specs:
// they are full of evaluation errors, mixed kinds, CHOOSE, ENABLED and recursion.
import { expect, test } from "vitest";
import { Probe, testFormulas } from "../../src/engines/shared/cross-check/index.ts";
import type { EncodedPredicate } from "../../encodings/tla/index.ts";
import { initialStep, isUnsupported, nextStep, predicate } from "../../encodings/tla/index.ts";
import { createMachine } from "../../encodings/unrolling/create-machine.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { expressionModels, models, type RandomModel } from "./wide/spec.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 1500 : 25;

/** Encodes Init, two steps and the checks of a model, and cross-checks them. Returns whether any state was compared. */
async function compare({ spec, config }: RandomModel): Promise<boolean> {
  const { problem } = pose(readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config })));
  if (problem === null) return false; // its invariant is a constant FALSE
  const { program, init, next, checks } = problem;
  if (init === null || next === null) return false;
  const machine = createMachine(program, "mixed");
  const predicates: EncodedPredicate[] = [];
  machine.onPredicate = (encoded) => predicates.push(encoded);
  try {
    const first = initialStep(machine, init);
    const second = nextStep(machine, next, first.state);
    const steps = [first, second, nextStep(machine, next, second.state)];
    for (const { expr, about } of checks) {
      predicate(machine, expr, first.state, about === "step" ? second.state : null);
      if (about !== "step") predicate(machine, expr, second.state, null);
    }
    const formulas = { machine, steps, predicates, hypothesis: checks, named: [], usesEnabled: true };
    const { states, disagreement } = testFormulas(problem, formulas, new Probe(problem));
    expect(disagreement?.message, `${spec}\n${config}`).toBeUndefined();
    return states > 0;
  } catch (error) {
    if (isUnsupported(error)) return false;
    throw error;
  }
}

test.each([
  ["models", models],
  ["expressions", expressionModels],
])(
  "the cross-check raises no false alarm on random %s",
  (_, arbitrary) => mostlyDecided(arbitrary(), runs, compare),
  3_600_000,
);
