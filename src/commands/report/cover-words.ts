import { fileAndLine } from "../../core/diagnostic/index.ts";
import type { CoverReport, Goal } from "../../analysis/test-generation/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { steps } from "../answer/headline.ts";

/** The maximum number of characters that are shown of a branch. */
const maxBranchLength = 60;

/** Names a coverage goal: `Send`, or `Send, Receive` for a pair. A branch is given by its action, text and line. */
export function goalText(
  { kind, name, after, span }: Goal,
  { sources }: Pick<Model, "sources">,
  isBranch = false,
): string {
  if (!isBranch || kind === "witness") return after === null ? name : `${after}, ${name}`;
  const text = (sources.get(span.file)?.slice(span.start, span.end) ?? "").replace(/\s+/g, " ");
  const shortened = text.length <= maxBranchLength ? text : `${text.slice(0, maxBranchLength - "...".length)}...`;
  return `${name}: ${shortened}  ${fileAndLine(span, sources)}`.trimEnd();
}

/** Whether a goal needs its text to be told from the others of its name. */
export const needsText = ({ kind }: Goal): boolean => kind === "branch" || kind === "premise";

/** Says why the search ended before every goal was covered. */
export function cutText({ cut, depth, states }: CoverReport): string {
  const count = states.toLocaleString("en");
  switch (cut) {
    case null:
      return "all reachable states were explored";
    case "length":
      return `behaviours of up to ${steps(depth)} were explored`;
    case "steps":
      return "the limit on steps was reached";
    case "states":
    case "memory":
      return states > 1 ? `the first ${count} states were explored` : "there are too many choices to explore them all";
    case "timeout":
      return `the time limit was reached after ${count} states`;
    case "interrupted":
      return `interrupted after ${count} states`;
  }
}
