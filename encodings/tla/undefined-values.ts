// The symbolic side of skipping undefined values, such as a function applied outside its domain. Evaluation appends
// each possible error to `cx.failures`, with the guard under which it occurs. A failure is either about an undefined
// value, and may be excused, or fatal.
import { FALSE, type Term, type TermTable, not } from "../../src/solver/term/term-table.ts";
import { type Context, type Failure, type FailureKind, derive, joinFailures, under } from "./context.ts";
import type { Outcome } from "./actions/outcome.ts";
import { assume } from "./path.ts";

/** NOTE(undefined values): with `Program.skipsUndefined`, connectives and quantifiers are those of Kleene's
 *  three-valued logic, and a branch of an action that fails yields no state while the other branches go on. The failure
 *  is still recorded, so a caller that is unaware of this semantics reports TLC's error. The encoding stays two-valued:
 *  a value is undefined where one of its failures occurs, and anything computed from it there is meaningless. */
const undefinedKinds: ReadonlySet<FailureKind> = new Set<FailureKind>([
  "apply",
  "field",
  "head",
  "tail",
  "subseq",
  "choose",
  "case",
  "compare",
  "kind",
  "divide",
  "power",
]);

/** Whether the failure only says that TLA+ leaves a value unspecified. No other failure is ever excused. */
export const isUndefined = ({ kind }: Failure): boolean => undefinedKinds.has(kind);

/** Returns the condition that one of the failures occurs. */
export const anyOf = (terms: TermTable, failures: readonly Failure[]): Term =>
  terms.any(failures.map((failure) => failure.guard));

/** Restricts the failures to the condition `condition`, and drops those that become impossible. */
export function onlyIf(terms: TermTable, failures: readonly Failure[], condition: Term): readonly Failure[] {
  return failures
    .map((failure) => ({ ...failure, guard: terms.and(failure.guard, condition) }))
    .filter((failure) => failure.guard !== FALSE);
}

/** Returns the condition that an evaluation is undefined. Its failures are those from index `firstFailure` on. The
 *  fatal ones among them are restricted to where no undefined value comes first, since they may be computed from it. */
export function undefinedSince({ m: { terms }, failures }: Context, firstFailure: number): Term {
  let found: Term = FALSE;
  for (const failure of failures.splice(firstFailure)) {
    failures.push(...(isUndefined(failure) ? [failure] : onlyIf(terms, [failure], not(found))));
    if (isUndefined(failure) && failure.endsBranch === undefined) found = terms.or(found, failure.guard);
  }
  return found;
}

/** Records the failures of the operands of a connective or quantifier. Fatal ones always count, and the others only
 *  where no operand has `decided` the result. */
export function excuse(cx: Context, failures: readonly Failure[], decided: Term): void {
  const { terms } = cx.m;
  const fatal = failures.filter((failure) => !isUndefined(failure));
  const isOpen = not(terms.or(decided, anyOf(terms, fatal)));
  const excusable = failures.filter(isUndefined);
  // otherwise each enclosing operator would restrict the failure of every instance of a quantifier again
  const joined = excusable.some((failure) => failure.endsBranch) ? excusable : joinFailures(terms, excusable);
  for (const failure of [...fatal, ...onlyIf(terms, joined, isOpen)]) cx.failures.push(failure);
}

/** Kleene's disjunction: returns the condition that one of the operands is defined and true. */
export function anyDefined(cx: Context, operands: readonly ((inside: Context) => Term)[]): Term {
  const { terms } = cx.m;
  const parts: Term[] = [];
  let inside: Context | null = derive(cx, { failures: [] });
  const { failures } = inside;
  for (const operand of operands) {
    const firstFailure = failures.length;
    const isDefinedAndTrue: Term = terms.and(operand(inside), not(undefinedSince(inside, firstFailure)));
    parts.push(isDefinedAndTrue);
    inside = under(inside, not(isDefinedAndTrue));
    if (inside === null) break;
  }
  const decided = terms.any(parts);
  excuse(cx, failures, decided);
  return decided;
}

/** Returns the outcomes of `walk`, restricted to where it does not fail itself. A failure in one of its sub-actions has
 *  already ended that branch. */
export function withoutFailing(cx: Context, walk: () => readonly Outcome[]): readonly Outcome[] {
  const { failures } = cx;
  const firstFailure = failures.length;
  const outcomes = walk();
  if (failures.length === firstFailure) return outcomes;
  undefinedSince(cx, firstFailure);
  const own: Failure[] = [];
  for (let i = firstFailure; i < failures.length; i++) {
    if (failures[i].endsBranch === undefined) own.push(failures[i]);
    failures[i] = { ...failures[i], endsBranch: true };
  }
  const succeeds = not(anyOf(cx.m.terms, own));
  return outcomes.flatMap((outcome) => {
    const path = assume(cx.m.terms, outcome.path, succeeds);
    return path === null ? [] : [{ ...outcome, path }];
  });
}

/** Converts the failures of an action's branches into those of a value that depends on all of them, fatal ones
 *  first. */
export function ofAllBranches(failures: readonly Failure[]): readonly Failure[] {
  const plain = failures.map(({ guard, kind, span }) => ({ guard, kind, span }));
  return [...plain.filter((failure) => !isUndefined(failure)), ...plain.filter(isUndefined)];
}
