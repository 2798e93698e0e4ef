import { FALSE, type Term, type TermTable, not } from "../../solver/term/term-table.ts";
import { type Context, type Failure, type FailureKind, under } from "./context.ts";
import type { Outcome } from "./outcome.ts";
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

export const anyOf = (terms: TermTable, failures: readonly Failure[]): Term => terms.any(failures.map((f) => f.guard));

/** Restricts the failures to the condition `t`, and drops those that become impossible. */
export function onlyIf(terms: TermTable, failures: readonly Failure[], t: Term): readonly Failure[] {
  return failures.map((f) => ({ ...f, guard: terms.and(f.guard, t) })).filter((f) => f.guard !== FALSE);
}

/** Returns the condition that the evaluation which recorded the failures from index `before` on is undefined. Restricts
 *  the fatal ones among them to where no undefined value comes first, since they may be computed from it. */
export function undefinedSince({ m: { terms }, failures }: Context, before: number): Term {
  let found: Term = FALSE;
  for (const f of failures.splice(before)) {
    failures.push(...(isUndefined(f) ? [f] : onlyIf(terms, [f], not(found))));
    if (isUndefined(f) && f.endsBranch === undefined) found = terms.or(found, f.guard);
  }
  return found;
}

/** Records the failures of the operands of a connective or quantifier. Fatal ones always count, and the others only
 *  where no operand has `decided` the result. */
export function excuse(cx: Context, failures: readonly Failure[], decided: Term): void {
  const { terms } = cx.m;
  const fatal = failures.filter((f) => !isUndefined(f));
  const isOpen = not(terms.or(decided, anyOf(terms, fatal)));
  for (const f of [...fatal, ...onlyIf(terms, failures.filter(isUndefined), isOpen)]) cx.failures.push(f);
}

/** Kleene's disjunction: returns the condition that one of the operands is defined and true. */
export function anyDefined(cx: Context, operands: readonly ((inside: Context) => Term)[]): Term {
  const { terms } = cx.m;
  const parts: Term[] = [];
  let inside: Context | null = { ...cx, failures: [] };
  const { failures } = inside;
  for (const operand of operands) {
    const before = failures.length;
    const t: Term = terms.and(operand(inside), not(undefinedSince(inside, before)));
    parts.push(t);
    inside = under(inside, not(t));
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
  const before = failures.length;
  const outcomes = walk();
  if (failures.length === before) return outcomes;
  undefinedSince(cx, before);
  const own: Failure[] = [];
  for (let i = before; i < failures.length; i++) {
    if (failures[i].endsBranch === undefined) own.push(failures[i]);
    failures[i] = { ...failures[i], endsBranch: true };
  }
  const succeeds = not(anyOf(cx.m.terms, own));
  return outcomes.flatMap((o) => {
    const path = assume(cx.m.terms, o.path, succeeds);
    return path === null ? [] : [{ ...o, path }];
  });
}

/** Converts the failures of an action's branches into those of a value that depends on all of them, fatal ones
 *  first. */
export function ofAllBranches(failures: readonly Failure[]): readonly Failure[] {
  const plain = failures.map(({ guard, kind, span }) => ({ guard, kind, span }));
  return [...plain.filter((f) => !isUndefined(f)), ...plain.filter(isUndefined)];
}
