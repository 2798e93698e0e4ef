// The first-order encoding of CHOOSE, and of the extremes of a set of integers. See `LiftedSet` for covers.
import type { Expr } from "../../src/core/ir/ir.ts";
import { reaches } from "../../src/core/ir/reaches.ts";
import type { Template } from "./auxiliaries.ts";
import { ascending, least } from "./ascending.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { integer, integerOf, isInteger } from "./integers.ts";
import {
  type Branch,
  cases,
  type Chooser,
  groundCases,
  type Lifted,
  type LiftedElement,
  type LiftedSet,
  notEncodable,
  nothing,
} from "./lifted.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import type { Vocabulary } from "./sorts.ts";

type Check = (value: Lifted) => Formula;

/** Whether all elements are known to be integers, without a solver. */
export const hasOnlyIntegers = (set: LiftedSet): boolean =>
  set.isIntegers === true || set.some((v) => not(isInteger(v))) === no;

const hasQuantifier = reaches((e) => e.kind === "forall" || e.kind === "exists");

/** Returns the value of CHOOSE, which is meaningless if nothing matches. Where the set has a cover of constants or
 *  integers, it is TLC's choice, the least match. Otherwise it is known only to be a match if there is one: every choice
 *  function satisfies that, including TLC's. */
export function choice(lifter: Lifter, e: Extract<Expr, { kind: "choose" }>, scope: FirstOrderScope): Lifted {
  const { vocabulary, evaluator } = lifter;
  const setExpr = e.set ?? notEncodable("CHOOSE has no set");
  const set = lifter.set(setExpr, scope);
  const scopeWith = (v: Lifted): FirstOrderScope =>
    lifter.withValues([{ variable: e.variable, set: setExpr }], [v], scope);
  const matches: Check = (v) => lifter.truth(e.body, scopeWith(v));
  const cover = set.cover?.();
  if (cover?.every(({ value }) => groundCases(value) !== null) === true) return firstMatch(set, matches, lifter);
  if (!hasOnlyIntegers(set))
    return chosenElement(set, matches, vocabulary) ?? set.choose(matches, chooserOf(vocabulary));
  if (cover !== undefined) {
    const members = cover.map(({ when, value }) => ({
      term: vocabulary.shared(integerOf(value), "Int"),
      when: all([when, matches(value)]),
    }));
    return integer(least(members, vocabulary).term);
  }
  // a CHOOSE with a quantifier is mostly Max or Min, which has a match because the set is finite
  if (set.isFinite === true && hasQuantifier(evaluator.program, e.body))
    for (const which of ["greatest", "least"] as const) extremum(set, which, vocabulary);
  const isMatch: Template = (term) => all([set.has({ kind: "integer", term }), matches({ kind: "integer", term })]);
  return integer(vocabulary.auxiliaries.choice(isMatch, someInteger(set)));
}

/** Returns a sample element of a subset of a parameter set, whose term the caller must replace; null for any other set. */
export function elementLike(set: LiftedSet): LiftedElement | null {
  let first: LiftedElement | undefined;
  const hasOthers = set.some((v) => {
    if (v.kind !== "element" || v.members !== null) return yes;
    first ??= v;
    return v.sort === first.sort ? no : yes;
  });
  return hasOthers === no ? (first ?? null) : null;
}

/** Returns the choice from a subset of a parameter set; null for any other set. Equal sets of matches have equal
 *  choices, so `Leader == CHOOSE n \in Node : TRUE` is one node. */
function chosenElement(set: LiftedSet, matches: Check, vocabulary: Vocabulary): Lifted | null {
  const like = elementLike(set);
  if (like === null) return null;
  const isMatch: Template = (term) => all([set.has({ ...like, term }), matches({ ...like, term })]);
  const some = (check: Template): Formula => vocabulary.exists(like.sort, check);
  return { ...like, term: vocabulary.auxiliaries.choice(isMatch, some, like.sort) };
}

/** Returns the set's quantifier, over the terms of its elements. */
const someInteger =
  (set: LiftedSet) =>
  (check: Template): Formula =>
    set.some((v) => check(integerOf(v)));

/** Returns the choices of a CHOOSE. Each may depend on all enclosing bound variables. */
function chooserOf(vocabulary: Vocabulary): Chooser {
  const witness: Chooser["witness"] = (sort, holds) => vocabulary.auxiliaries.witness(sort, holds);
  const oneOf: Chooser["oneOf"] = (options) => {
    // an option that holds replaces the earlier ones if a free Boolean says so, or if none of them holds
    const either = (earlier: Branch, { when, value }: Branch): Branch => {
      const isTaken = vocabulary.shared(all([when, any([witness("Bool", () => yes), not(earlier.when)])]), "Bool");
      return {
        when: vocabulary.shared(any([earlier.when, when]), "Bool"),
        value: cases([
          { when: not(isTaken), value: earlier.value },
          { when: isTaken, value },
        ]),
      };
    };
    const possible = options.flatMap(({ when, value }) => (when === no ? [] : [{ when, value: value() }]));
    return possible.length === 0 ? nothing : possible.reduce(either).value;
  };
  return { witness, oneOf };
}

/** Returns the least element that matches, for a set whose cover consists of constants. */
function firstMatch(set: LiftedSet, matches: Check, lifter: Lifter): Lifted {
  const { vocabulary } = lifter;
  const matchesInOrder = [];
  let noMatchYet = yes;
  for (const { when, value } of ascending(set, lifter) ?? []) {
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

/** Returns the greatest or least element of a set of integers, which is meaningless if it is empty. Throws NotLifted
 *  unless the set is known to be finite. */
export function extremum(set: LiftedSet, which: "greatest" | "least", vocabulary: Vocabulary): Formula {
  if (set.isFinite !== true) notEncodable("a set may be infinite");
  return vocabulary.auxiliaries.extremum(which, (term) => set.has({ kind: "integer", term }), someInteger(set));
}
