import type { FitInstance } from "../../answer/fit.ts";
import { type Checked, headline } from "../../answer/index.ts";
import { isEmpty, noErrorText, scopeOf } from "../../answer/scope.ts";
import { formatCount } from "../../../base/format-count.ts";
import { listActions } from "../../../semantics/actions/index.ts";
import { isComplete, isError } from "../../../semantics/verdict/verdict.ts";
import { untakenIn } from "./reached-goals.ts";

/** Sums up the answer for an instance, which is null if the instance cannot be read. The text leaves out the added
 *  `constraint`, since that names the instance. */
export function instanceResult(
  answer: Checked | null,
  constraint: string | null,
): Pick<FitInstance, "status" | "result" | "vacuous"> {
  if (answer === null || answer.verdict.kind === "error") return { status: "invalid", result: "not a valid model" };
  const { verdict, obligations = [] } = answer;
  if (obligations.some(({ kind, result }) => kind === "assumption" && result.status === "violated"))
    return { status: "invalid", result: "an ASSUME is false" };
  if (isError(verdict)) return { status: "error", result: headline(verdict, { brief: true }).replace(/\.$/, "") };
  if (!isComplete(verdict)) return { status: "unfinished", result: "did not finish" };
  const scope = scopeOf(answer);
  const constraints = scope.constraints.filter(({ name }) => name !== constraint);
  const temporal = [...new Set(answer.problem?.liveness.map(({ name }) => name))];
  return {
    status: isEmpty(scope) ? "invalid" : "complete",
    result: noErrorText({ ...scope, constraints }, countsOf(answer), temporal),
    ...(scope.lacks === "fair behaviour" && { vacuous: temporal }),
  };
}

/** Returns the numbers of states and of taken actions, as far as they are known. */
function countsOf(answer: Checked): readonly string[] {
  const { problem, details } = answer;
  const states = details.search?.whole === true ? details.search.distinct : undefined;
  const total = problem === null ? 0 : listActions(problem).length;
  const untaken = untakenIn(answer);
  return [
    ...(states === undefined ? [] : [`${formatCount(states)} ${states === 1 ? "state" : "states"}`]),
    ...(total === 0 || untaken === undefined
      ? []
      : [`${total - untaken.length} of ${total} ${total === 1 ? "action" : "actions"}`]),
  ];
}
