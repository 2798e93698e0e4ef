// An entry of `talus.json` records the depth at which each premise was reached. A model checks less if one of them is
// later excluded within that depth.
import type { GoalResult } from "../../analysis/goals/index.ts";
import type { Checked, ListedGoal } from "../answer/index.ts";
import { ownValue } from "../../base/own-value.ts";

/** The result of each premise, by its key. */
export type PremiseResults = Readonly<Record<string, GoalResult>>;

/** The depth of each premise that was reached, by its key. */
export type RecordedPremises = Readonly<Record<string, number>>;

/** Returns the premises by keys such as `Safe: x > 0`, which survive edits elsewhere. A repeated one gets a number. */
export function keyedPremises({ details: { goals = [] } }: Checked): readonly (readonly [string, ListedGoal])[] {
  const premises = goals.filter(({ kind }) => kind === "premise");
  return [...Map.groupBy(premises, ({ name, text }) => `${name}: ${text}`)].flatMap(([key, group]) =>
    group.map((goal, i) => [i === 0 ? key : `${key} (${i + 1})`, goal] as const),
  );
}

/** Returns the field `premises` of an entry; undefined if none was reached. */
export function reachedPremises(found: PremiseResults = {}): RecordedPremises | undefined {
  const reached = Object.entries(found).flatMap(([key, result]) =>
    result.status === "reached" && result.depth !== null ? [[key, result.depth] as const] : [],
  );
  return reached.length === 0 ? undefined : Object.fromEntries(reached);
}

/** Returns the keys of the recorded premises that are now excluded, and of those that the run has not decided. */
export function comparePremises(
  recorded: RecordedPremises = {},
  found: PremiseResults = {},
): Record<"lost" | "undecided", readonly string[]> {
  const missed = Object.keys(recorded).filter((key) => ownValue(found, key)?.status !== "reached");
  const lost = missed.filter((key) => {
    const result = ownValue(found, key);
    return result?.status === "unreachable" || (result?.status === "not reached" && result.depth >= recorded[key]);
  });
  return { lost, undecided: missed.filter((key) => !lost.includes(key)) };
}
