// A trace specification ends its search once it has matched the whole log, and asks its POSTCONDITION whether it has.
// If lines of the log allow several steps, a breadth-first search visits all their combinations first.
import type { Checked } from "../../answer/index.ts";
import { effectOf, mayHave } from "../../core/ir/effects.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { errorIn } from "../../eval/verdict/evidence.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { Budget, tuning } from "../../runtime/index.ts";
import { searchedExpressions } from "../../search/aspect.ts";
import type { Options } from "../options.ts";
import { explore } from "./explore.ts";

/**
 * The explicit search of `check`. It is `explore`, unless the spec ends its own search and that takes long. Then a
 * depth-first search gets a turn, and counts only if the spec ends it and the POSTCONDITION holds. Otherwise the
 * breadth-first search starts again.
 */
export async function exploreEitherOrder(model: Model, options: Options): Promise<Checked> {
  const { problem } = pose(model, { checks: ["POSTCONDITION", "_POSSIBLE"] });
  if (problem === null || options.profile === true || !mayTryDepthFirst(problem)) return explore(model, options);
  const budget = new Budget(options);
  const remaining = (): Options => ({ ...options, timeoutSeconds: budget.deadline.left() ?? undefined });
  /** Returns the answer of a limited search if it counts, and only then prints its output. */
  const attempt = async (
    workSeconds: number,
    own: Options,
    counts: (answer: Checked) => boolean,
  ): Promise<Checked | null> => {
    const notes: string[] = [];
    const { signal } = budget.child({ workSeconds });
    const answer = await explore(model, { ...remaining(), ...own, signal, onNote: (text) => notes.push(text) });
    if (!counts(answer) && budget.spent() === null) return null;
    for (const text of notes) options.onNote?.(text);
    return answer;
  };
  const { breadthFirst, depthFirst } = tuning.check.untilExit;
  return (
    (await attempt(breadthFirst, {}, hasEnded)) ??
    (await attempt(depthFirst, { depthFirst: true, onBound: undefined }, isAccepted)) ??
    explore(model, remaining())
  );
}

const hasEnded = ({ findings }: Checked): boolean =>
  !findings.some((finding) => finding.kind === "unknown" && finding.reason === "interrupted");

function isAccepted(answer: Checked): boolean {
  const hasPostcondition = answer.covered.some(({ obligations }) =>
    obligations.some(({ kind }) => kind === "postcondition"),
  );
  return hasPostcondition && errorIn(answer) === undefined && (answer.details.search?.queue ?? 0) > 0;
}

/** A search that ends by the clock or its statistics has no goal to reach, and written files cannot be taken back. */
function mayTryDepthFirst(problem: Problem): boolean {
  const { program, postcondition } = problem;
  if (postcondition === null) return false;
  const searched = searchedExpressions(problem);
  const all = [...searched, postcondition.expr, ...program.assumptions.map(({ expr }) => expr)];
  return searched.some((e) => exitsAtGoal(program, e)) && !all.some((e) => writesFile(program, e));
}

const writesFile = mayHave(["write-file"]);
const readsStatistics = mayHave(["statistic", "other"]);
const exitsAtGoal = reaches((e, program) => effectOf(e) === "exit" && !readsStatistics(program, e));
