// The set that is one of several, depending on conditions.
import { all, any, choose, type Formula, no, yes } from "./formula.ts";
import { cases, coverOf, type Lifted, type LiftedSet, notEncodable, restricted, type Summand } from "./lifted.ts";

/** One case of a set: `set`, if `when` holds. */
interface SetCase {
  readonly when: Formula;
  readonly set: LiftedSet;
}

/** Returns filters of sets whose union is this set. */
export const summandsOf = (set: LiftedSet): readonly Summand[] => set.summands?.() ?? [{ set, keeps: () => yes }];

/** Returns the set of the case that holds. Precondition: exactly one does. */
export function setOfCases(branches: readonly SetCase[]): LiftedSet {
  const summands = (): readonly Summand[] =>
    branches.flatMap(({ when, set: whole }) =>
      summandsOf(whole).map(({ set, keeps }) => ({ set, keeps: (v: Lifted) => all([when, keeps(v)]) })),
    );
  // The cases are often changes of one set, as after `IF m \in DOMAIN bag THEN ... ELSE ...`. A quantifier then visits
  // that set once; otherwise each such IF would multiply the text of every lemma.
  const quantifier =
    (by: "some" | "pick" | "sample") =>
    (check: (value: Lifted) => Formula): Formula => {
      const filters = summands();
      const bySet = Map.groupBy(filters, ({ set }) => set);
      if (bySet.size === filters.length) return any(branches.map(({ when, set }) => all([when, set[by](check)])));
      return any(
        [...bySet].map(([set, own]) =>
          set[by]((v) => {
            const isKept = any(own.map(({ keeps }) => keeps(v)));
            return isKept === no ? no : all([isKept, check(v)]);
          }),
        ),
      );
    };
  return {
    kind: "set",
    summands,
    cover: () =>
      coverOf(branches.map(({ when, set }) => ({ ...set, cover: () => restricted(set.cover?.(), () => when) }))),
    isFinite: branches.every(({ set }) => set.isFinite === true),
    size: () =>
      branches.reduceRight<Formula | undefined>((other, { when, set }) => {
        const size = set.size?.();
        return size === undefined || other === undefined ? undefined : choose(when, size, other);
      }, "0"),
    has: (v) => any(branches.map(({ when, set }) => all([when, set.has(v)]))),
    some: quantifier("some"),
    pick: quantifier("pick"),
    sample: quantifier("sample"),
    choose: (check, chooser) => cases(branches.map(({ when, set }) => ({ when, value: set.choose(check, chooser) }))),
    arbitrary: () => notEncodable("a value is chosen from one of several sets"),
    code: () => notEncodable("a set has elements from one of several sets"),
  };
}
