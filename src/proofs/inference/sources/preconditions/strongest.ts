// The cheapest part of a cube is about one counterexample. A weaker part gives a stronger lemma, which spares the search
// the lemmas for the neighbouring cases.
import { makeSet, type Value } from "../../../../core/value/index.ts";
import { not } from "../../logic/connectives.ts";
import { atMost, equal } from "../../logic/formulas.ts";
import { constant, constantOf, literalOf, type Node, plain, variableOf } from "../../logic/node.ts";
import { substitute } from "../../logic/rewrite.ts";
import { tagsOf } from "./closure.ts";
import type { Cube } from "./cube.ts";

/** A variable with more labels than this is not tested for each. */
const maxLabels = 40;

/** Weakens the literals as far as no sampled state satisfies them. */
export const strongest = (cube: Cube, literals: readonly Node[], isUnreached: IsUnreached): readonly Node[] =>
  [withoutDefined, withWeakerComparisons, widened].reduce(
    (current, weaken) => weaken(cube, current, isUnreached),
    literals,
  );

type IsUnreached = (literals: readonly Node[]) => boolean;

/** Replaces each variable that an equation defines by its term, if the sample allows the stronger lemma. */
function withoutDefined(cube: Cube, literals: readonly Node[], isUnreached: IsUnreached): readonly Node[] {
  for (const equation of literals.filter(({ op }) => op === "=")) {
    for (const [side, term] of [equation.parts, equation.parts.toReversed()]) {
      const x = variableOf(side);
      if (x === undefined || term.free.includes(x) || term.op === "constant" || tagsOf(cube).has(x)) continue;
      const isElement = cube.ranges(x)?.reads !== 0n && cube.variables.get(x)?.isIndex !== true;
      if (isElement || [...cube.variables.values()].some(({ set }) => set.free.includes(x))) continue;
      const rest = literals.flatMap((literal) => (literal === equation ? [] : [substitute(literal, x, term)]));
      if (rest.length > 0 && isUnreached(rest)) return withoutDefined(cube, rest, isUnreached);
    }
  }
  return literals;
}

/** Widens each literal such as `pc[p] = "a"` to all the labels for which the sample has no state either. */
function widened(cube: Cube, literals: readonly Node[], isUnreached: IsUnreached): readonly Node[] {
  const tags = [...tagsOf(cube).values()].map(({ hash }) => hash);
  return literals.reduce((current, literal, i) => {
    const [term, value] = literal.parts;
    if (literal.op !== "=" || typeof literalOf(value) !== "string" || tags.includes(literal.hash)) return current;
    const labels = cube.placeOf(term)?.values ?? [];
    const isExcluded = (label: Value): boolean =>
      label === literalOf(value) || isUnreached(current.with(i, equal(term, constant(label))));
    const excluded = labels.length <= maxLabels ? labels.filter(isExcluded) : [];
    const others = labels.filter((label) => !excluded.includes(label));
    if (excluded.length < 2) return current;
    return current.with(
      i,
      others.length === 1 ? not(equal(term, constant(others[0]))) : plain("in", term, constant(makeSet(excluded))),
    );
  }, literals);
}

/** Weakens `a < b` to `a # b` or `a <= b`, and `a = b` on ordered integers to `a <= b` or `b <= a`. */
function withWeakerComparisons(cube: Cube, literals: readonly Node[], isUnreached: IsUnreached): readonly Node[] {
  return literals.reduce((current, { op, parts: [a, b] }, i) => {
    if (op !== "<" && op !== "=") return current;
    const isOrdered =
      typeof cube.valueOf(a) === "number" && cube.placeOf(a)?.sort?.isOrdered === true && constantOf(b) === undefined;
    const weaker = op === "<" ? [not(equal(a, b)), atMost(a, b)] : isOrdered ? [atMost(a, b), atMost(b, a)] : [];
    return weaker.map((literal) => current.with(i, literal)).find(isUnreached) ?? current;
  }, literals);
}
