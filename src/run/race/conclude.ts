import type { Checked } from "../../answer/index.ts";
import { InternalError } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../diagnostic/index.ts";
import { isDisagreement } from "../../engines/cross-check/disagreement.ts";
import { isCounterexample } from "../../engines/verdict.ts";
import type { Abilities, Model, Posed } from "../../model/index.ts";
import { aliasOf } from "../apply-alias.ts";
import { runDiagnostic } from "../catalogue.ts";
import type { Run } from "../options.ts";
import { refused } from "../refused.ts";
import { unchecked } from "../unchecked.ts";
import { bestOf } from "./best-of.ts";
import type { EngineState } from "./engine-state.ts";

/** What a run of all engines can check. */
export const checkAbilities: Abilities = {
  traceInvariants: true,
  generators: true,
  checks: ["_POSSIBLE", "POSTCONDITION"],
};

/** The answer of a run of several engines: the strongest that they have, with all that was found about the model. */
export function conclude(model: Model, posed: Posed, states: readonly EngineState[], run: Run): Checked {
  const { problem } = posed;
  if (problem === null) return refused("check", model, posed.diagnostics, run);
  const best = bestOf(states, run.signal.aborted ? "interrupted" : "timeout");
  const bug = states.find(({ failure }) => failure?.kind === "bug")?.failure;
  if (best.engine === null && bug != null) throw new InternalError(bug.message);
  const refuted = states.find(({ failure }) => failure !== null && isDisagreement(failure.message))?.failure;
  if (refuted != null && !isCounterexample(best.verdict)) throw new InternalError(refuted.message);
  return {
    ...best,
    command: "check",
    model,
    problem,
    shown: aliasOf(problem),
    warnings: distinct([
      ...posed.diagnostics,
      ...unchecked("check", model, problem, best.verdict),
      ...best.warnings,
      ...states.flatMap(failureOf),
    ]),
    stats: run.measured(best.stats),
  };
}

/** Each finding once: all engines read the same model. */
function distinct(all: readonly Diagnostic[]): readonly Diagnostic[] {
  return [...new Map(all.map((found) => [JSON.stringify(found), found])).values()];
}

/** A bug in one engine does not take away what the others know; it is told all the same. */
function failureOf({ engine, failure }: EngineState): readonly Diagnostic[] {
  return failure?.kind === "bug" ? [runDiagnostic("W712", { engine, message: failure.message }, noSpan)] : [];
}
