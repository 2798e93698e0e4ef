import { headline, isCounterexample } from "../../answer/index.ts";
import { pageOfCounterexample } from "../../api/report/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readIndependentModel } from "../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { type WhatIf, whatIf } from "../../api/what-if.ts";
import { reviveTrace } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import type { Handlers, TraceQueries } from "./queries.ts";

/** The time limit, in seconds, of the search that extends a path to the violation. */
const searchSeconds = 20;

let opened: { readonly model: Model; readonly what: WhatIf } | null = null;

/** Runs `answer` on the opened model in that model's value order, since the playground may have read others since. */
function withOpenedModel<T>(answer: (what: WhatIf, model: Model) => T): T {
  if (opened === null) throw new Error("this page could not load the model");
  const { model, what } = opened;
  return withValueOrderOf(model, () => answer(what, model));
}

/** The handlers of the what-if queries about a trace. */
export const traceHandlers: Handlers<TraceQueries> = {
  open: async ({ request, files }) => {
    const model = readIndependentModel(request, memoryHost(files));
    const what = whatIf(model);
    opened = what && { model, what };
    return model.diagnostics.filter((d) => d.severity === "error").map((d) => d.message);
  },
  next: async (path) => withOpenedModel((what) => what.namedNext(reviveTrace(path).states.at(-1) ?? null)),
  complete: async ({ path, goal, length }) =>
    withOpenedModel(async (what, model) => {
      const verdict = await what.complete(reviveTrace(path), reviveTrace(goal), length, searchSeconds);
      return isCounterexample(verdict) ? pageOfCounterexample(model, what.problem, verdict) : headline(verdict);
    }),
  values: async ({ expression, trace }) =>
    withOpenedModel((what) => what.values(expression, reviveTrace(trace))).map((value) =>
      typeof value === "object" && "error" in value ? value.error : printValue(value),
    ),
};
