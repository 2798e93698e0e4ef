// Compares the result of a model (`Found`) with its entry in `talus.json` (`Expectation`). The comparison is one-sided:
// a model may check more than before, or have more states, but it fails if it checks less.
import { ownValue } from "../../base/own-value.ts";
import { plural, formatCount } from "../../base/format-count.ts";
import type { Expectation } from "./expectation.ts";
import { type Found, type Place, vacuityText } from "./found.ts";
import { isComparable } from "./is-comparable.ts";
import { comparePremises } from "./recorded-premises.ts";

/** A mismatch between a run and its expectation. */
export interface Difference {
  readonly message: string;
  /** The source location; null for the configuration as a whole. */
  readonly place: Place | null;
}

/** For each section, whether losing or gaining a line of `checked` fails the model. Constants and the behaviour must
 *  not change, checks must not be removed, and restrictions of the search must not be added. */
const sections: Readonly<Record<string, { readonly lost: boolean; readonly gained: boolean }>> = {
  SPECIFICATION: { lost: true, gained: true },
  INIT: { lost: true, gained: true },
  NEXT: { lost: true, gained: true },
  CONSTANT: { lost: true, gained: true },
  CONSTRAINT: { lost: false, gained: true },
  ACTION_CONSTRAINT: { lost: false, gained: true },
  VIEW: { lost: false, gained: true },
  SYMMETRY: { lost: false, gained: true },
  INVARIANT: { lost: true, gained: false },
  PROPERTY: { lost: true, gained: false },
  POSTCONDITION: { lost: true, gained: false },
  _POSSIBLE: { lost: true, gained: false },
  CHECK_DEADLOCK: { lost: true, gained: false },
};

/** Whether the run is unfinished, and the expectation does not accept that as a partial result. `isCut` means that
 *  a limit ended the run. */
export function isUndecided({ verdict = "holds", partial = false }: Expectation, found: Found): boolean {
  if (found.undecided !== undefined) return !(partial && found.isCut);
  return found.verdict === "unknown" && !(partial && verdict === "holds" && found.isCut);
}

/** Returns every mismatch with the expectation; none if the run meets it. */
export function differences(expected: Expectation, found: Found): readonly Difference[] {
  const { verdict = "holds", property } = expected;
  const place = found.places[""] ?? null; // the location of the error
  const open = found.undecided === undefined ? ":" : ` for ${found.undecided.join(", ")}.`;
  if (isUndecided(expected, found)) return [{ message: `no verdict${open} ${found.headline}`, place }];
  const changed = (message: string): readonly Difference[] => [{ message, place }];
  const smaller = sizeDifferences(expected, found).flatMap(changed);
  const unreached = witnessDifferences(expected, found).flatMap(changed);
  if (found.verdict === "unknown")
    return found.checked.length === 0
      ? unreached
      : [...smaller, ...unreached, ...premiseDifferences(expected, found), ...checkedDifferences(expected, found)];
  if (found.verdict !== verdict)
    return [
      { message: `${found.headline.replace(/\.?$/, ".")} ${verdictWords(verdict, property)}`, place },
      ...(found.verdict === "error" ? [] : checkedDifferences(expected, found)), // an invalid model checks nothing
    ];
  return [
    ...(property !== undefined && found.property !== property
      ? changed(`${found.property ?? "no property"} is violated, not ${property}`)
      : []),
    ...stepDifferences(expected, found).flatMap(changed),
    ...smaller,
    ...unreached,
    ...untakenDifferences(expected, found),
    ...premiseDifferences(expected, found),
    ...failingDifferences(expected, found).flatMap(changed),
    ...checkedDifferences(expected, found),
  ];
}

/** Returns the number of distinct states within `steps` steps; null if the run has not counted them. */
export function statesWithin({ states, reachable }: Found, steps: number | "all"): number | null {
  if (reachable === undefined) return steps === "all" ? states : null;
  const total = reachable.complete ? (reachable.within.at(-1) ?? 0) : null;
  return steps === "all" ? total : (reachable.within[steps] ?? total);
}

/** Returns the reasons for holding vacuously that the entry does not accept. `"states": 0` accepts a model without
 *  states. */
export function newlyVacuous({ vacuous = [], states }: Expectation, found: Found): readonly string[] {
  const noStates = [vacuityText("initial state"), vacuityText("initial state within the constraints")];
  const accepted = states === 0 ? [...vacuous, ...noStates] : vacuous;
  return (found.vacuous ?? []).filter((reason) => !accepted.includes(reason));
}

