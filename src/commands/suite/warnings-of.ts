import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import { newlyVacuous, statesWithin } from "./differences.ts";
import type { Case } from "./find-cases.ts";
import { deadlockLine, type Found } from "./found.ts";
import { isComparable } from "./is-comparable.ts";
import { expectationOf } from "./record.ts";
import type { Tested } from "./suite.ts";
import { comparePremises } from "./recorded-premises.ts";

/** Returns the warnings about a model that has passed `talus test`: it is vacuous (W741), its entry in `talus.json`
 *  lacks its size (W742) or its witnesses (W748), a part of that entry could not be compared (W743), its states
 *  were counted under other reductions (W744), or its error ends other checks (W745).
 *  The warnings about comparisons in the spec that are never true come first. */
export function warningsOf({ config: model, expected, span }: Case, found: Found): readonly Diagnostic[] {
  const { checked, states, reachable, bounds, actions } = expected ?? {};
  const at = span ?? noSpan;
  const current = expectationOf(found);
  const isSizeRecorded = (states ?? reachable ?? bounds) !== undefined;
  const isSizeMeasured = (current.reachable ?? current.bounds) !== undefined;
  const lacksSize = isSizeMeasured && !isSizeRecorded;
  const mayMissWitnesses = expected?.partial === true || expected?.keepGoing === true;
  const lacksWitnesses = mayMissWitnesses && found.reached !== undefined && expected.reached === undefined;
  const isFinished = found.verdict === "holds"; // a partial run is not expected to know everything
  // without the reduction, even a smaller model may have more states than recorded
  const hasLostSymmetry =
    expected?.symmetric === true &&
    found.symmetric === false &&
    (span !== null || found.checked.some((line) => line.startsWith("SYMMETRY "))); // a manifest does not know of one
  const hasOtherCount = states !== undefined && found.states !== null && found.states !== states;
  const hasOtherReductions = hasOtherCount && (hasLostSymmetry || !isComparable(expected ?? {}, found));
  // For each field of the entry, whether it is recorded although this run did not measure it.
  const uncompared = {
    states: isFinished && states !== undefined && statesWithin(found, "all") === null,
    actions:
      isFinished &&
      actions !== undefined &&
      (found.actions === null || actions.some((name) => found.undecidedActions?.includes(name))),
    premises: isFinished && comparePremises(expected?.premises, found.premises).undecided.length > 0,
    reachable: reachable !== undefined && statesWithin(found, reachable.steps) === null,
    bounds: bounds !== undefined && found.bounds === undefined,
  };
  return [
    ...(found.impossibleTests ?? []),
    ...(found.plusCalWarnings ?? []),
    ...(found.quintWarnings ?? []),
    ...newlyVacuous(expected ?? {}, found).map((reason) => suiteDiagnostic("W741", { model, reason }, at)),
    ...(checked !== undefined && lacksSize ? [suiteDiagnostic("W742", { model }, at)] : []),
    ...(lacksWitnesses ? [suiteDiagnostic("W748", { model }, at)] : []),
    ...(hasOtherReductions ? [suiteDiagnostic("W744", { model }, at)] : []),
    ...Object.entries(uncompared).flatMap(([field, isMissing]) =>
      isMissing ? [suiteDiagnostic("W743", { model, field }, at)] : [],
    ),
    ...uncheckedWarnings({ config: model, span }, found),
  ];
}

/** Returns W745 if an expected error other than a deadlock keeps checks from finishing. A model that exists to show the
 *  violation of its only property gets none for the deadlock check, which is merely the default. */
export function uncheckedWarnings(
  { config: model, span }: Pick<Case, "config" | "span">,
  found: Found,
): readonly Diagnostic[] {
  const { verdict, property, unchecked: checks = [] } = found;
  const isNotable = (line: string): boolean => line !== deadlockLine || verdict !== "violated" || property === null;
  return verdict !== "deadlock" && checks.some(isNotable)
    ? [suiteDiagnostic("W745", { model, checks }, span ?? noSpan)]
    : [];
}

/** Returns N747 if a search has found no error, but has stopped at a bound. */
export function depthNotes({
  config: model,
  span,
  expected,
  found: { verdict, steps },
  engine,
  chosen,
}: Pick<Tested, "config" | "span" | "expected" | "found" | "engine" | "chosen">): readonly Diagnostic[] {
  const isBounded = engine === "bounded" || (chosen?.depth ?? expected?.depth ?? expected?.length) !== undefined;
  if (verdict !== "holds" || typeof steps !== "number" || !isBounded) return [];
  return [suiteDiagnostic("N747", { model, steps }, span ?? noSpan)];
}
