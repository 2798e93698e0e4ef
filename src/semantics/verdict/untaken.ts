import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Action, keyOf, type LabelAction, labelActions } from "../actions/index.ts";
import { engineDiagnostic } from "./catalogue.ts";

/**
 * An action that an engine has never seen taken. It is not enabled within `steps` steps, where 0 means that nothing is
 * known; if `steps` is null, it is not enabled in any reachable state.
 */
export interface Untaken {
  readonly name: string;
  readonly span: Span;
  readonly steps: number | null;
}

/** Returns the actions that an engine has not seen as the label of a step, which it has excluded for `steps`. */
export function untakenActions(
  { program, next }: Problem,
  isTaken: (action: LabelAction) => boolean,
  steps: (action: LabelAction) => Untaken["steps"],
): readonly Untaken[] {
  return (next === null ? [] : labelActions(program, next))
    .filter((action) => !isTaken(action))
    .map((action) => ({ name: action.name, span: action.span, steps: action.isPartial ? 0 : steps(action) }));
}

/** Returns those of the actions that may be untaken, given which labels are. */
export function untakenAmong(actions: readonly Action[], untakenLabels: readonly Untaken[]): readonly Untaken[] {
  const stepsByKey = new Map(untakenLabels.map((label) => [keyOf(label), label.steps ?? Infinity]));
  return actions
    .filter(({ impliedBy }) => impliedBy.every((label) => stepsByKey.has(label)))
    .map(({ name, span, labels }) => {
      const steps = labels === null ? 0 : Math.min(...labels.map((label) => stepsByKey.get(label) ?? 0));
      return { name, span, steps: steps === Infinity ? null : steps };
    });
}

/** Returns the warnings (W603): one for all actions that are never enabled, and one for each bound within which some
 *  are not. A warning says so if its bound is less than the `depth` of the answer. */
export function untakenFindings(untaken: readonly Untaken[], depth = 0): readonly Diagnostic[] {
  const known = untaken.filter(({ steps }) => steps !== 0);
  return [...new Set(known.map(({ steps }) => steps))].map((steps) => {
    const group = known.filter((action) => action.steps === steps);
    const isShort = steps !== null && steps < depth;
    return engineDiagnostic("W603", { names: group.map(({ name }) => name), steps, isShort }, group[0].span);
  });
}

/** Merges the lists of several engines for one model. An action is untaken only if every engine says so. */
export function untakenByAll(lists: readonly (readonly Untaken[])[]): readonly Untaken[] {
  const [first = [], ...others] = lists;
  return first.flatMap((action) => {
    const isThisAction = ({ name, span }: Untaken): boolean => name === action.name && isSameSpan(span, action.span);
    const reports = [action, ...others.flatMap((list) => list.find(isThisAction) ?? [])];
    if (reports.length < lists.length) return [];
    // the strongest claim of any engine counts
    const isNeverEnabled = reports.some(({ steps }) => steps === null);
    return [{ ...action, steps: isNeverEnabled ? null : Math.max(...reports.map(({ steps }) => steps ?? 0)) }];
  });
}

function isSameSpan(a: Span, b: Span): boolean {
  return a.file === b.file && a.start === b.start && a.end === b.end;
}
