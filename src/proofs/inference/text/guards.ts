// TLA+ stops with an error where our evaluator takes an atom to be false. So a lemma gets the tests that keep its terms
// defined, unless its context or the sample makes them needless: `log[n][k] = t` becomes `k \in DOMAIN log[n] /\ ...`.
import { isFunction, type Value } from "../../../core/value/index.ts";
import { and, cases, conjunctsOf, not, or } from "../logic/connectives.ts";
import { isScalar, lookUp } from "../logic/evaluate.ts";
import { atMost, equal, member } from "../logic/formulas.ts";
import {
  binder,
  boundBy,
  constant,
  constantOf,
  isBinder,
  isFormula,
  type Node,
  same,
  variableOf,
} from "../logic/node.ts";
import { expanded } from "../logic/rewrite.ts";
import { domain, length, linear } from "../logic/terms.ts";
import type { Place } from "../sample/place.ts";
import { type Ranges, type Survey, within } from "../sample/survey.ts";

interface Context {
  readonly survey: Survey;
  readonly ranges: Ranges;
  /** Formulas that hold wherever the node is evaluated. */
  readonly known: readonly Node[];
}

/** Returns the formula with its guards. */
export const guarded = (formula: Node, survey: Survey): Node =>
  guardedIn(formula, { survey, ranges: () => undefined, known: [] });

const knowing = (cx: Context, formulas: readonly Node[]): Context => ({
  ...cx,
  known: [...cx.known, ...formulas.flatMap(factsIn)],
});

const factsIn = (f: Node): readonly Node[] =>
  f.op === "call" ? factsIn(expanded(f)) : f.op === "and" ? f.parts.flatMap(factsIn) : [f];

function guardedIn(f: Node, cx: Context): Node {
  const [set, body] = f.parts;
  const x = boundBy(f);
  if (f.op === "and" || f.op === "or") {
    const parts: Node[] = [];
    for (const part of f.parts) parts.push(guardedIn(part, knowing(cx, f.op === "and" ? parts : parts.map(not))));
    return f.op === "and" ? and(...parts) : or(...parts);
  }
  if (f.op === "call") {
    const inner = guardedIn(expanded(f), cx);
    return same(inner, expanded(f)) ? f : inner;
  }
  if (x === undefined || (f.op !== "all" && f.op !== "some")) return and(...guardsOf(f, cx), f);
  const guards = guardsOf(set, cx);
  return and(
    ...guards,
    binder(f.op, x, set, guardedIn(body, { ...knowing(cx, guards), ranges: within(f, cx.ranges) })),
  );
}

/** Returns the guards of a term or an atom, those of its parts first. */
function guardsOf(n: Node, cx: Context): readonly Node[] {
  if (n.op === "if") {
    const [condition, then, otherwise] = n.parts;
    const branch = (term: Node, test: Node): Node => and(...guardsOf(term, knowing(cx, [test])));
    const [a, b] = [branch(then, condition), branch(otherwise, not(condition))];
    return a.op === "constant" && b.op === "constant" ? [] : [guardedIn(cases(condition, a, b), cx)];
  }
  const guards: Node[] = [];
  for (const part of isBinder(n) ? n.parts.slice(0, 1) : n.parts)
    if (!isFormula(part)) guards.push(...guardsOf(part, knowing(cx, guards)));
  const inner = knowing(cx, guards);
  return [
    ...guards,
    ...ownGuards(n, inner)
      .flatMap(conjunctsOf)
      .filter((guard) => !isKnown(guard, inner)),
  ];
}

