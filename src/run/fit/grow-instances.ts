import { actionGoals, type Goal } from "../../analysis/goals/index.ts";
import type { FitInstance } from "../../answer/fit.ts";
import { type Checked, headline } from "../../answer/index.ts";
import { formatCount } from "../../base/format-count.ts";
import { isComplete, isError } from "../../eval/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import type { Options } from "../../task/options.ts";
import { auxiliaryQuery } from "../auxiliary-query.ts";
import type { Turn } from "../stage.ts";
import { type Instance, instancesOf, withProblemOf } from "./instances.ts";
import { missedBy, reachedGoals, takenIn } from "./reached-goals.ts";
import { move, raiseAll, type Sizes, smallestIn } from "./size-space.ts";

export interface Tried {
  readonly instance: FitInstance;
  /** Null if the instance cannot be read. */
  readonly answer: Checked | null;
}

/**
 * Checks ever larger instances of an undecided model, and yields each result. It raises all dimensions together until
 * an instance does not finish, and then one at a time: first the one that regains the most goals. It skips
 * whatever is at least as large as an unfinished instance. It ends before the configured model itself.
 */
export async function* growInstances(main: Checked, options: Options, turn: Turn): AsyncGenerator<Tried> {
  const { model, problem } = main;
  const { budget } = turn;
  if (problem === null || model.lowered === null) return;
  const { shares, goalSeconds } = tuning.fit;
  const preparation = budget.child({ timeShare: shares.single });
  const wanted = [...takenIn(main), ...(await reachedGoals(problem, preparation, goalSeconds.configured))];
  const space = instancesOf(main, model.lowered, problem, budget);
  const isSmaller = (sizes: Sizes | null): sizes is Sizes =>
    sizes !== null && (space.at(sizes).constants.length > 0 || space.at(sizes).constraint !== null);
  let current: Sizes | undefined;
  let lost: readonly Goal[] = [];
  const tooLarge: Sizes[] = [];
  const check = async (sizes: Sizes, timeShare: number): Promise<Tried> => {
    const instance = space.at(sizes);
    const answer = await withProblemOf(model, instance, (_, own) =>
      turn.ask({ ...auxiliaryQuery(own, { ...options, ...instanceOptions }), timeShare }),
    );
    const result = resultOf(answer);
    const missed = answer !== null && result.status === "complete" ? missedBy(answer, wanted) : [];
    if (result.status === "unfinished") tooLarge.push(sizes);
    else [current, lost] = [sizes, missed];
    return { instance: { ...instance, ...result, lost: [...new Set(missed.map(goalText))] }, answer };
  };
  const regainedBy = async (instance: Instance): Promise<number> => {
    if (lost.length === 0 || budget.spent() !== null) return 0;
    const reached = await withProblemOf(model, instance, (own) =>
      reachedGoals(own, budget, goalSeconds.instance, lost),
    );
    return reached?.length ?? 0;
  };

  let next: Sizes | null = smallestIn(space);
  while (isSmaller(next) && tooLarge.length === 0 && budget.spent() === null) {
    yield await check(next, current === undefined ? 1 : shares.joint);
    next = raiseAll(space, next);
  }
  while (current !== undefined && budget.spent() === null) {
    const from: Sizes = current;
    const candidates = [...from.keys()]
      .sort((a, b) => from[a] - from[b])
      .map((dimension) => move(space, from, dimension, "up"))
      .filter(isSmaller)
      .filter((sizes) => !tooLarge.some((large) => large.every((size, i) => size <= sizes[i])));
    const gains: number[] = [];
    for (const sizes of candidates) gains.push(await regainedBy(space.at(sizes)));
    if (candidates.length === 0 || budget.spent() !== null) return;
    yield await check(candidates[gains.indexOf(Math.max(...gains))], candidates.length === 1 ? 1 : shares.single);
  }
}

/** The printed command of an instance has none of these options. */
const instanceOptions: Options = {
  witnesses: undefined,
  keepGoing: undefined,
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
  const total = details.untaken === undefined || problem === null ? 0 : actionGoals(problem).length;
  const actions = total === 0 ? "" : `, ${takenIn(answer).length} of ${total} actions`;
  return { status: "complete", result: `no error${count}${actions}` };
}
