import { exitCodes } from "../answer/index.ts";
import type { Report } from "../report/index.ts";
import { exitCodeOfErrors } from "../answer/exit-code.ts";
import { errorReport, reportOf } from "../report/report.ts";
import { diagnosticToJson } from "../../core/diagnostic/index.ts";
import type { Found } from "./found.ts";
import { allWarnings, type Suite } from "./suite.ts";
import { countsText, failsRun, uncheckedText } from "./suite-text.ts";

/** Returns 0 if every model is as expected. Otherwise, invalid expectations take precedence over a failed model, and
 *  that over an undecided or unchecked one. */
export function exitCodeOfSuite({ models, diagnostics, unchecked = [] }: Suite): number {
  if (diagnostics.length > 0) return exitCodeOfErrors(diagnostics);
  if (models.some(({ status }) => status === "failed")) return exitCodes.disagree.code;
  return models.some(failsRun) || unchecked.length > 0 ? exitCodes.unknown.code : exitCodes.ok.code;
}

/** Returns the object that `--json` prints, with an entry for each model. */
export function suiteJson(suite: Suite): Report {
  const { models, diagnostics, sources } = suite;
  const warnings = [...diagnostics, ...allWarnings(suite)].map((d) => diagnosticToJson(d, sources));
  if (diagnostics.length > 0) return { ...errorReport("test", diagnostics[0].message), warnings };
  const code = exitCodeOfSuite(suite);
  const failureVerdict = code === exitCodes.unknown.code ? "unknown" : "rejected";
  return {
    ...reportOf("test", ""),
    verdict: code === 0 ? "accepted" : failureVerdict,
    reason: code === 0 ? null : [countsText(models), ...uncheckedText(suite)].join(". "),
    warnings,
    models: models.map(({ config, spec, status, engine, found, differences, seconds, isKnown, withoutDeadlock }) => ({
      config,
      spec,
      status,
      engine,
      ...resultJson(found),
      ...(withoutDeadlock === undefined ? {} : { withoutDeadlock: resultJson(withoutDeadlock.found) }),
      differences,
      seconds: Math.round(seconds * 1000) / 1000,
      known: isKnown,
    })),
  };
}

function resultJson({
  verdict,
  property,
  steps,
  states,
}: Found): Pick<Found, "verdict" | "property" | "steps" | "states"> {
  return { verdict, property, steps, states };
}
