// Sorts the elements of a lifted set, for the operators whose result depends on the order of enumeration: CHOOSE and
// folds. It needs a cover of the set; see `LiftedSet`.
import { choiceOrderOf } from "../../src/core/value/choice-order.ts";
import { makeSet, type Value } from "../../src/core/value/index.ts";
import { all, any, choose, type Formula, no, not, yes } from "./formula.ts";
import { atMost, integer, integerOf, isInteger } from "./integers.ts";
import { ground, groundCases, type LiftedSet, same, type Branch } from "./lifted.ts";
import type { Lifter } from "./lifter.ts";
import type { Vocabulary } from "./sorts.ts";

/** The largest cover of integer terms that is sorted, since the formulas grow quadratically. */
const maxSorted = 12;

/** Returns the possible elements in the order in which TLC enumerates them, each with the condition that it is an
 *  element. Those whose conditions hold are distinct. Null unless the set has a cover of constants, or a small one of
 *  integers. */
export function ascending(set: LiftedSet, { vocabulary, evaluator }: Lifter): readonly Branch[] | null {
  const cover = set.cover?.();
  if (cover === undefined) return null;
  const groundValues = cover.map(({ value }) => groundCases(value));
  if (!groundValues.includes(null)) {
    const values: readonly Value[] = makeSet(
      groundValues.flatMap((branches) => branches?.map(({ value }) => value) ?? []),
    ).elements;
    for (const value of values) same(ground(values[0]), ground(value)); // throws NotLifted for different kinds
    const sorted = (choiceOrderOf(evaluator.program)?.sorted(values) ?? values).map(ground);
    return sorted.map((value) => ({ when: set.has(value), value })).filter(({ when }) => when !== no);
  }
  if (cover.length > maxSorted || cover.some(({ value }) => isInteger(value) !== yes)) return null;
  const members = cover.map(({ when, value }) => ({ term: vocabulary.shared(integerOf(value), "Int"), when }));
  return selectionSort(members, vocabulary);
}

/** Sorts integer terms symbolically: each result is the least member that is greater than the previous result. */
function selectionSort(members: readonly Member[], vocabulary: Vocabulary): readonly Branch[] {
  const sorted: Branch[] = [];
  for (const _ of members) {
    const last = sorted.at(-1);
    const isLater = (term: Formula): Formula =>
      last === undefined ? yes : all([last.when, not(atMost(term, integerOf(last.value)))]);
    const { term, when } = least(
      members.map((member) => ({ ...member, when: all([member.when, isLater(member.term)]) })),
      vocabulary,
    );
    sorted.push({ when, value: integer(term) });
  }
  return sorted;
}

/** An integer term that is an element of a set if `when` holds. */
interface Member {
  readonly term: Formula;
  readonly when: Formula;
}

/** Returns the least of the terms whose conditions hold, and whether there is one. */
export const least = (members: readonly Member[], vocabulary: Vocabulary): Member =>
  members.reduce(
    (best, { term, when }) => ({
      term: vocabulary.shared(
        choose(all([best.when, any([not(when), atMost(best.term, term)])]), best.term, term),
        "Int",
      ),
      when: vocabulary.shared(any([best.when, when]), "Bool"),
    }),
    { term: "0", when: no },
  );
