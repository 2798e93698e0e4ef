import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded } from "../../with-verdict.ts";
import { type Choices, type Explained, explainCounterexample } from "../../../src/analysis/explain/index.ts";
import { choicesOf } from "../../../src/analysis/explain/choices.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { type Counterexample, isCounterexample } from "../../../src/semantics/verdict/verdict.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";

/** The counterexample that bounded checking finds, or null. */
export async function counterexampleOf(problem: Problem, length: number): Promise<Counterexample | null> {
  const options = {
    length,
    maxErrors: 1,
    view: null,
    seed: 0,
    solver: "auto",
    encoding: "auto",
    budget: new Budget(),
  };
  const { verdict } = await checkBounded(problem, options, silentReporter);
  return isCounterexample(verdict) ? verdict : null;
}

export interface Judged {
  readonly verdict: Counterexample;
  readonly explained: Explained;
  readonly choices: Choices;
}

/** A counterexample with all that is said of it. */
export async function judged(problem: Problem, length: number): Promise<Judged | null> {
  const verdict = await counterexampleOf(problem, length);
  if (verdict === null) return null;
  const explained = explainCounterexample(problem, verdict, new Map());
  const found = await choicesOf(problem, verdict, explained.flow, {
    solver: "auto",
    encoding: "mixed",
    limits: () => ({}),
  });
  if (found.kind === "unknown") throw new Error(found.reason);
  return { verdict, explained, choices: found.choices };
}
