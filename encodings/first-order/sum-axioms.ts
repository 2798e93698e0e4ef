// The axioms of sums. First-order logic cannot add up a set, but a proof needs only to compare a few sums: those before
// and after a step differ in one or two summands, and a set may be split into two parts.
//
// For `Sum(bal, Node)` and `Sum([bal EXCEPT ![a] = @ - 1, ![b] = @ + 1], Node)`, the difference of the summands is 0
// except at a and b. So the difference of the sums is its value at a plus its value at b.
//
// Each axiom holds for any summands that are 0 almost everywhere, since their differences are so too.
import type { Template } from "./auxiliaries.ts";
import { all, any, type Formula, not, yes } from "./formula.ts";

/** The sum of `summand` over all values of `variable`. Its texts may mention the bound variables `args`. */
export interface Sum {
  readonly total: Formula;
  readonly variable: string;
  readonly sort: string;
  readonly summand: Formula;
  /** The summand without the test of membership, under canonical names. */
  readonly term: Formula;
  readonly args: readonly string[];
  readonly sorts: readonly string[];
}

/** States a fact about any function `at` of the sort, and its sum. */
type Schema = (total: Formula, at: Template, sort: string) => Formula;

/** A sum of up to so many summands other than 0 is known exactly. A transfer changes two. */
const maxSummands = 2;

/** A new sum is compared with so many earlier ones, and forms partitions with so many. */
const maxCompared = 12;
const maxParts = 4;

/** Returns closed formulas about a new sum, and about its differences from the earlier ones that read the same function. */
export function sumAxioms(added: Sum, earlier: readonly Sum[]): readonly Formula[] {
  const symbols = symbolsOf(added);
  const related = earlier.filter((sum) => sum.sort === added.sort && !symbolsOf(sum).isDisjointFrom(symbols));
  const parts = related.filter(({ term }) => term === added.term).slice(-maxParts);
  const partitions = parts.flatMap((a, i) =>
    parts.slice(0, i).flatMap((b) => [
      [added, a, b],
      [a, b, added],
      [b, added, a],
    ]),
  );
  return [
    ofDifference([added], signs),
    ofDifference([added], fewSummands),
    ...related.slice(-maxCompared).map((sum) => ofDifference([added, sum], fewSummands)),
    ...partitions.map((sums) => ofDifference(sums, noSummand, true)),
  ];
}

/** Returns the functions that the summand applies; one placeholder if there is none. */
const symbolsOf = ({ summand }: Sum): ReadonlySet<string> => new Set(summand.match(/\([fd]\d+ /g) ?? [""]);

/** Instantiates the schema with the first sum minus the others, for all values of their bound variables. With
 *  `sharesVariables`, only for equal values of those that have the same name and sort. */
function ofDifference(sums: readonly Sum[], schema: Schema, sharesVariables = false): Formula {
  const names = sums.map(({ args, sorts }, i) => args.map((x, j) => `y${sharesVariables ? "" : i}_${x}_${sorts[j]}`));
  const bound = (name: string, value: Formula, body: Formula): Formula => `(let ((${name} ${value})) ${body})`;
  const difference = (textOf: (sum: Sum) => Formula): Formula => {
    const texts = sums.map((sum, i) => sum.args.reduce((body, x, j) => bound(x, names[i][j], body), textOf(sum)));
    return texts.length === 1 ? texts[0] : `(- ${texts.join(" ")})`;
  };
  const at: Template = (k) => difference(({ variable, summand }) => bound(variable, k, summand));
  const total = difference((sum) => sum.total);
  const binders = new Map(sums.flatMap(({ sorts }, i) => sorts.map((sort, j) => [names[i][j], sort] as const)));
  const violated = not(schema(total, at, sums[0].sort));
  return not([...binders].reduceRight((body, [y, sort]) => exists(y, sort, body), violated));
}

const exists = (name: string, sort: string, body: Formula): Formula => `(exists ((${name} ${sort})) ${body})`;

/** If no summand is negative, the sum is at least 0 and at least each of them; and likewise if none is positive. */
const signs: Schema = (total, at, sort) =>
  all(
    ["<", ">"].map((less) => {
      const boundsAll = all([not(`(${less} ${total} 0)`), not(exists("k", sort, `(${less} ${total} ${at("k")})`))]);
      return any([exists("k", sort, `(${less} ${at("k")} 0)`), boundsAll]);
    }),
  );

/** If all summands are 0, so is the sum. */
const noSummand: Schema = (total, at, sort) => any([`(= ${total} 0)`, exists("k", sort, not(`(= ${at("k")} 0)`))]);

/** Names the summands other than 0 one by one: either those so far are all, and give the sum, or there is a further one. */
const fewSummands: Schema = (total, at, sort) => {
  const after = (named: readonly string[]): Formula => {
    const k = `k${named.length}`;
    const isFurther = all([...named.map((other) => not(`(= ${k} ${other})`)), not(`(= ${at(k)} 0)`)]);
    const isTotal = `(= ${total} ${named.length === 0 ? "0" : `(+ 0 ${named.map(at).join(" ")})`})`;
    const isLast = named.length === maxSummands;
    const areAll = isLast ? yes : not(exists(k, sort, isFurther));
    return any([all([isTotal, areAll]), exists(k, sort, all([isFurther, isLast ? yes : after([...named, k])]))]);
  };
  return after([]);
};
