// A search ends at its first error, so an expected deadlock would hide every error beyond it. A model that deadlocks
// therefore runs a second time, without that check, and its entry records both results.
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import { settingsOf } from "./expectation.ts";
import type { Case } from "./find-cases.ts";
import { isRecordable, isSecondRecordable } from "./record.ts";
import type { Tested } from "./suite.ts";
import { depthNotes, uncheckedWarnings } from "./warnings-of.ts";

/** Returns the model of the second run. Until its result is recorded, it may be partial, so that it is cached. */
export function secondCase(model: Case): Case {
  const recorded = model.expected?.withoutDeadlock ?? { partial: true };
  return { ...model, expected: { ...settingsOf(model.expected), deadlock: false, vacuous: [], ...recorded } };
}

/** Returns the outcome of both runs. An entry without `withoutDeadlock` depends on the first alone, and gets W746. */
export function withSecondRun(first: Tested, second: Tested): Tested {
  const both = {
    ...first,
    seconds: first.seconds + second.seconds,
    isKnown: first.isKnown && second.isKnown,
    withoutDeadlock: second,
  };
  const { warnings = [] } = first;
  if (first.expected?.withoutDeadlock === undefined)
    return first.status === "passed" ? { ...both, warnings: [...warnings, ...unrecordedWarnings(both)] } : both;
  const status = first.status === "passed" ? second.status : first.status;
  const further = (second.warnings ?? []).filter(({ message }) => warnings.every((known) => known.message !== message));
  return {
    ...both,
    status,
    differences: [
      ...first.differences,
      ...second.differences.map(({ message, place }) => ({ message: `without the deadlock check: ${message}`, place })),
    ],
    warnings: status === "passed" ? [...warnings, ...further] : [],
  };
}

/** Returns the outcome of a model once `--update` has recorded it. It still warns about what its entry leaves
 *  unchecked. */
export function afterUpdate(model: Tested): Tested {
  if (!isRecordable(model)) return model;
  const second = model.withoutDeadlock;
  const isUnrecorded = second !== undefined && !isSecondRecordable(model);
  const warnings = isUnrecorded ? unrecordedWarnings(model) : uncheckedWarnings(model, (second ?? model).found);
  return { ...model, status: "passed", differences: [], warnings: [...warnings, ...depthNotes(second ?? model)] };
}

function unrecordedWarnings({ config: model, span, found, withoutDeadlock }: Tested): readonly Diagnostic[] {
  const { verdict, property } = withoutDeadlock?.found ?? {};
  const failsOtherwise = verdict === "evaluation-error" || (verdict === "violated" && property === null);
  const marked = (line: string): string => (line.split(" ")[1] === property ? `${line} (violated)` : line);
  const checks = [...(found.unchecked ?? []).map(marked), ...(failsOtherwise ? ["an error beyond the deadlock"] : [])];
  return checks.length === 0 ? [] : [suiteDiagnostic("W746", { model, checks }, span ?? noSpan)];
}