/** Returns the signs that the model has fewer behaviours than its entry records. */
function sizeDifferences(expected: Expectation, found: Found): readonly string[] {
  const { checked, vacuous, states = 0, reachable, bounds = [] } = expected;
  const fewer = (what: string, steps: number | "all", before: number): readonly string[] => {
    const current = statesWithin(found, steps);
    const within = steps === "all" ? "" : ` within ${plural(steps, "step")}`;
    return current !== null && current < before
      ? [`fewer states ${what}${within}: ${formatCount(current)}, previously ${formatCount(before)}`]
      : [];
  };
  const isRecorded = checked !== undefined || vacuous !== undefined;
  return [
    ...(isRecorded ? newlyVacuous(expected, found) : []).map((reason) => `the model holds vacuously: ${reason}`),
    ...(isComparable(expected, found) ? fewer("were checked", "all", states) : []),
    ...(reachable === undefined ? [] : fewer("are reachable", reachable.steps, reachable.states)),
    ...changedBounds(bounds, found.bounds ?? []),
  ];
}

/** Describes each line `Name == ...` of the recorded bounds whose name now has another definition. */
function changedBounds(recorded: readonly string[], current: readonly string[]): readonly string[] {
  const gained = current.filter((line) => !recorded.includes(line));
  const lost = recorded.filter((line) => !current.includes(line));
  return lost.flatMap((line) => {
    const replacement = gained.find((other) => sectionOf(other) === sectionOf(line));
    return replacement === undefined ? [] : [`changed: ${replacement}, previously ${line}`];
  });
}

function verdictWords(verdict: string, property: string | undefined): string {
  return verdict === "holds"
    ? "No error was expected."
    : `Expected: ${verdict}${property === undefined ? "" : ` (${property})`}.`;
}

/** A counterexample must keep its length. Without an error, the search must be at least as deep as before. */
function stepDifferences({ steps, verdict = "holds" }: Expectation, found: Found): readonly string[] {
  if (steps === undefined || found.steps === steps || found.steps === null) return [];
  const current = found.steps === "all" ? "all steps" : plural(found.steps, "step");
  if (verdict !== "holds") return [`the error occurs after ${current}, previously after ${steps}`];
  if (found.steps === "all" || (steps !== "all" && found.steps > steps)) return [];
  const before = steps === "all" ? "all reachable states" : plural(steps, "step");
  return [`only ${current} ${found.steps === 1 ? "was" : "were"} checked, previously ${before}`];
}

function untakenDifferences({ actions = [] }: Expectation, found: Found): readonly Difference[] {
  const { actions: taken, undecidedActions = [], initialLabels = [], places } = found;
  if (taken === null) return [];
  return actions
    .filter((name) => !taken.includes(name) && !undecidedActions.includes(name) && !initialLabels.includes(name))
    .map((name) => ({ message: `the action ${name} is no longer taken`, place: ownValue(places, name) ?? null }));
}

function premiseDifferences({ premises }: Expectation, found: Found): readonly Difference[] {
  return comparePremises(premises, found.premises).lost.map((key) => ({
    message: `a premise is no longer reached, in ${key}`,
    place: ownValue(found.places, key) ?? null,
  }));
}

function witnessDifferences({ reached: recorded = [] }: Expectation, { reached = [] }: Found): readonly string[] {
  return recorded.filter((name) => !reached.includes(name)).map((name) => `the witness ${name} is no longer reached`);
}

function failingDifferences({ failing: recorded }: Expectation, { failing = [] }: Found): readonly string[] {
  if (recorded === undefined) return [];
  return [
    ...failing.filter((name) => !recorded.includes(name)).map((name) => `${name} now fails too`),
    ...recorded.filter((name) => !failing.includes(name)).map((name) => `${name} was expected to fail`),
  ];
}

/** Compares the lines of `checked` by the rules in `sections`. A replaced line is reported once, as a change. */
function checkedDifferences({ checked }: Expectation, found: Found): readonly Difference[] {
  if (checked === undefined) return [];
  const lost = checked.filter((line) => !found.checked.includes(line));
  const gained = found.checked.filter((line) => !checked.includes(line));
  const replaced = (line: string): string | undefined => gained.find((other) => subjectOf(other) === subjectOf(line));
  const changes = lost
    .filter((line) => sections[sectionOf(line)]?.lost !== false)
    .map((line) => {
      const current = replaced(line);
      return current === undefined
        ? { message: `no longer checked: ${line}`, place: null }
        : { message: `changed: ${current}, previously ${line}`, place: ownValue(found.places, current) ?? null };
    });
  const additions = gained
    .filter((line) => sections[sectionOf(line)]?.gained !== false && !lost.some((other) => replaced(other) === line))
    .map((line) => ({ message: `new: ${line}`, place: ownValue(found.places, line) ?? null }));
  return [...changes, ...additions];
}

/** Returns the first word of a line. */
const sectionOf = (line: string): string => line.split(" ", 1)[0];

/** Returns the key that pairs an old line with its replacement: the section, plus the name for constants and checks. */
function subjectOf(line: string): string {
  const section = sectionOf(line);
  return sections[section]?.lost === true && !["SPECIFICATION", "INIT", "NEXT"].includes(section)
    ? line.split(" ", 2).join(" ")
    : section;
}
