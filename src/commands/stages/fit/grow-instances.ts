import type { Goal } from "../../../analysis/goals/index.ts";
import type { FitInstance } from "../../answer/fit.ts";
import type { Checked } from "../../answer/index.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Options } from "../../task/options.ts";
import { acceptingVacuity } from "../../runner/answer/answer-of.ts";
import { auxiliaryQuery } from "../../runner/auxiliary-query.ts";
import type { Turn } from "../../runner/stage.ts";
import { instanceResult } from "./instance-result.ts";
import { instancesOf, withProblemOf } from "./instances.ts";
import { type History, nextSizes } from "./next-sizes.ts";
import { missedBy, reachedGoals, takenIn, withInnerActions } from "./reached-goals.ts";
import { isAtMost, type Sizes } from "./size-space.ts";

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
  const preparation = budget.child({ timeShare: shares.partial });
  const wanted = [...takenIn(main), ...(await reachedGoals(problem, preparation, goalSeconds.configured))];
  const space = instancesOf(main, model.lowered, problem, budget);
  const history: History = { current: undefined, isStuck: false, tooLarge: [], worse: [], last: undefined };
  /** The goals that the best complete instance does not reach. */
  let lost: readonly Goal[] = wanted;
  const gainOf = async (sizes: Sizes): Promise<number> => {
    if (lost.length === 0 || budget.spent() !== null) return 0;
    const actions = lost.filter(({ kind }) => kind === "action");
    const sought = actions.length > 0 ? actions : lost;
    const reached = await withProblemOf(model, space.at(sizes), (own) =>
      reachedGoals(own, budget, goalSeconds.instance, sought),
    );
    return reached?.length ?? 0;
  };
  const check = async (sizes: Sizes, engines: Options["engines"], timeShare: number): Promise<Tried> => {
    const instance = space.at(sizes);
    const answer = await withProblemOf(model, instance, async (_, own) => {
      const query = { ...auxiliaryQuery(own, { ...options, ...instanceOptions, engines }), timeShare };
      return withInnerActions(acceptingVacuity(await turn.ask(query)), budget, goalSeconds.instance);
    });
    const result = instanceResult(answer, instance.constraint);
    const missed = answer !== null && result.status === "complete" ? missedBy(answer, wanted) : null;
    if (result.status === "unfinished") history.tooLarge.push(sizes);
    else if (missed !== null && textsOf(missed).length > textsOf(lost).length) history.worse.push(sizes);
    else [history.current, lost] = [sizes, missed ?? lost];
    history.isStuck = answer !== null && missed !== null && takenIn(answer).length === 1;
    return { instance: { ...instance, ...result, engines, lost: textsOf(missed ?? []) }, answer };
  };

  const rounds: readonly Options["engines"][] = options.engines ? [options.engines] : [["explore"], undefined];
  for (const engines of rounds) {
    for (;;) {
      const step = await nextSizes(space, history, gainOf);
      if (step === null || budget.spent() !== null) break;
      history.last = step;
      yield await check(step.sizes, engines, engines === undefined ? 1 : shares[step.kind]);
    }
    // the smallest of the unfinished instances get another try
    history.tooLarge = history.tooLarge.filter((a, _, all) => all.some((b) => b !== a && isAtMost(b, a)));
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
const textsOf = (goals: readonly Goal[]): readonly string[] => [...new Set(goals.map(goalText))];
