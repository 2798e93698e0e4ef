import { checksOf } from "../../../core/ir/checks-of.ts";
import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../../core/ir/may-create-model-value.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { searchedExpressions } from "../../shared/states/aspect.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** A failed Assert traps like any error, and files and the environment stay the same during a run. */
const hasEffect = mayHaveOther(["assert", "outside", "property"]);
const composes = reaches((e) => e.kind === "builtin" && e.operator === "\\cdot");

/** Returns why only the interpreter can run this search, or null. This is the precondition of the compiled search. */
export function obstacleToCompiling(problem: Problem, settings: BreadthFirstSettings): string | null {
  const { program } = problem;
  // a graph has a VIEW only if a temporal formula reads the queue, which is an effect
  const temporal = settings.wantsGraph ? [...problem.fairness, ...problem.liveness.map(({ expr }) => expr)] : [];
  const searched = [...searchedExpressions(problem), ...temporal];
  const { checkpoints, maxViolations, onState, onLeftOut, profiler, periodic } = settings;
  const obstacles: readonly (readonly [applies: boolean, reason: string])[] = [
    [program.variables.length === 0, "the spec has no variables"],
    [settings.depthFirst === true, "the search is depth-first"],
    [checkpoints !== undefined, "the search saves checkpoints"],
    [maxViolations !== undefined, "the search reports every violation"],
    [[onState, onLeftOut, profiler].some((observer) => observer !== undefined), "each state is observed"],
    [periodic !== undefined || checksOf(problem, "possible").length > 0, "the model has _PERIODIC or _POSSIBLE"],
    [program.skipsUndefined === true, "undefined values are skipped"],
    [searched.some((e) => composes(program, e)), "the spec composes actions"],
    [
      searched.some((e) => hasEffect(program, e) || mayCreateModelValue(program, e)),
      "the spec has an effect, such as Print, TLCGet, TLCSet or a random value",
    ],
  ];
  return obstacles.find(([applies]) => applies)?.[1] ?? null;
}
