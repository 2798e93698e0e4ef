// A sweep runs one command on several instances of a model, one for each combination of values for its constants, and
// reports the worst result.
import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readIndependentModel } from "../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { withConstants } from "../../frontend/model/with-constants.ts";
import { begin } from "../task/run.ts";
import { type Strength, strengthOf } from "../portfolio/rank.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Options } from "./options.ts";
import { withdrawn } from "../../semantics/verdict/evidence.ts";
import { answerOf, evidenceForAll } from "../runner/answer/answer-of.ts";

/** One assignment of values to constants, as entries such as `N=3`; see `ModelRequest.constants`. */
export type Combination = readonly string[];

/** An answer about the model with these constants. */
export interface Swept {
  readonly constants: Combination;
  readonly answer: Checked;
}

export { withConstants };

/** Runs `command` on the model with each combination of constants, `atOnce` at a time. Each gets an equal share of the
 *  time that remains when it starts. */
export async function sweep<O extends Options>(
  model: Model,
  combinations: readonly Combination[],
  options: O,
  command: (model: Model, options: O) => Promise<Checked>,
  atOnce = 1,
): Promise<Checked> {
  const run = begin(options);
  const latest = new Map<number, Checked>(); // the partial or final answer of each combination that has one
  const joined = (): Checked => {
    const [anyAnswer] = latest.values();
    const open = unfinished(anyAnswer);
    const answer = joinSweep(combinations.map((constants, i) => ({ constants, answer: latest.get(i) ?? open })));
    return { ...answer, stats: run.measured(answer.stats) };
  };
  const queue = combinations.entries(); // one iterator, which all calls of `work` share
  const work = async (): Promise<void> => {
    for (const [i, constants] of queue) {
      const instance = readIndependentModel(withConstants(model.request, constants), model.host);
      const secondsLeft = run.budget.deadline.left();
      const roundsLeft = Math.ceil((combinations.length - i) / atOnce);
      const limit = secondsLeft === null ? {} : { timeoutSeconds: secondsLeft / roundsLeft };
      const onDraft = (answer: Checked): void => {
        latest.set(i, answer);
        options.onDraft?.(joined(), run.budget.millisecondsLeft());
      };
      onDraft(await withValueOrderOf(instance, () => command(instance, { ...options, ...limit, onDraft })));
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return joined();
}

/** Builds the `unknown` of a combination without an answer, from the answer of another one. */
function unfinished(other: Checked): Checked {
  const detail = "the run ended before this combination was decided";
  return answerOf({ ...withdrawn(other, detail), omissions: [], warnings: [], details: {} });
}

const worstFirst: readonly Strength[] = ["violated", "unknown", "bounded", "complete"];

/** Selects the worst answer: by strength, an unreachable goal after other errors, then one with an error beyond its
 *  bound. Among `unknown` or bounded ones it takes the shallowest, since its depth must hold for the others too. */
function worstOf(answers: readonly Swept[]): Swept {
  const rank = ({ answer }: Swept): number => worstFirst.indexOf(strengthOf(answer.verdict));
  const isAboutGoal = ({ answer: { verdict, details } }: Swept): number =>
    Number(verdict.kind === "assumption" && details.witnesses?.some(({ name }) => name === verdict.name) === true);
  const isClean = ({ answer }: Swept): number => Number(answer.details.beyond === undefined);
  // A depth is at least -1, so an invalid model comes before every `unknown`.
  const reach = ({ answer: { verdict } }: Swept): number =>
    verdict.kind === "unknown" || (verdict.kind === "holds" && !verdict.complete) ? verdict.depth : -2;
  const [worst] = answers.toSorted(
    (a, b) => rank(a) - rank(b) || isAboutGoal(a) - isAboutGoal(b) || isClean(a) - isClean(b) || reach(a) - reach(b),
  );
  return worst;
}

/** The warnings about actions and premises, which other constants may exercise. */
const unexercised: ReadonlySet<string> = new Set(["W603", "W608", "W612", "W613", "N614", "N620", "W622"]);

/** Returns the worst answer of a sweep, with all verdicts in `details.sweep`. */
export function joinSweep(answers: readonly Swept[]): Checked {
  const worst = worstOf(answers);
  const { answer } = worst;
  const swept = answers.map(({ constants, answer: { verdict, depth, obligations } }) => ({
    constants,
    verdict,
    depth,
    obligations,
  }));
  const qualified = (item: Diagnostic, { constants }: Swept): Diagnostic => ({
    ...item,
    message: `with ${constants.join(", ")}, ${item.message}`,
  });
  const isShared = ({ message }: Diagnostic): boolean =>
    answers.every((other) => other.answer.warnings.some((item) => item.message === message));
  const warnings = [
    ...answer.warnings
      .filter(({ code }) => code !== "W731")
      .map((item) => (unexercised.has(item.code) && !isShared(item) ? qualified(item, worst) : item)),
    // An error beyond the bound (W731) is reported for every combination that has one.
    ...answers.flatMap((one) =>
      one.answer.warnings.filter(({ code }) => code === "W731").map((item) => qualified(item, one)),
    ),
  ];
  const details = { ...answer.details, sweep: swept };
  return answerOf(
    evidenceForAll(
      { ...answer, warnings, details },
      answers.map((item) => item.answer),
    ),
  );
}
