// A Quint spec is checked with its folds in sorted order, so that a counterexample is one of a consistent order. If only
// the other orders stand in the way of a success (W293), the command runs again on a translation that has them all.
import type { Checked } from "../answer/index.ts";
import { isSuccess } from "../eval/verdict/verdict.ts";
import type { Model } from "../frontend/model/index.ts";
import { memoryHost } from "../frontend/model/memory-host.ts";
import { readModel } from "../frontend/model/read-model.ts";
import { withoutNamed } from "../core/ir/checks-of.ts";
import { errorsOf, failedChecks } from "../portfolio/further-errors.ts";
import { withoutFailed } from "../task/list-obligations.ts";
import { answerOf } from "../run/answer/answer-of.ts";
import { deadlineIn } from "../runtime/clock.ts";
import type { Options } from "./options.ts";
import { hasErrors } from "../core/diagnostic/index.ts";

/** Returns the model without its second translation, which would not follow a change to the first. */
export const inSortedOrder = (model: Model): Model =>
  model.quint === undefined ? model : { ...model, quint: { ...model.quint, everyOrder: undefined } };

/**
 * Runs a command, and returns its answer for every order if that is a success. Precondition: no check is helped by
 * further behaviours, as that for deadlocks is, and no behaviour is skipped at an undefined value. A command that
 * `usesAllTime` gets half of it for the sorted order.
 */
export async function withEveryOrder<O extends Options>(
  model: Model,
  options: O,
  command: (model: Model, options: O) => Promise<Checked>,
  usesAllTime = false,
): Promise<Checked> {
  const files = model.quint?.everyOrder;
  // `--const` can also replace a definition, but not the copies that the second translation has inlined
  const hasOverride = model.lowered?.overridden.length !== 0;
  if (files === undefined || hasOverride || options.undefinedValues === "skip") return command(model, options);
  const { timeoutSeconds, onDraft, onNote } = options;
  const deadline = deadlineIn(timeoutSeconds ?? null);
  const sorted = await command(model, {
    ...options,
    timeoutSeconds: timeoutSeconds && timeoutSeconds / (usesAllTime ? 2 : 1),
  });
  if (!lacksOnlyOrders(sorted) || sorted.problem === null || options.signal?.aborted) return sorted;
  const failed = failedChecks([sorted]);
  if (withoutNamed(sorted.problem, failed).checkDeadlock) return sorted;
  const { request } = withoutFailed(model, failed);
  onNote?.("No error with the folds in sorted order; checking every order.");
  const { diagnostics, ...rewritten } = readModel(request, memoryHost(files, model.host));
  if (hasErrors(diagnostics)) return sorted;
  const all = await command(
    { ...rewritten, diagnostics: model.diagnostics.filter(({ code }) => code !== "W293") },
    {
      ...options,
      timeoutSeconds: timeoutSeconds && Math.max(0.001, deadline.left() ?? 0),
      checkpointFolder: undefined,
      resume: undefined,
      elsewhere: undefined, // other machines have the sorted translation
      explain: undefined,
      keepGoing: options.keepGoing === true && failed.length === 0,
      onBound: undefined,
      onDraft: onDraft && ((draft, left) => onDraft(combined(sorted, draft), left)),
    },
  );
  return combined(sorted, all);
}

/** An error of `all` may need orders that contradict each other, so none is shown, not even beyond the bound (W731). */
function combined(sorted: Checked, all: Checked): Checked {
  if (!isSuccess(all.verdict)) return sorted;
  if (errorsOf(sorted).length > 0) {
    const model = { ...sorted.model, quint: all.model.quint };
    return answerOf({ ...sorted, model, covered: all.covered, omissions: all.omissions });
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
