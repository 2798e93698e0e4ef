import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type NamedAction, namedActions } from "../problem/named-actions.ts";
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

/** Returns the named actions that an engine has not seen as the label of a step, which it has excluded for `steps`. */
export function untakenActions(
  { program, next }: Problem,
  isTaken: (action: NamedAction) => boolean,
  steps: (action: NamedAction) => Untaken["steps"],
): readonly Untaken[] {
  return (next === null ? [] : namedActions(program, next))
    .filter((action) => !isTaken(action))
    .map((action) => ({ name: action.name, span: action.span, steps: action.isPartial ? 0 : steps(action) }));
}

/** Returns the warnings (W603): one for all actions that are never enabled, and one for each bound within which some
 *  are not. */
export function untakenFindings(untaken: readonly Untaken[]): readonly Diagnostic[] {
  const known = untaken.filter(({ steps }) => steps !== 0);
  return [...new Set(known.map(({ steps }) => steps))].map((steps) => {
    const group = known.filter((action) => action.steps === steps);
    return engineDiagnostic("W603", { names: group.map(({ name }) => name), steps }, group[0].span);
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