function ownGuards(n: Node, cx: Context): readonly Node[] {
  const [first, second, third] = n.parts;
  const exclude = (term: Node, isOfKind: (value: Value) => boolean): readonly Node[] => {
    const others = placeIn(term, cx)?.values.filter((value) => isScalar(value) && !isOfKind(value)) ?? [];
    return term.op === "offset" ? [] : others.map((value) => not(equal(term, constant(value))));
  };
  switch (n.op) {
    case "<":
    case "<=":
    case "offset":
      return n.parts.flatMap((part) => exclude(part, (value) => typeof value === "number"));
    case "apply":
      return [...exclude(first, isFunction), ...(isInDomain(second, first, cx) ? [] : [member(second, domain(first))])];
    case "length":
    case "domain":
    case "size":
      return exclude(first, () => false);
    case "tail":
      return [atMost(constant(1), length(first))];
    case "slice":
      return [atMost(constant(1), second), atMost(third, length(first))];
    case "opaque":
      return [guardedIn(n.parts[n.parts.length - 1], cx)];
    default:
      return [];
  }
}

/** Returns the place of a term, narrowed by what is known of its fields. */
function placeIn(term: Node, { survey, ranges, known }: Context): Place | undefined {
  const [inner, key] = term.parts;
  const field = term.op === "apply" ? constantOf(key) : undefined;
  const outer = typeof field === "string" ? placeIn(inner, { survey, ranges, known }) : undefined;
  let place = outer !== undefined && field !== undefined ? outer.at(field) : survey.placeOf(term, ranges);
  for (const {
    op,
    parts: [tested, value],
  } of known) {
    if (op !== "=" || tested.op !== "apply" || !same(tested.parts[0], term)) continue;
    const [name, wanted] = [constantOf(tested.parts[1]), constantOf(value)];
    if (typeof name === "string" && wanted !== undefined) place = place?.where(name, wanted);
  }
  return place;
}

function isInDomain(key: Node, f: Node, cx: Context): boolean {
  const x = variableOf(key);
  const set = x && cx.ranges(x);
  if (set !== undefined && same(set, domain(f))) return true;
  const [place, fixed] = [placeIn(f, cx), constantOf(key)];
  const keys = fixed === undefined ? (key.op === "offset" ? undefined : placeIn(key, cx)?.values) : [fixed];
  if (place === undefined) return typeof fixed === "string";
  const hasKey = (k: Value): boolean =>
    place.values.every((value) => !isFunction(value) || lookUp(value, k) !== undefined);
  const isExcluded = (k: Value): boolean => isKnown(not(equal(key, constant(k))), cx);
  if ((fixed !== undefined || place.isFixed) && keys?.every((k) => isExcluded(k) || hasKey(k)) === true) return true;
  const isPositive =
    isKnown(atMost(constant(1), key), cx) || keys?.every((k) => Number(k) >= 1 || isExcluded(k)) === true;
  return place.hasSequences && isPositive && isKnown(atMost(key, length(f)), cx);
}

/** Whether a known formula is this one, or a stronger comparison of the same terms. */
function isKnown(f: Node, { known }: Context): boolean {
  if (f.op === "constant") return constantOf(f) === true;
  return known.some((fact) => same(fact, f) || implies(fact, f));
}

/** Returns `a <= b + gap` for the comparison, in one direction or in both. The term null is zero. */
function gapsOf({
  op,
  parts,
}: Node): readonly (readonly [a: number | undefined, b: number | undefined, gap: number])[] {
  if (op !== "<=" && op !== "<" && op !== "=") return [];
  const [[a, p], [b, q]] = parts.map(linear);
  const forward = [a?.hash, b?.hash, q - p - Number(op === "<")] as const;
  return op === "=" ? [forward, [b?.hash, a?.hash, p - q]] : [forward];
}

function implies(fact: Node, f: Node): boolean {
  const [[a, b, gap] = [], other] = gapsOf(f);
  if (f.op === "#" && !gapsOf(fact).some(([, , own]) => own < 0))
    return (
      fact.op === "=" &&
      same(fact.parts[0], f.parts[0]) &&
      [fact, f].every(({ parts }) => constantOf(parts[1]) !== undefined) &&
      !same(fact.parts[1], f.parts[1])
    );
  return (
    gap !== undefined && other === undefined && gapsOf(fact).some(([x, y, own]) => x === a && y === b && own <= gap)
  );
}
