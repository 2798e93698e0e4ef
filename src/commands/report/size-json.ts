import type { Growth } from "../../analysis/growth/index.ts";
import { constraintOn } from "../answer/diagnosis.ts";
import type { Checked } from "../answer/index.ts";
import { describePlace, type Sources } from "../../core/diagnostic/index.ts";
import { instanceCommand } from "./command-line.ts";
import type { Report } from "./report.ts";

/** Returns the fields about the size of the model, and about how to complete its check. */
export function sizeOfModelFields(details: Checked["details"], sources: Sources): Partial<Report> {
  const { completion, values, diagnosis, fit } = details;
  const growing = diagnosis?.growing.map((growth) => growthJson(growth, sources));
  return {
    ...(completion && { completion }),
    ...(values && { valueCounts: values }),
    ...(diagnosis && { diagnosis: { growing, sample: diagnosis.sample } }),
    ...(fit && {
      fit: fit.map(({ request, engines, sizes: _, ...instance }) => ({
        ...instance,
        command: instanceCommand({ request, engines }),
      })),
    }),
  };
}

function growthJson(growth: Growth, sources: Sources): unknown {
  const { variable, expression, kind, max, action, isUnread } = growth;
  return {
    variable,
    expression,
    kind,
    reached: kind === "negative" ? -max : max,
    action: action?.name ?? null,
    place: action && describePlace(action.span, sources),
    unread: isUnread,
    constraint: constraintOn([growth]),
  };
}
