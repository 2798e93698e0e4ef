import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { engineDiagnostic } from "./catalogue.ts";

/** An action that an engine has not seen taken. `steps`: it is not possible within so many, 0 where nothing is known;
 *  null: not in any reachable state. */
export interface Untaken {
  readonly name: string;
  readonly span: Span;
  readonly steps: number | null;
}

/** One W603 for the actions that are never possible, and one for those that are not possible within some steps. */
export function untakenFindings(untaken: readonly Untaken[]): readonly Diagnostic[] {
  const known = untaken.filter(({ steps }) => steps !== 0);
  return [...new Set(known.map(({ steps }) => steps))].map((steps) => {
    const alike = known.filter((action) => action.steps === steps);
    return engineDiagnostic("W603", { names: alike.map(({ name }) => name), steps }, alike[0].span);
  });
}

/** What several engines know together of one model: an action that one has seen is taken. */
export function untakenByAll(lists: readonly (readonly Untaken[])[]): readonly Untaken[] {
  const [first = [], ...others] = lists;
  return first.flatMap((action) => {
    const alike = others.map((list) =>
      list.find(({ name, span }) => name === action.name && isSame(span, action.span)),
    );
    const known = [action, ...alike.filter((one) => one !== undefined)];
    if (known.length <= others.length) return [];
    const steps = known.some((one) => one.steps === null) ? null : Math.max(...known.map((one) => one.steps ?? 0));
    return [{ ...action, steps }];
  });
}

function isSame(a: Span, b: Span): boolean {
  return a.file === b.file && a.start === b.start && a.end === b.end;
}
