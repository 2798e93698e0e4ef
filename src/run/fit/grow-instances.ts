import { actionGoals, type Goal } from "../../analysis/goals/index.ts";
import type { FitInstance } from "../../answer/fit.ts";
import { type Checked, headline } from "../../answer/index.ts";
import { formatCount } from "../../base/format-count.ts";
import { isComplete, isError } from "../../eval/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import type { Options } from "../../task/options.ts";
import { auxiliaryQuery } from "../auxiliary-query.ts";
import type { Turn } from "../stage.ts";
import { instancesOf, withProblemOf } from "./instances.ts";
import { nextSizes } from "./next-sizes.ts";
import { missedBy, reachedGoals, takenIn } from "./reached-goals.ts";
import type { Sizes } from "./size-space.ts";

export interface Tried {
  readonly instance: FitInstance;
  /** Null if the instance cannot be read. */
  readonly answer: Checked | null;
}

/**
 * Checks ever larger instances of an undecided model, and yields each result. The explicit search goes first, alone:
 * it finishes a small instance before a portfolio has warmed up. All engines then go on from where it ends.
 */
export async function* growInstances(main: Checked, options: Options, turn: Turn): AsyncGenerator<Tried> {
  const { model, problem } = main;
  const { budget } = turn;
  if (problem === null || model.lowered === null) return;
  const { shares, goalSeconds } = tuning.fit;
  const preparation = budget.child({ timeShare: shares.single });
  const wanted = [...takenIn(main), ...(await reachedGoals(problem, preparation, goalSeconds.configured))];
  const space = instancesOf(main, model.lowered, problem, budget);
  let current: Sizes | undefined;
  let lost: readonly Goal[] = [];
  const gainOf = async (sizes: Sizes): Promise<number> => {
    if (lost.length === 0 || budget.spent() !== null) return 0;
    const reached = await withProblemOf(model, space.at(sizes), (own) =>
      reachedGoals(own, budget, goalSeconds.instance, lost),
    );
    return (reached ?? []).reduce((sum, { kind }) => sum + (kind === "action" ? lost.length : 1), 0);
  };
  const rounds: readonly Options["engines"][] = options.engines ? [options.engines] : [["explore"], undefined];
  for (const engines of rounds) {
    const tooLarge: Sizes[] = [];
    for (;;) {
      const next = await nextSizes(space, current, tooLarge, gainOf);
      if (next === null || budget.spent() !== null) break;
      const instance = space.at(next.sizes);
      const answer = await withProblemOf(model, instance, (_, own) =>
        turn.ask({ ...auxiliaryQuery(own, { ...options, ...instanceOptions, engines }), timeShare: shares[next.kind] }),
      );
      const result = resultOf(answer);
      const missed = answer !== null && result.status === "complete" ? missedBy(answer, wanted) : [];
      if (result.status === "unfinished") tooLarge.push(next.sizes);
      else [current, lost] = [next.sizes, missed];
      yield { instance: { ...instance, ...result, engines, lost: [...new Set(missed.map(goalText))] }, answer };
    }
  }
}

/** The printed command of an instance has none of these options. */
const instanceOptions: Options = {
  witnesses: undefined,
  maxErrors: undefined,
  coverage: undefined,
  profile: undefined,
};

const goalText = ({ kind, name }: Goal): string => (kind === "premise" ? `a premise of ${name}` : name);

function resultOf(answer: Checked | null): Pick<FitInstance, "status" | "result"> {
  if (answer === null || answer.verdict.kind === "error") return { status: "invalid", result: "not a valid model" };
  const { verdict, problem, details, obligations = [] } = answer;
  if (obligations.some(({ kind, result }) => kind === "assumption" && result.status === "violated"))
    return { status: "invalid", result: "an ASSUME is false" };
  if (isError(verdict)) return { status: "error", result: headline(verdict, { brief: true }).replace(/\.$/, "") };
  if (!isComplete(verdict)) return { status: "unfinished", result: "did not finish" };
  const states = details.search?.whole === true ? details.search.distinct : undefined;
  const count = states === undefined ? "" : `, ${formatCount(states)} ${states === 1 ? "state" : "states"}`;
  const total = problem === null ? 0 : actionGoals(problem).length;
  const actions = total === 0 ? "" : `, ${total - (details.untaken?.length ?? 0)} of ${total} actions`;
  return { status: "complete", result: `no error${count}${actions}` };
}
