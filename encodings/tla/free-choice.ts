// Replaces undefined values by unconstrained ones, so that a search can show that the checks hold whatever those values
// are. Evaluation appends its failures (guarded errors) to `cx.failures`, so an index into that list marks the start of
// one evaluation.
import { isPredicate } from "../../src/core/ir/builtins.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import { FALSE, type Term, not } from "../../src/solver/term/term-table.ts";
import { type Age, dependsOnYounger } from "../../src/solver/term/younger.ts";
import type { Context, Machine } from "./context.ts";
import { isIntegerValued } from "./operators/integers.ts";
import { mergeAll } from "./values/merge.ts";
import type { Sym } from "./values/sym.ts";
import { anyOf, isUndefined } from "./undefined-values.ts";

/** NOTE(free choice): in a typed spec an undefined condition is some Boolean, and an undefined integer is some integer.
 *  A fresh variable for each evaluation over-approximates these behaviours, so only "unsat" is conclusive.
 *  Precondition: each symbolic evaluation stands for one concrete evaluation in a behaviour. That does not hold under a
 *  variable that is eliminated; see `hasChosenSince`. */
export interface FreeChoices {
  /** A variable that was made for the latest choice; FALSE before the first. */
  latest: Term;
}

/** Returns the condition, replaced by a free choice where the failures from index `firstFailure` on make it undefined.
 *  Removes those failures. */
export function freeCondition(cx: Context, firstFailure: number, condition: Term): Term {
  const choice = replaceFailures(cx, firstFailure, true);
  return choice === null ? condition : cx.m.terms.ite(choice.where, choice.variable, condition);
}

/** Like `freeCondition`, for the value of `e` if it is an integer or a predicate. Other values keep their failures. */
export function freeValue(cx: Context, firstFailure: number, e: Expr, value: Sym): Sym {
  const { m } = cx;
  const isCondition = e.kind === "builtin" && isPredicate(e.operator);
  const choice = isCondition || isIntegerValued(m, value) ? replaceFailures(cx, firstFailure, isCondition) : null;
  if (choice === null) return value;
  const free = isCondition
    ? m.bool(choice.variable)
    : m.integer(m.integers.fresh("undefined", { low: null, high: null }).value);
  const parts = [
    { guard: choice.where, value: free },
    { guard: not(choice.where), value },
  ];
  return mergeAll(
    m,
    parts.filter(({ guard }) => guard !== FALSE),
  );
}

/** Whether a free choice or a Skolem constant was made after `age`. Its value may then differ for each value of an
 *  input from that time, so the input cannot be eliminated. */
export function hasChosenSince({ freeChoices, skolems, m }: Machine, age: Age): boolean {
  return [freeChoices, skolems].some((made) => made !== null && dependsOnYounger(m.terms, made.latest, age));
}

/** Removes the failures about undefined values from index `firstFailure` on. Returns the condition `where` one of them
 *  occurs, and a fresh Boolean `variable`. Returns null if none can occur, or if free choices are off. */
function replaceFailures(
  cx: Context,
  firstFailure: number,
  isCondition: boolean,
): { readonly where: Term; readonly variable: Term } | null {
  const { freeChoices } = cx.machine;
  if (freeChoices === null) return null;
  const recorded = cx.failures.splice(firstFailure);
  cx.failures.push(...recorded.filter((failure) => !isUndefined(failure)));
  const where = anyOf(cx.m.terms, recorded.filter(isUndefined));
  // a needless unbounded integer is worth a query beyond the budget; a needless Boolean is not
  if (where === FALSE || !cx.machine.feasible([where], !isCondition)) return null;
  freeChoices.latest = cx.m.terms.fresh("undefined");
  return { where, variable: freeChoices.latest };
}
