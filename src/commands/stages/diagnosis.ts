import type { Diagnosis } from "../../analysis/growth/index.ts";
import { diagnosisLines, remedyLines } from "../answer/diagnosis.ts";
import type { Checked } from "../answer/index.ts";
import { isComplete, isError } from "../../semantics/verdict/verdict.ts";
import { pose } from "../../frontend/model/index.ts";
import { tuning, uncounted } from "../../runtime/index.ts";
import { asksForAll, type Options } from "../task/options.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { seeksGoals } from "./goals/seeks-goals.ts";
import { advisory } from "../runner/advisory.ts";
import type { Work } from "../runner/stage.ts";

/** Says why a search of all states does not finish: in a note while it runs, and again if its answer is undecided. */
export const diagnosis = advisory("diagnosis", (query, command) => {
  const { model, options } = query;
  if (options.diagnoses === false || !seeksGoals(query)) return null;
  if (!asksForAll(options) || options.looksBeyond === false || options.depth !== undefined) return null;
  let found: Diagnosis | null | undefined;
  let isDecided = false;
  const diagnose: Work = async ({ budget }) => {
    found = null;
    const { diagnoseSize } = await import("../../analysis/growth/index.ts");
    const own = budget.child({ timeShare: tuning.diagnosis.timeShare });
    // the work of an engine that shares this thread must not depend on when this runs
    found = uncounted(() => {
      const { problem } = pose(model, checkAbilities);
      return problem === null || budget.spent() !== null
        ? null
        : diagnoseSize(problem, own, { ...options, quint: model.quint });
    });
  };
  const note = (lines: readonly string[]): void => {
    for (const line of lines) options.onNote?.(line);
  };
  // a compiled search may find in seconds an error that a constraint would hide, so the remedies wait for it
  let remedies: readonly string[] = [];
  /** The engines that may yet be compiled. The search of `explore` has no name, and may report late. */
  const compiling = new Set<string | undefined>(
    command.name === "explore" && options.compile !== "never" ? [undefined] : [],
  );
  const noteRemedies = (): void => {
    if (compiling.size > 0 || isDecided) return;
    note(remedies);
    remedies = [];
  };
  const onProgress: Options["onProgress"] = (progress) => {
    if (progress.mayBeCompiled === true && progress.ended !== true) compiling.add(progress.engine);
    else compiling.delete(progress.engine);
    options.onProgress?.(progress);
    noteRemedies();
  };
  return {
    hints: { onProgress },
    during: async (turn) => {
      if (!isDecided) await diagnose(turn);
      if (!found || options.fit === true) return; // `fit` is the remedy, and its answer names the growth
      if (found.growing.length === 0 && options.notesSize !== true) return;
      note(diagnosisLines(found, model.sources));
      remedies = remedyLines(found, command.name === "check");
      noteRemedies();
    },
    after: (main) => (found === undefined && isUnfinished(main) && !isOutOfTime(main) ? diagnose : null),
    advise: (main) => {
      isDecided = isComplete(main.verdict) || isError(main.verdict);
      return found && isUnfinished(main) ? { details: { diagnosis: found } } : null;
    },
  };
});

const isOutOfTime = ({ verdict }: Checked): boolean => verdict.kind === "unknown" && verdict.reason === "timeout";

/** Whether the size of the model may be why the answer is not complete. */
function isUnfinished({ verdict, details }: Checked): boolean {
  if (details.search?.whole === true) return false;
  if (verdict.kind === "holds") return !verdict.complete && verdict.isExit !== true && details.engines !== undefined;
  if (verdict.kind !== "unknown") return false;
  if (verdict.reason !== "incomplete" || verdict.isUnbounded === true || verdict.cause === "disk") return true;
  return details.completion !== undefined && verdict.cause !== "formula";
}
