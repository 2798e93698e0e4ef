import type { Checked } from "../answer/index.ts";
import type { Model, ModelRequest } from "../model/index.ts";
import { readModel } from "../model/read-model.ts";
import { begin, type RunOptions } from "./options.ts";
import { type Strength, strengthOf } from "../portfolio/rank.ts";
import { allUnchecked, mergeObligations } from "../answer/obligation.ts";
import { requireObligations } from "./obligations/require-obligations.ts";

/** Values of constants, as in `ModelRequest`. */
export type Combination = readonly string[];

/** An answer about the model with these constants. */
export interface Swept {
  readonly constants: Combination;
  readonly answer: Checked;
}

/** The same question with other values of these constants. */
export function withConstants(request: ModelRequest, constants: Combination): ModelRequest {
  const nameOf = (text: string): string => /\w*/.exec(text.trim())?.[0] ?? "";
  const names = new Set(constants.map(nameOf));
  const kept = (request.constants ?? []).filter((text) => !names.has(nameOf(text)));
  const all = [...kept, ...constants];
  return all.length === 0 ? request : { ...request, constants: all };
}

/** Asks the same of a model with each combination of constants, one after the other. They share the time limit equally. */
export async function sweep<O extends RunOptions>(
  model: Model,
  combinations: readonly Combination[],
  options: O,
  ask: (model: Model, options: O) => Promise<Checked>,
): Promise<Checked> {
  const run = begin(options);
  const answers: Swept[] = [];
  for (const [i, constants] of combinations.entries()) {
    const one = readModel(withConstants(model.request, constants), model.host);
    const left = run.left();
    const limit = left === null ? {} : { timeoutSeconds: left / (combinations.length - i) };
    answers.push({ constants, answer: await ask(one, { ...options, ...limit }) });
  }
  const joined = joinSweep(answers);
  return { ...joined, stats: run.measured(joined.stats) };
}

const order: readonly Strength[] = ["violated", "unknown", "bounded", "complete"];

/** The answer that says least good of the model, with all verdicts in `details.sweep`. */
export function joinSweep(answers: readonly Swept[]): Checked {
  const rank = ({ answer }: Swept): number => order.indexOf(strengthOf(answer.verdict));
  const isClean = ({ answer }: Swept): number => Number(answer.details.beyond === undefined);
  const [{ answer }] = [...answers].sort((a, b) => rank(a) - rank(b) || isClean(a) - isClean(b));
  const swept = answers.map(({ constants, answer: { verdict, depth, obligations } }) => ({
    constants,
    verdict,
    depth,
    obligations,
  }));
  const ofRejected = allUnchecked(
    swept.flatMap((one) => one.obligations ?? []),
    "a model of the sweep has errors",
  );
  const obligations = mergeObligations(
    swept.map((one) => one.obligations ?? ofRejected),
    "weakest",
  );
  const longer = answers.flatMap(({ constants, answer: { warnings } }) =>
    warnings
      .filter(({ code }) => code === "W731")
      .map((one) => ({ ...one, message: `with ${constants.join(", ")}, ${one.message}` })),
  );
  const warnings = [...answer.warnings.filter(({ code }) => code !== "W731"), ...longer];
  return requireObligations({ ...answer, obligations, warnings, details: { ...answer.details, sweep: swept } });
}
