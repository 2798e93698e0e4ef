// The first-order encoding of CHOOSE, and of the extremes of a set of integers. A set's cover is a finite list of
// values that includes all its elements (see `LiftedSet`).
import type { Expr } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { ascending, least } from "./ascending.ts";
import { freeVariables } from "./bound-variables.ts";
import { failures } from "./failures.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { atMost, integer, integerOf, isInteger } from "./integers.ts";
import { cases, groundCases, type Lifted, type LiftedSet, notEncodable, same } from "./lifted.ts";
import type { Lifter, Scope } from "./lifter.ts";
import type { Vocabulary } from "./sorts.ts";

type Check = (value: Lifted) => Formula;

/** Whether all elements are known to be integers, without a solver. */
export const hasOnlyIntegers = (set: LiftedSet): boolean =>
  set.isIntegers === true || set.some((v) => not(isInteger(v))) === no;

const hasQuantifier = reaches((e) => e.kind === "forall" || e.kind === "exists");

/** Returns the value of CHOOSE, which is meaningless if nothing matches. Where the set has a cover of constants or
 *  integers, it is TLC's choice, the least match. Otherwise it is a Skolem function of which only
 *  `(\E x : P(x)) => P(choice)` is known: every choice function satisfies that, including TLC's.
 *
 *  NOTE(axioms): an axiom must also be true where the expression is not evaluated and its operands are meaningless.
 *  Their `some` and `has` may then disagree, so each premise tests its witness as the conclusion tests the Skolem
 *  function. */
export function choice(lifter: Lifter, e: Extract<Expr, { kind: "choose" }>, scope: Scope): Lifted {
  const { vocabulary, evaluator } = lifter;
  const setExpr = e.set ?? notEncodable("CHOOSE has no set");
  if (!vocabulary.hasArithmetic) notEncodable("choose depends on the number of elements");
  const set = lifter.set(setExpr, scope);
  const scopeWith = (v: Lifted): Scope => lifter.withValues([{ variable: e.variable, set: setExpr }], [v], scope);
  const matches: Check = (v) => lifter.truth(e.body, scopeWith(v));
  const isMatch: Check = (v) => all([set.has(v), matches(v)]);
  const cover = set.cover?.();
  if (cover?.every((v) => groundCases(v) !== null) === true) return firstMatch(set, matches, vocabulary);
  if (!hasOnlyIntegers(set)) {
    // the choice may depend on all enclosing bound variables
    const { sorts, args } = vocabulary.enclosing();
    const chosen = set.arbitrary(sorts)(args);
    const hasMatch = set.some((v) => all([same(v, v), isMatch(v), not(failures(lifter, e.body, scopeWith(v)))]));
    vocabulary.assume(any([failures(lifter, setExpr, scope), not(hasMatch), isMatch(chosen)]), args);
    return chosen;
  }
  if (cover !== undefined) {
    const members = cover.map((v) => ({ term: vocabulary.shared(integerOf(v), "Int"), when: isMatch(v) }));
    return integer(least(members, vocabulary).term);
  }
  // a CHOOSE with a quantifier is mostly Max or Min, which has a match because the set is finite
  if (set.isFinite === true && hasQuantifier(evaluator.program, e.body))
    for (const which of ["greatest", "least"] as const) extremum(set, which, vocabulary);
  const holds = (x: Formula): Formula => isMatch({ kind: "integer", term: x });
  const [chosen] = vocabulary.auxiliary("CHOOSE", holds, [[]], ([x]) =>
    any([not(someInteger(set, holds, vocabulary)), holds(x([]))]),
  );
  return integer(chosen([]));
}

/** Returns the formula that some element satisfies `holds`. Each element is tested by the same formula as a variable
 *  would be, without the simplifications for constants; see NOTE(axioms). */
function someInteger(set: LiftedSet, holds: (term: Formula) => Formula, vocabulary: Vocabulary): Formula {
  const outerDepth = vocabulary.depth;
  // a bound variable is called `x` and its depth
  const mentionsInnerVariable = (term: Formula): boolean =>
    freeVariables(term).some((name) => Number(name.slice(1)) > outerDepth);
  return set.some((v) =>
    mentionsInnerVariable(integerOf(v)) ? holds(integerOf(v)) : vocabulary.instance(integerOf(v), holds),
  );
}

/** Returns the least element that matches, for a set whose cover consists of constants. */
function firstMatch(set: LiftedSet, matches: Check, vocabulary: Vocabulary): Lifted {
  const matchesInOrder = [];
  let noMatchYet = yes;
  for (const { when, value } of ascending(set, vocabulary) ?? []) {
    if (noMatchYet === no) break;
    const isMatch = vocabulary.shared(all([when, matches(value)]), "Bool");
    if (isMatch !== no) matchesInOrder.push({ when: all([noMatchYet, isMatch]), rest: noMatchYet, value });
    noMatchYet = vocabulary.shared(all([noMatchYet, not(isMatch)]), "Bool");
  }
  // exactly one case must hold, so the last one also stands for no match
  return cases(
    matchesInOrder.map(({ when, rest, value }, i) => ({ when: i === matchesInOrder.length - 1 ? rest : when, value })),
  );
}

/** Returns the greatest or least element of a set of integers, which is meaningless if it is empty. Precondition: the
 *  set has `isFinite`; otherwise the axiom that there is such an element could be false. See NOTE(axioms). */
export function extremum(set: LiftedSet, which: "greatest" | "least", vocabulary: Vocabulary): Formula {
  const has = (term: Formula): Formula => set.has({ kind: "integer", term });
  const some = (check: (x: Formula) => Formula): Formula =>
    someInteger(set, (x) => all([has(x), check(x)]), vocabulary);
  const isBound = (bound: Formula): Formula =>
    not(some((x) => not(which === "least" ? atMost(bound, x) : atMost(x, bound))));
  const [bound] = vocabulary.auxiliary(which, has, [[]], ([x]) =>
    any([not(some(() => yes)), all([has(x([])), isBound(x([]))])]),
  );
  return bound([]);
}
