import type { Checked, Verdict } from "../../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { unreadModel } from "../../frontend/model/index.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import type { RunOrder } from "./run-messages.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";

/** Builds the outcome of a run that ended before its command had an answer. It makes up an empty answer with this
 *  verdict and the `known` fields, so that the text and the JSON have their usual form. */
export function unanswered(
  order: RunOrder,
  verdict: Verdict,
  known: Partial<Pick<Checked, "depth" | "engine" | "solver" | "stats" | "obligations">> = {},
): Outcome {
  const diagnostics: readonly Diagnostic[] = verdict.kind === "error" ? verdict.diagnostics : [];
  const model = unreadModel(order.settings.request, diagnostics);
  const answer: Checked = {
    kind: "checked",
    command: order.command,
    model,
    problem: null,
    verdict,
    others: [],
    covered: [],
    findings: [],
    omissions: [],
    depth: 0,
    engine: null,
    solver: null,
    warnings: diagnostics,
    stats: { solverSeconds: 0, terms: 0 },
    shown: (trace) => trace,
    details: {},
    ...known,
  };
  return outcomeOf(answer, order, epochMilliseconds());
}
