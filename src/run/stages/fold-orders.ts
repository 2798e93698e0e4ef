// A Quint spec is checked with its folds in sorted order, so that a counterexample is one of a consistent order. If only
// the other orders stand in the way of a success (W293), the command runs again on a translation that has them all.
import type { Checked } from "../../answer/index.ts";
import { isSuccess } from "../../eval/verdict/verdict.ts";
import type { Model } from "../../frontend/model/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { withoutNamed } from "../../core/ir/checks-of.ts";
import { errorsOf, failedChecks } from "../../portfolio/further-errors.ts";
import { withoutFailed } from "../../task/list-obligations.ts";
import type { Unconcluded } from "../answer/answer-of.ts";
import { hasErrors } from "../../core/diagnostic/index.ts";
import { tuning } from "../../runtime/index.ts";
import { auxiliaryQuery } from "../auxiliary-query.ts";
import type { Stage, Work } from "../stage.ts";

/** Returns the model without its second translation, which would not follow a change to the first. */
export const inSortedOrder = (model: Model): Model =>
  model.quint === undefined ? model : { ...model, quint: { ...model.quint, everyOrder: undefined } };

/** Precondition: no check is helped by further behaviours, as that for deadlocks is, and no behaviour is skipped at an
 *  undefined value. */
export const foldOrders: Stage = ({ model, options }) => {
  const files = model.quint?.everyOrder;
  // `--const` can also replace a definition, but not the copies that the second translation has inlined
  const hasOverride = model.lowered?.overridden.length !== 0;
  if (files === undefined || hasOverride || options.undefinedValues === "skip") return null;
  let all: Checked | undefined;
  const after = (sorted: Checked): Work | null => {
    if (!lacksOnlyOrders(sorted) || sorted.problem === null || options.signal?.aborted) return null;
    const failed = failedChecks([sorted]);
    if (withoutNamed(sorted.problem, failed).checkDeadlock) return null;
    return async ({ ask }) => {
      options.onNote?.("No error with the folds in sorted order; checking every order.");
      const rewritten = readModel(withoutFailed(model, failed).request, memoryHost(files, model.host));
      if (hasErrors(rewritten.diagnostics)) return;
      const diagnostics = model.diagnostics.filter(({ code }) => code !== "W293");
      const keepGoing = options.keepGoing === true && failed.length === 0;
      const query = auxiliaryQuery({ ...rewritten, diagnostics }, { ...options, keepGoing });
      all = await ask(query, (partial) => (all = partial));
    };
  };
  return {
    reserve: { share: tuning.stages.required, isVariant: true },
    after,
    join: (sorted) => (all === undefined ? sorted : combined(sorted, all)),
  };
};

/** An error of `all` may need orders that contradict each other, so none is shown, not even beyond the bound (W731). */
function combined(sorted: Checked, all: Checked): Unconcluded {
  if (!isSuccess(all.verdict)) return sorted;
  if (errorsOf(sorted).length > 0) {
    const model = { ...sorted.model, quint: all.model.quint };
    return { ...sorted, model, covered: all.covered, omissions: all.omissions };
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
