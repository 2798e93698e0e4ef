// The engine's side of the trace viewer: it computes successors, evaluates expressions and extends modified traces.
import { headline, isCounterexample } from "../../commands/answer/index.ts";
import { pageOfCounterexample } from "../../commands/report/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readIndependentModel } from "../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../frontend/model/value-order.ts";
import { type WhatIf, whatIf } from "../../commands/api/what-if.ts";
import { readableValue, reviveTrace } from "../../core/trace/index.ts";
import type { Handlers, PageModel, TraceQueries } from "./queries.ts";

/** The time limit, in seconds, of the search that extends a path to the violation. */
const searchSeconds = 20;

/** The model of the last `open` query; null before it, and if the model has errors. */
let opened: { readonly model: Model; readonly simulator: WhatIf } | null = null;

/** Runs `answer` on the opened model. The order of values is global state, so that model's order is restored
 *  meanwhile. */
function withOpenedModel<T>(answer: (simulator: WhatIf, model: Model) => T): T {
  if (opened === null) throw new Error("this page could not load the model");
  const { model, simulator } = opened;
  return withValueOrderOf(model, () => answer(simulator, model));
}

/** The host of a page without data files. They must not look missing, since `CSVRead` has a value for a missing file. */
function withoutData(files: PageModel["files"]): Model["host"] {
  const file = (path: string): string => `this page does not contain "${path}"; --embed-data writes one that does`;
  return { ...memoryHost(files), restriction: { file, environment: null } };
}

/** The handlers of the queries about a trace. */
export const traceHandlers = {
  open: async ({ request, files }) => {
    const model = readIndependentModel(request, request.embedsData === true ? memoryHost(files) : withoutData(files));
    const simulator = whatIf(model);
    opened = simulator && { model, simulator };
    return model.diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
  },
  next: async (path) => withOpenedModel((simulator) => simulator.namedNext(reviveTrace(path).states.at(-1) ?? null)),
  violations: async (path) =>
    withOpenedModel((simulator) => simulator.violations(reviveTrace(path))).map(
      ({ of, property, state, diagnostic }) => ({
        state,
        text: `${of === "invariant" ? "Invariant" : "Property"} ${property} ${diagnostic === null ? "is violated" : `cannot be evaluated (${diagnostic.message})`}`,
      }),
    ),
  complete: async ({ path, goal, length }) =>
    withOpenedModel(async (simulator, model) => {
      const verdict = await simulator.complete(reviveTrace(path), reviveTrace(goal), length, searchSeconds);
      return isCounterexample(verdict) ? pageOfCounterexample(model, simulator.problem, verdict) : headline(verdict);
    }),
  values: async ({ expression, trace }) =>
    withOpenedModel((simulator) => simulator.values(expression, reviveTrace(trace))).map((value) =>
      typeof value === "object" && "error" in value ? value.error : readableValue(value),
    ),
} satisfies Handlers<TraceQueries>;
