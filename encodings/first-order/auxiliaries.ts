// The auxiliary symbols of a first-order query, and the axioms that define them.
//
// NOTE(axioms): an axiom is asserted for the whole query, so it must also hold in the states in which its expression is
// not evaluated. The operands are meaningless there, and two encodings of one operand may disagree. So no axiom sees a
// TLA+ value: each method encodes its predicate once, and instantiates that text in a schema that has a model for every
// predicate. An axiom can then exclude no state. `#assume` is private, so that there are no other axioms.
import { freeVariables, withCanonicalNames } from "./bound-variables.ts";
import { all, any, choose, type Formula, iff, no, not, yes } from "./formula.ts";
import { atMost, isOverOpenIntegers } from "./integers.ts";
import { type Declare, NotLifted } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";
import { type Sum, sumAxioms } from "./sum-axioms.ts";

/** A formula or term with one parameter. */
export type Template = (term: Formula) => Formula;

/** Returns the formula that one of some terms passes the check. It is false if the check is false for every term. */
type Some = (check: Template) => Formula;

/** Builds the applications of an uninterpreted function. */
type Builder = ReturnType<Declare>;

/** An auxiliary function that is determined by the set of the values `k` that satisfy `holds`. */
interface Defined {
  readonly holds: Formula;
  readonly of: Builder;
  /** The declarations of the bound variables that it depends on, as in `(x1 set_0)`. */
  readonly binders: readonly string[];
}

/** The maximum number of functions of one name that `#relate` connects, since each pair needs an axiom. */
const maxRelated = 12;

/** Returns the formula `1 <= i <= last`. */
export const upTo = (i: Formula, last: Formula): Formula => all([atMost("1", i), atMost(i, last)]);

/** Declares the auxiliary symbols of one query; see NOTE(axioms). */
export class Auxiliaries {
  readonly #vocabulary: Vocabulary;
  readonly #assert: (axiom: Formula) => void;
  readonly #symbols = new Map<string, readonly Builder[]>();
  /** The functions that depend on no bound variable, or only on elements of parameter sets, by name. */
  readonly #related = new Map<string, readonly Defined[]>();
  readonly #sums = new Map<string, { readonly sum: Sum; readonly of: Builder }>();

  /** `assert` adds a closed formula to the query. */
  constructor(vocabulary: Vocabulary, assert: (axiom: Formula) => void) {
    this.#vocabulary = vocabulary;
    this.#assert = assert;
  }

  /** Returns a term that satisfies `holds` if any value of the sort does. It may depend on all bound variables. */
  witness(sort: string, holds: Template): Formula {
    const vocabulary = this.#vocabulary;
    const matches = vocabulary.template(sort, holds);
    const { sorts, args } = vocabulary.enclosing();
    const chosen = vocabulary.declare(sorts, sort)(args);
    this.#assume(any([not(vocabulary.exists(sort, matches)), matches(chosen)]), args);
    return chosen;
  }

  /** Returns a value of the sort that satisfies `holds` if one of `some` does. Equal predicates have equal choices. */
  choice(holds: Template, some: Some, sort = "Int"): Formula {
    const matches = this.#vocabulary.template(sort, holds);
    const axiom = ([x]: readonly Builder[]): Formula => any([not(some(matches)), matches(x([]))]);
    const [chosen] = this.#define(`CHOOSE ${sort}`, matches, [[]], axiom, sort);
    return chosen([]);
  }

  /** Returns a predicate over these sorts that may be true of any arguments that satisfy `holds`, and of no others. An
   *  axiom says so once, unless `holds` depends on a bound variable; each application then repeats it. */
  subset(sorts: readonly string[], holds: Builder): Builder {
    const has = this.#vocabulary.declare(sorts, "Bool");
    const violated = (args: readonly Formula[]): Formula =>
      args.length === sorts.length
        ? all([has(args), not(holds(args))])
        : this.#vocabulary.exists(sorts[args.length], (x) => violated([...args, x]));
    const axiom = not(violated([]));
    if (freeVariables(axiom).length > 0) return (args) => all([has(args), holds(args)]);
    this.#assume(axiom);
    return has;
  }

