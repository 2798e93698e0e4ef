import type { Checked } from "../answer/index.ts";
import type { Model, ModelRequest } from "../frontend/model/index.ts";
import { readIndependentModel } from "../frontend/model/read-model.ts";
import { withValueOrderOf } from "../frontend/model/value-order.ts";
import { begin } from "../portfolio/run/options.ts";
import { type Strength, strengthOf } from "../portfolio/rank.ts";
import { allUnchecked, mergeObligations } from "../eval/verdict/obligation.ts";
import { requireObligations } from "../portfolio/obligations/require-obligations.ts";
import type { Options } from "./options.ts";

/** One assignment of values to constants, as in `ModelRequest`. */
export type Combination = readonly string[];

/** An answer about the model with these constants. */
export interface Swept {
  readonly constants: Combination;
  readonly answer: Checked;
}

/** Returns the request with these values for the constants. */
export function withConstants(request: ModelRequest, constants: Combination): ModelRequest {
  const nameOf = (text: string): string => /\w*/.exec(text.trim())?.[0] ?? "";
  const names = new Set(constants.map(nameOf));
  const kept = (request.constants ?? []).filter((text) => !names.has(nameOf(text)));
  const all = [...kept, ...constants];
  return all.length === 0 ? request : { ...request, constants: all };
}

/** Runs `command` on the model with each combination of constants, `atOnce` at a time. They share the time limit
 *  equally. */
export async function sweep<O extends Options>(
  model: Model,
  combinations: readonly Combination[],
  options: O,
  command: (model: Model, options: O) => Promise<Checked>,
  atOnce = 1,
): Promise<Checked> {
  const run = begin(options);
  const known = new Map<number, Checked>();
  const joined = (): Checked => {
    const [anyAnswer] = known.values();
    const open = unfinished(anyAnswer);
    const answer = joinSweep(combinations.map((constants, i) => ({ constants, answer: known.get(i) ?? open })));
    return { ...answer, stats: run.measured(answer.stats) };
  };
  const queue = combinations.entries();
  const work = async (): Promise<void> => {
    for (const [i, constants] of queue) {
      const item = readIndependentModel(withConstants(model.request, constants), model.host);
      const left = run.budget.deadline.left();
      const limit = left === null ? {} : { timeoutSeconds: left / Math.ceil((combinations.length - i) / atOnce) };
      const onDraft = (answer: Checked): void => {
        known.set(i, answer);
        options.onDraft?.(joined(), run.budget.millisecondsLeft());
      };
      onDraft(await withValueOrderOf(item, () => command(item, { ...options, ...limit, onDraft })));
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return joined();
}

/** Builds the `unknown` of a combination without an answer, from the answer of another one. */
function unfinished(other: Checked): Checked {
  const detail = "the run ended before this combination was decided";
  return {
    ...other,
    verdict: { kind: "unknown", depth: -1, reason: "incomplete", detail },
    others: [],
    depth: -1,
    obligations: allUnchecked(other.obligations ?? [], detail),
    warnings: [],
    details: {},
  };
}

const worstFirst: readonly Strength[] = ["violated", "unknown", "bounded", "complete"];

/** Returns the worst answer of a sweep, with all verdicts in `details.sweep`. */
export function joinSweep(answers: readonly Swept[]): Checked {
  const rank = ({ answer }: Swept): number => worstFirst.indexOf(strengthOf(answer.verdict));
  const isClean = ({ answer }: Swept): number => Number(answer.details.beyond === undefined);
  // the depth of an `unknown` must hold for the other unknown combinations too; errors come before them all
  const reach = ({ answer: { verdict } }: Swept): number => (verdict.kind === "unknown" ? verdict.depth : -2);
  const [{ answer }] = [...answers].sort((a, b) => rank(a) - rank(b) || isClean(a) - isClean(b) || reach(a) - reach(b));
  const swept = answers.map(({ constants, answer: { verdict, depth, obligations } }) => ({
    constants,
    verdict,
    depth,
    obligations,
  }));
  const uncheckedObligations = allUnchecked(
    swept.flatMap((item) => item.obligations ?? []),
    "a model of the sweep has errors",
  );
  const obligations = mergeObligations(
    swept.map((item) => item.obligations ?? uncheckedObligations),
    "weakest",
  );
  const longer = answers.flatMap(({ constants, answer: { warnings } }) =>
    warnings
      .filter(({ code }) => code === "W731")
      .map((item) => ({ ...item, message: `with ${constants.join(", ")}, ${item.message}` })),
  );
  const warnings = [...answer.warnings.filter(({ code }) => code !== "W731"), ...longer];
  return requireObligations({ ...answer, obligations, warnings, details: { ...answer.details, sweep: swept } });
}
