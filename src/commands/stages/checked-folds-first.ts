// A checked fold has the value of the sorted order, or it fails. So if a Quint spec with checked folds has a success or a
// counterexample, the search in sorted order would add nothing. Any other result is left to `foldOrders`.
import type { Checked } from "../answer/index.ts";
import { remember } from "../../base/remember.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { replayTrace } from "../../semantics/replay/index.ts";
import { factsIn, withFacts } from "../../semantics/verdict/fact.ts";
import { isSuccess, type Verdict } from "../../semantics/verdict/verdict.ts";
import type { Stage, Work } from "../runner/stage.ts";
import type { Options } from "../task/options.ts";
import { withFolds } from "./fold-orders.ts";

type Violation = Extract<Verdict, { kind: "violated" }>;

/** Precondition: the model is the spec's own, and the query `needsOneAnswer`. */
export const checkedFoldsFirst: Stage = ({ model, options }) => {
  const { quint } = model;
  if (quint?.checkedFolds === undefined || model.problem !== undefined || !needsOneAnswer(options)) return null;
  const checked = withFolds(model, quint.checkedFolds);
  if (checked === null) return null;
  const isConfirmed = remember((violation: Violation) => replaysIn(model, violation), new WeakMap());
  const stands = ({ verdict }: Checked): boolean => {
    if (verdict.kind === "violated") return isConfirmed(verdict);
    return isSuccess(verdict) || (verdict.kind === "unknown" && options.signal?.aborted === true);
  };
  let sorted: Checked | undefined;
  const searchSorted: Work = async ({ ask }) => {
    const record = (answer: Checked): void => void (sorted = answer);
    record(await ask({ model: { ...model, quint: { ...quint, checkedFolds: undefined } }, options }, record));
  };
  return {
    mainQuery: { model: checked, options },
    after: (main) => (stands(main) ? null : searchSorted),
    join: (main) =>
      sorted === undefined
        ? main
        : withFacts(
            sorted,
            factsIn(main).filter(({ kind }) => kind === "crash"),
          ),
    // a fold that fails its check is not an error of the spec
    withholds: (partial) => sorted === undefined && !stands(partial),
  };
};

/** Whether a query is only about its bound and its first error, and can be asked twice. Checked folds are slower, so
 *  under a time limit they could lose an error. A fold fails by an undefined value, so that must not be skipped. */
function needsOneAnswer(options: Options): boolean {
  const { looksBeyond, keepGoing, maxErrors = 1, undefinedValues, resume } = options;
  const limitsAndEffects = [options.timeoutSeconds, options.checkpointFolder, options.elsewhere];
  const isPlain = keepGoing !== true && maxErrors <= 1 && undefinedValues !== "skip" && resume !== true;
  return looksBeyond === false && isPlain && limitsAndEffects.every((option) => option === undefined);
}

/** The cross-check: whether the explicit evaluator finds the same violation on the trace with the folds in sorted order. */
function replaysIn(model: Model, { trace, property }: Violation): boolean {
  const { problem } = pose(model);
  const names = problem?.program.variables.map(({ name }) => name);
  if (problem === null || `${names}` !== `${trace.variables}`) return false;
  const replayed = abandonAfter(tuning.integers.replay, () => replayTrace(problem, trace));
  return (
    replayed?.kind === "accepted" &&
    replayed.violations.some((one) => one.property === property && one.diagnostic === null)
  );
}