  /** Returns the greatest or least of the integers that satisfy `holds`. Precondition: `some` ranges over finitely many
   *  terms in every state. They include all those integers wherever the result is used. */
  extremum(which: "greatest" | "least", holds: Template, some: Some): Formula {
    const has = this.#vocabulary.template("Int", holds);
    const isBeyond = (x: Formula, bound: Formula): Formula =>
      not(which === "least" ? atMost(bound, x) : atMost(x, bound));
    const [bound] = this.#define(which, has, [[]], ([b]) =>
      any([not(some(has)), all([has(b([])), not(some((x) => all([has(x), isBeyond(x, b([]))])))])]),
    );
    return bound([]);
  }

  /** Returns the number of integers in `low..high` that satisfy `holds`, as an uninterpreted function of `high`.
   *
   *  The recurrence `count(high) = count(high - 1) + (0 or 1)` is asserted only for this `high`. That is enough for a
   *  loop that advances by one, whereas a quantified axiom would make Z3 instantiate it forever. */
  count(low: Formula, high: Formula, holds: Template): Formula {
    const isCounted = this.#vocabulary.template("Int", (k) => all([atMost(low, k), holds(k)]));
    const [countUpTo] = this.#define("count", isCounted, [["Int"]], () => yes);
    const count = countUpTo([high]);
    const previousCount = countUpTo([`(- ${high} 1)`]);
    const recurrence = all([
      `(= ${count} (+ ${previousCount} ${choose(isCounted(high), "1", "0")}))`,
      `(<= 0 ${previousCount} (- ${high} ${low}))`,
    ]);
    this.#assume(choose(atMost(low, high), recurrence, `(= ${count} 0)`));
    // a count of the nodes in `1..N` changes by single nodes, and not at its end
    const isMember: Template = (k) => all([isCounted(k), atMost(k, high)]);
    if (isOverOpenIntegers(`${low} ${high}`)) this.#assume(`(= ${count} ${this.sum("Int", isMember, () => "1")})`);
    return count;
  }

  /** Returns the sum of `term` over the values of the sort that satisfy `holds`. Precondition: those are finitely many,
   *  in every state and for all values of the bound variables. */
  sum(sort: string, holds: Template, term: Template): Formula {
    const vocabulary = this.#vocabulary;
    const variable = `x${vocabulary.depth + 1}`;
    const [isMember, value] = [holds, term].map((encode) => vocabulary.template(sort, encode)(variable));
    const summand = choose(isMember, value, "0");
    if (summand === "0") return summand;
    const closed = `(exists ((${variable} ${sort})) ${summand})`;
    const { args, sorts } = vocabulary.parametersOf(closed);
    const key = [...sorts, withCanonicalNames(`${args.join(" ")} ${closed}`)].join(" ");
    const known = this.#sums.get(key);
    if (known !== undefined) return known.of(args);
    const of = vocabulary.declare(sorts, "Int");
    const sum = { total: of(args), variable, sort, summand, term: withCanonicalNames(value), args, sorts };
    const earlier = [...this.#sums.values()].map((entry) => entry.sum);
    for (const axiom of sumAxioms(sum, earlier)) this.#assert(axiom);
    this.#sums.set(key, { sum, of });
    return sum.total;
  }

  /** Enumerates the integers in `1..last` that satisfy `holds`: `source` maps `1..count` to them in ascending order. */
  selection(last: Formula, holds: Template): { readonly count: Formula; readonly source: Template } {
    const isSelected = this.#vocabulary.template("Int", (k) => all([upTo(k, last), holds(k)]));
    const forAll = (premise: Template, conclusion: Template): Formula =>
      not(this.#vocabulary.exists("Int", (i) => all([premise(i), not(conclusion(i))])));
    const [length, sourceOf] = this.#define("SelectSeq", isSelected, [[], ["Int"], ["Int"]], (symbols) => {
      // `target` is the inverse of `source`
      const [count, source, target] = symbols.map((f) => (i?: Formula) => f(i === undefined ? [] : [i]));
      const isIndex: Template = (i) => upTo(i, count());
      const isOrdered: Template = (i) =>
        forAll(
          (j) => all([isIndex(j), not(atMost(j, i))]),
          (j) => not(atMost(source(j), source(i))),
        );
      const isSource: Template = (i) =>
        all([isSelected(source(i)), atMost(i, source(i)), `(= ${target(source(i))} ${i})`]);
      return all([
        atMost("0", count()),
        any([atMost(count(), "0"), isSource(count())]),
        forAll(isIndex, isSource),
        forAll(isIndex, isOrdered),
        forAll(isSelected, (k) => all([isIndex(target(k)), `(= ${source(target(k))} ${k})`])),
      ]);
    });
    return { count: length([]), source: (i) => sourceOf([i]) };
  }

  /** States that each value of `item`, a function of the parameters and an index, has a least positive index. This
   *  instance of well-ordering needs induction, which Z3 does not do. It is stated in two parts, because Z3 rejects a
   *  trigger that its own body matches. */
  firstOccurrences(parameters: readonly string[], sort: string, item: Builder): void {
    const vocabulary = this.#vocabulary;
    const occurs = vocabulary.declare([...parameters, sort], "Bool");
    const firstIndex = vocabulary.declare([...parameters, sort], "Int");
    let itemAt: Template | undefined; // both parts give the parameters the same names
    // quantifies over the parameters, and then over one variable of the sort `last`
    const forAll = (last: string, holds: (outer: readonly Formula[], x: Formula, at: Template) => Formula): Formula => {
      const violated = (outer: readonly Formula[]): Formula => {
        if (outer.length < parameters.length)
          return vocabulary.exists(parameters[outer.length], (x) => violated([...outer, x]));
        itemAt ??= vocabulary.template("Int", (i) => item([...outer, i]));
        const at = itemAt;
        return vocabulary.exists(last, (x) => not(holds(outer, x, at)));
      };
      return not(violated([]));
    };
    const itemsOccurNoLater = forAll("Int", (outer, i, at) => {
      const key = [...outer, at(i)];
      return any([not(atMost("1", i)), all([occurs(key), upTo(firstIndex(key), i)])]);
    });
    const firstIndexHasItem = forAll(sort, (outer, value, at) => {
      const key = [...outer, value];
      return any([not(occurs(key)), iff(value, at(firstIndex(key)))]);
    });
    const axiom = all([itemsOccurNoLater, firstIndexHasItem]);
    // the new symbols cannot describe a different sequence for each value of a bound variable
    if (freeVariables(axiom).length === 0) this.#assume(axiom);
  }

  /** Asserts an axiom for all values of the bound variables `args`, on which its new symbols depend. */
  #assume(axiom: Formula, args: readonly Formula[] = freeVariables(axiom)): void {
    const free = this.#vocabulary.parametersOf(axiom);
    if (free.args.some((name) => !args.includes(name))) throw new NotLifted("a choice depends on a hidden variable");
    const violated = free.args.reduce((body, name, i) => `(exists ((${name} ${free.sorts[i]})) ${body})`, not(axiom));
    if (violated !== no) this.#assert(not(violated));
  }

  /** Declares functions to the sort, one for each list of parameter sorts in `signatures`, and asserts `axiom` about them.
   *  They depend only on `name` and on the set of its values that satisfy `holds`, so a second call with the same formula
   *  returns the same functions. */
  #define(
    name: string,
    holds: Template,
    signatures: readonly (readonly string[])[],
    axiom: (functions: readonly Builder[]) => Formula,
    sort = "Int",
  ): readonly Builder[] {
    const vocabulary = this.#vocabulary;
    const variable = `x${vocabulary.depth + 1}`;
    const set = `(exists ((${variable} ${sort})) ${holds(variable)})`;
    const { args, sorts } = vocabulary.parametersOf(set);
    const key = [name, ...sorts, withCanonicalNames(`${args.join(" ")} ${set}`)].join(" ");
    const known = this.#symbols.get(key);
    const symbols = known ?? signatures.map((extra) => vocabulary.declare([...sorts, ...extra], sort));
    const functions = symbols.map((f) => (extra: readonly Formula[]) => f([...args, ...extra]));
    if (known !== undefined) return functions;
    this.#symbols.set(key, symbols);
    this.#assume(axiom(functions), args);
    if (sorts.every((of) => of.startsWith("set_")) && signatures.length === 1) {
      const binders = args.map((x, i) => `(${x} ${sorts[i]})`);
      this.#relate(name, { holds: holds("k"), of: functions[0], binders }, signatures[0], sort);
    }
    return functions;
  }

  /** States that the function equals each earlier one of its name if their sets are equal. One of the two must be closed,
   *  so that their variables cannot clash. */
  #relate(name: string, added: Defined, sorts: readonly string[], sort: string): void {
    const earlier = this.#related.get(name) ?? [];
    if (earlier.length >= maxRelated) return;
    this.#related.set(name, [...earlier, added]);
    for (const other of earlier.filter(({ binders }) => binders.length === 0 || added.binders.length === 0)) {
      const args = sorts.map((_, i) => `y${i}`);
      const forAll = (binders: readonly string[], body: Formula): Formula =>
        not(binders.reduceRight((inner, binder) => `(exists (${binder}) ${inner})`, not(body)));
      const areEqual = forAll(
        args.map((y, i) => `(${y} ${sorts[i]})`),
        iff(added.of(args), other.of(args)),
      );
      const differ = `(exists ((k ${sort})) ${not(iff(added.holds, other.holds))})`;
      this.#assert(forAll([...added.binders, ...other.binders], any([differ, areEqual])));
    }
  }
}
