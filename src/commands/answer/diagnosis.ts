// The wording of a diagnosis, which a long run prints as a note and an undecided answer repeats.
import type { Diagnosis, Growth } from "../../analysis/growth/index.ts";
import { formatCount } from "../../base/format-count.ts";
import { describePlace, type Sources } from "../../core/diagnostic/index.ts";

const maxNamed = 3;

/** Returns the first growth of each of the first few variables. */
export function mainGrowths(growing: readonly Growth[]): readonly Growth[] {
  const isFirst = (one: Growth): boolean => growing.find(({ variable }) => variable === one.variable) === one;
  return growing.filter(isFirst).slice(0, maxNamed);
}

/** Names the parts of the state that keep growing, or else the variables with the most values. */
export function diagnosisLines({ growing, sample }: Diagnosis, sources: Sources): readonly string[] {
  if (growing.length > 0) return mainGrowths(growing).flatMap((growth) => growthLines(growth, sources));
  const counts = sample.variables.slice(0, maxNamed).map(({ name, values }) => `${name} (${formatCount(values)})`);
  return [
    `Variables with the most values in ${formatCount(sample.states)} sampled states: ${counts.join(", ")}.`,
    "Limit these first to make the model smaller.",
  ];
}

/** Returns the remedies for growth, as the note of a run in progress; none if nothing grows. */
export function remedyLines(diagnosis: Diagnosis, mayFit: boolean): readonly string[] {
  const growing = mainGrowths(diagnosis.growing);
  if (growing.length === 0) return [];
  const constraint = constraintOn(growing);
  const bound = constraint === null ? `a --constraint on ${growing[0].variable}` : `--constraint '${constraint}'`;
  return [
    "The model may be infinite, so this search may not end. A constraint can end it, but hides any error beyond it.",
    `To try one, press Ctrl-C, and add ${mayFit ? "--fit or " : ""}${bound}`,
  ];
}

function growthLines(
  { expression, variable, kind, max, action, isUnread, isOutsideView }: Growth,
  sources: Sources,
): readonly string[] {
  const cause = action === null ? "a walk" : `${action.name} (${describePlace(action.span, sources)})`;
  const amount = max > Number.MAX_SAFE_INTEGER ? max.toExponential(0) : formatCount(max);
  return [
    kind === "negative"
      ? `${expression} keeps falling: ${cause} took it to -${amount}.`
      : `${expression} keeps growing: ${cause} took it to ${amount}.`,
    ...(isUnread ? [`No guard, check or constraint depends on ${variable}: a VIEW can omit it.`] : []),
    ...(isOutsideView ? [`The VIEW omits ${variable}, but temporal properties are checked without the VIEW.`] : []),
  ];
}

/** Returns a state constraint that keeps each of these within its `bound`, in the language of the spec; null if none
 *  can be written. */
export function constraintOn(growing: readonly Growth[]): string | null {
  const inQuint = growing.flatMap(({ quintBound, bound }) =>
    quintBound === undefined ? [] : [`${quintBound.before} ${BigInt(bound)}${quintBound.after}`],
  );
  return inQuint.length > 0 ? inQuint.join(" and ") : tlaConstraintOn(growing);
}

/** Returns the same constraint in TLA+. */
export function tlaConstraintOn(growing: readonly Growth[]): string | null {
  const bounds = growing.flatMap(({ boundPrefix, bound }) =>
    boundPrefix === null ? [] : [`${boundPrefix} ${BigInt(bound)}`],
  );
  if (bounds.length <= 1) return bounds[0] ?? null;
  return bounds.map((bound) => (bound.includes("\\") ? `(${bound})` : bound)).join(" /\\ ");
}
