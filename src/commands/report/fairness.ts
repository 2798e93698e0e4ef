// The sentences that explain a liveness counterexample. The terminal output and the JSON report both use them.
import { absurd } from "../../base/invariant.ts";
import { restrictionText } from "../../semantics/verdict/restriction.ts";
import type { FairnessTrial, IdleAction, Starvation, UnfairAction, WhyFair } from "../../analysis/explain/index.ts";

/** The maximum number of fairness conditions that get a sentence each. */
const maxSentences = 5;
/** The maximum number of actions without fairness that are named. */
const maxUnfair = 3;

/** A sentence about one action, with its fairness condition if it has one. */
export interface ActionSentence {
  readonly sentence: string;
  readonly idle: IdleAction | null;
}

/** Returns a sentence for each idle fairness condition, and for the first actions that lack one. Those about the
 *  starving process come first, and among them those with a remedy: a stronger condition, or else a new one. */
export function actionSentences(fair: WhyFair): readonly ActionSentence[] {
  const ranked = ({ starves }: IdleAction | UnfairAction, remedy: number): number =>
    (starves === true ? 0 : 4) + remedy;
  const rankOf = (action: UnfairAction): number => ranked(action, action.isStrong ? 2 : 1);
  // where the behaviour just stops, fairness of Next is the better advice
  const isCovered = fair.kind === "no fairness" && fair.stops;
  const unfair = (fair.unfair ?? [])
    .filter(({ declaration }) => !isCovered || declaration !== undefined)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .filter((action, i, all) => all.findIndex((other) => kindOf(other) === kindOf(action)) === i)
    .slice(0, maxUnfair);
  return [
    ...unfair.map((action) => ({ sentence: unfairSentence(action), idle: null, rank: rankOf(action) })),
    ...(fair.kind === "idle" ? fair.actions : []).map((idle) => ({
      sentence: idleSentence(idle),
      idle,
      // a condition without a remedy comes after every one that has one
      rank: idle.stronger === null ? 8 + ranked(idle, 0) : ranked(idle, 0),
    })),
  ].sort((a, b) => a.rank - b.rank);
}

/** One instance stands for all of an action, or of a PlusCal process. */
const kindOf = ({ action, declaration }: UnfairAction): string =>
  declaration ?? action.replace(/(?<=^[\w!]+)\(.*\)$/, "");

function unfairSentence({ action, condition, state, declaration, exemptLabel }: UnfairAction): string {
  const label = exemptLabel === undefined ? "" : `, and remove the minus of \`${exemptLabel}:-\``;
  const remedy =
    declaration === undefined
      ? `${condition} would exclude this behaviour.`
      : `${condition} would exclude this behaviour. In PlusCal, write \`${declaration.replace(/^fair algorithm$/, "--$&")}\`${label}.`;
  return `${action} is enabled in state ${state + 1} but never taken, and no fairness condition forces it: ${remedy}`;
}

/** Returns sentences that explain why the spec's fairness allows a behaviour that violates a liveness property. The
 *  list is empty if the reason is not known. */
export function fairnessSentences(fair: WhyFair): readonly string[] {
  if (fair.unreachableGoal !== undefined)
    return [`No steps lead from the loop to a state with ${fair.unreachableGoal}, so more fairness cannot reach it.`];
  const all = actionSentences(fair);
  const omitted = all.filter(({ idle }) => idle !== null).slice(maxSentences);
  const sentences = all.filter((one) => !omitted.includes(one)).map(({ sentence }) => sentence);
  if (omitted.length > 0) return [...sentences, `${omitted.length} more fairness conditions allow it in the same way.`];
  // the general advice is to edit the SPECIFICATION, which PlusCal generates
  const isPlusCal = fair.unfair?.some(({ declaration }) => declaration !== undefined) === true;
  return fair.kind === "no fairness" && isPlusCal ? sentences : [...sentences, ...generalSentences(fair)];
}

/** Returns the sentences that are about no particular action. */
function generalSentences(fair: WhyFair): readonly string[] {
  switch (fair.kind) {
    case "taken":
      return ["The fairness conditions allow this behaviour: it takes each of their actions infinitely often."];
    case "no step":
      return [`No step changes state ${fair.state + 1}, so fairness conditions cannot exclude this behaviour.`];
    case "no fairness": {
      const advice =
        fair.isQuint === true
          ? `write \`${fair.remedy} implies\` before the property`
          : `add ${fair.remedy} to its SPECIFICATION`;
      return [
        fair.stops
          ? `The model has no fairness condition, so it may stutter forever: ${advice}.`
          : `The model has no fairness condition, so it may repeat these steps forever: ${advice} for each action A that must happen.`,
      ];
    }
    case "idle":
    case "unknown":
      return [];
    default:
      return absurd(fair);
  }
}

/** Returns sentences that say which goal a lasso misses, and which process starves. */
export function starvationSentences(starvation: Starvation): readonly string[] {
  const { process, recurs, actions } = starvation;
  const missed = missedGoalSentence(starvation);
  if (process === null) return [missed];
  const steps = actions.length === 0 ? "takes no step" : `keeps taking ${actions.join(", ")}`;
  return [`Process ${process} ${recurs ? "never settles" : "starves"}: ${missed}`, `In the loop, ${process} ${steps}.`];
}

function missedGoalSentence({ trigger, goal, since, recurs }: Starvation): string {
  const state = `state ${since + 1}`;
  if (recurs) return `${goal} is false in ${state}, which the loop repeats forever.`;
  if (trigger !== null) return `${trigger} holds in ${state}, but ${goal} never holds from then on.`;
  return `${goal} never holds${since === 0 ? "" : ` from ${state} on`}.`;
}

/** Returns a sentence such as `WF_vars(Receive) allows this behaviour: Receive is disabled in state 3.` */
function idleSentence({ condition, action, because, state, stronger, isStrong }: IdleAction): string {
  if (isStrong === true)
    return `${condition} allows this behaviour: ${action} ${because === "disabled" ? "is disabled in every state of" : "can only stutter in"} the loop.`;
  const reason = because === "disabled" ? "is disabled" : "only stutters";
  const remedy = stronger === null ? "" : ` ${stronger} would exclude it.`;
  return `${condition} allows this behaviour: ${action} ${reason} in state ${state + 1}.${remedy}`;
}

/** Returns the lines that give the result of trying further fairness conditions for a property. */
export function trialLines(trial: FairnessTrial, property: string): readonly string[] {
  const scope =
    trial.kind === "violated" || trial.within.length === 0 ? "" : ` within ${restrictionText(trial.within)}`;
  if (trial.kind === "unreachable") {
    const dead = trial.deadActions.length === 0 ? [] : [`  Never enabled: ${trial.deadActions.join(", ")}`];
    return [`No reachable state${scope} has ${trial.goal}.`, ...dead];
  }
  const lead =
    trial.kind === "holds"
      ? `A complete search${scope} shows that ${property} holds if you add this fairness:`
      : `Another behaviour violates ${property} even if you add this fairness:`;
  return [lead, ...trial.conditions.map((condition) => `  ${condition}`)];
}
