import type { Template } from "./auxiliaries.ts";
import { elementLike, hasOnlyIntegers } from "./choice.ts";
import { all, any, type Formula, no, yes } from "./formula.ts";
import { integerOf } from "./integers.ts";
import type { Lifted, LiftedSet } from "./lifted.ts";
import { summandsOf } from "./set-of-cases.ts";
import type { Vocabulary } from "./sorts.ts";

/** Returns the sum of `term` over a subset of a parameter set, or of finite sets of integers; null for any other set. */
export function sumOver(set: LiftedSet, term: (element: Lifted) => Formula, vocabulary: Vocabulary): Formula | null {
  const { auxiliaries } = vocabulary;
  if (set.some(() => yes) === no) return "0";
  const like = elementLike(set);
  if (like !== null) {
    const element = (k: Formula): Lifted => ({ ...like, term: k });
    return auxiliaries.sum(
      like.sort,
      (k) => set.has(element(k)),
      (k) => term(element(k)),
    );
  }
  if (!hasOnlyIntegers(set)) return null;
  const parts: Template[] = [];
  for (const { set: whole, keeps } of summandsOf(set)) {
    const has = finiteTest(whole, vocabulary);
    if (has === null) return null;
    parts.push((k) => all([has(k), keeps(integerAt(k))]));
  }
  return auxiliaries.sum(
    "Int",
    (k) => any(parts.map((has) => has(k))),
    (k) => term(integerAt(k)),
  );
}

const integerAt = (term: Formula): Lifted => ({ kind: "integer", term });

/** Returns a test of membership that only finitely many integers pass, even where the set is meaningless; else null. */
function finiteTest(set: LiftedSet, { open }: Vocabulary): Template | null {
  if (set.bounds !== undefined || open.universeOf(set)?.sort === "Int") return (k) => set.has(integerAt(k));
  const cover = set.cover?.();
  if (cover === undefined) return null;
  return (k) => any(cover.map(({ when, value }) => all([when, `(= ${k} ${integerOf(value)})`])));
}
