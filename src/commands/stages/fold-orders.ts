// A Quint spec is checked with its folds in sorted order, so that a counterexample is one of a consistent order. If only
// the other orders stand in the way of a success (W293), the command runs again with folds that check their own
// independence of the order. If one does depend on it, a third run searches all orders.
import type { Checked } from "../answer/index.ts";
import { isSuccess } from "../../semantics/verdict/verdict.ts";
import type { Model } from "../../frontend/model/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { withoutNamed } from "../../core/ir/checks-of.ts";
import { errorsOf, failedChecks } from "../portfolio/further-errors.ts";
import { withoutFailed } from "../task/list-obligations.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import { hasErrors } from "../../core/diagnostic/index.ts";
import { tuning } from "../../runtime/index.ts";
import { auxiliaryQuery } from "../runner/auxiliary-query.ts";
import type { Query, Stage, Work } from "../runner/stage.ts";
import { factsIn } from "../../semantics/verdict/fact.ts";

type Files = Readonly<Record<string, string>>;

/** Returns the model without its further translations, which would not follow a change to the first. */
export const inSortedOrder = (model: Model): Model =>
  model.quint === undefined
    ? model
    : { ...model, quint: { ...model.quint, checkedFolds: undefined, everyOrder: undefined } };

/** Returns the model in one of its further translations; null if that cannot be read. */
export function withFolds(model: Model, files: Files): Model | null {
  const rewritten = readModel(model.request, memoryHost(files, model.host));
  if (hasErrors(rewritten.diagnostics)) return null;
  return { ...rewritten, diagnostics: model.diagnostics.filter(({ code }) => code !== "W293") };
}

/** Precondition: no behaviour is skipped at an undefined value, which is how a checked fold fails. */
export const foldOrders: Stage = ({ model, options }) => {
  const { checkedFolds, everyOrder } = model.quint ?? {};
  if ((checkedFolds ?? everyOrder) === undefined || options.undefinedValues === "skip") return null;
  let all: Checked | undefined;
  const after = (sorted: Checked): Work | null => {
    if (!lacksOnlyOrders(sorted) || sorted.problem === null || options.signal?.aborted) return null;
    const failed = failedChecks([sorted]);
    // further behaviours could hide a deadlock, and `--const` cannot replace the inlined copies of a definition
    const mayAddOrders = !withoutNamed(sorted.problem, failed).checkDeadlock && model.lowered?.overridden.length === 0;
    const translations = [checkedFolds, mayAddOrders ? everyOrder : undefined].filter((files) => files !== undefined);
    const queryOf = (files: Files): Query | null => {
      const rewritten = withFolds(withoutFailed(model, failed), files);
      const keepGoing = options.keepGoing === true && failed.length === 0;
      return rewritten && auxiliaryQuery(rewritten, { ...options, keepGoing });
    };
    return async ({ ask, budget }) => {
      options.onNote?.("No error with the folds in sorted order; checking every order.");
      for (const [i, files] of translations.entries()) {
        const query = queryOf(files);
        if (query === null) continue;
        const earlier = all;
        const record = (answer: Checked): void => {
          all = isSuccess(answer.verdict) ? answer : earlier;
        };
        record(await ask({ ...query, timeShare: 1 / (translations.length - i) }, record));
        // a fold that fails only beyond the bound stands in the way of a complete answer
        const isFinal = all !== undefined && (all.details.beyond === undefined || options.looksBeyond === false);
        if (isFinal || budget.spent() !== null) return;
      }
    };
  };
  return {
    reserve: { share: tuning.stages.required, isVariant: true },
    after,
    join: (sorted) => (all === undefined ? sorted : combined(sorted, all)),
  };
};

/** `all` is a success. An error beyond its bound (W731) is not shown, since it may need contradictory orders. */
function combined(sorted: Checked, all: Checked): Unconcluded {
  if (errorsOf(sorted).length > 0) {
    const model = { ...sorted.model, quint: all.model.quint };
    return { ...sorted, model, covered: all.covered, omissions: all.omissions, facts: factsIn(sorted, all) };
  }
  const warnings = [
    ...all.warnings.filter(({ code }) => code !== "W731"),
    ...sorted.warnings.filter(({ code }) => code === "W731"),
  ];
  return { ...all, warnings, details: { ...all.details, beyond: sorted.details.beyond } };
}

/** A run that has kept going may have errors of other checks. */
const lacksOnlyOrders = ({ verdict, omissions, details }: Checked): boolean =>
  (verdict.kind === "unknown" || details.hasKeptGoing === true) &&
  omissions.length > 0 &&
  omissions.every(({ reason }) => reason === "translation");
