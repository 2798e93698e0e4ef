// A trace specification ends its search once it has matched the whole log, and asks its POSTCONDITION whether it has.
// If lines of the log allow several steps, a breadth-first search visits all their combinations first.
import { checksOf } from "../../../core/ir/checks-of.ts";
import { mayHave } from "../../../core/ir/effects.ts";
import { narrowed } from "../../../semantics/verdict/coverage.ts";
import { withdrawn } from "../../../semantics/verdict/evidence.ts";
import { isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { tuning, uses } from "../../../runtime/index.ts";
import { asksOnlyPostcondition } from "../../../engines/shared/states/after-search.ts";
import { searchedExpressions } from "../../../engines/shared/states/aspect.ts";
import { asksIfLogMatches } from "../../../engines/shared/states/asks-if-log-matches.ts";
import type { Strategy, Task } from "../strategy.ts";
import type { Result } from "../../task/strategy-events.ts";
import { explore } from "./explore.ts";
import { withinBound, withOptions } from "./length-bound.ts";

/** The explicit search of `check`. */
export const exploreEitherOrder: Strategy = {
  ...explore,
  run: (task) => withinBound(task, search, (own) => explore.run(withOptions(own, { depth: own.options.bound }))),
};

/** Searches breadth first. If that takes long and `asksIfLogMatches` holds, a depth-first search gets a turn. It skips
 *  states, so it decides only the POSTCONDITION. If anything else is to be checked, the breadth-first search starts
 *  again. */
async function search(task: Task): Promise<Result> {
  const { problem, options, emit } = task;
  if (!uses("depthFirstLogs") || options.profile === true || !asksIfLogMatches(problem)) return explore.run(task);
  const { breadthFirst, depthFirst } = tuning.check.untilExit;
  const first = await limited(task, breadthFirst);
  const isCut = first.result.findings.some((one) => one.kind === "unknown" && one.reason === "interrupted");
  if (!isCut || task.run.budget.spent() !== null) return first.kept();
  const restricted = { ...problem, checks: checksOf(problem, "restriction"), liveness: [], checkDeadlock: false };
  const unchecked = { ...task, problem: restricted, reportsBound: false };
  const { result, kept } = await limited(withOptions(unchecked, { depthFirst: true }), depthFirst);
  if (result.findings.some(isCounterexample)) return { ...kept(), details: { ...result.details, isShortest: false } };
  const covered = result.covered.map((coverage) => ({ ...coverage, isDepthFirst: true as const }));
  const matched = narrowed(covered, ({ kind }) => kind === "postcondition").filter(({ extent }) => extent === "exit");
  if (matched.length > 0) {
    const asserts = searchedExpressions(problem).some((e) => mayAssert(problem.program, e));
    const isAll = asksOnlyPostcondition(problem) && checksOf(problem, "possible").length === 0 && !asserts;
    if (isAll) return { ...kept(), covered };
    emit({ ...withdrawn(result, "a depth-first search decides only the POSTCONDITION"), covered: matched });
  }
  return explore.run(task);
}

const mayAssert = mayHave(["assert"]);

/** Runs a search for `workSeconds`. Its output is printed only if its result is `kept`. */
async function limited(task: Task, workSeconds: number): Promise<{ result: Result; kept: () => Result }> {
  const { budget, reporter } = task.run;
  const notes: string[] = [];
  const note = (text: string): void => void notes.push(text);
  const run = { ...task.run, budget: budget.child({ workSeconds }), reporter: { ...reporter, note } };
  const result = await explore.run({ ...task, run });
  const kept = (): Result => {
    for (const text of notes) reporter.note(text);
    return result;
  };
  return { result, kept };
}
