// The symbolic encoding of `CHOOSE x \in low..high : P(x)` for intervals that are too wide to enumerate. As in TLC, the
// result is the least element that satisfies P.
import type { Span } from "../../../src/base/span.ts";
import type { Expr } from "../../../src/core/ir/ir.ts";
import { FALSE, TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Age, ageOf, dependsOnYounger } from "../../../src/solver/term/younger.ts";
import { bindVariable } from "../bindings.ts";
import { type Context, type Failure, type Machine, Unsupported, derive, fail, mayFail, under } from "../context.ts";
import { eliminate } from "../actions/eliminate.ts";
import { isEnumerable } from "../values/enumerate-interval.ts";
import { equal } from "../values/equal.ts";
import { evaluateBool } from "../evaluate.ts";
import { integerOf } from "../values/integer-of.ts";
import { arithmetic, less, lessOrEqual, requireInteger } from "./integers.ts";
import { type Bounds, boundsOf, hullOf, isHuge, rangeOf } from "./intervals.ts";
import { inputValue } from "./numbered-strings.ts";
import { partsOf } from "../values/parts.ts";
import type { Sym } from "../values/sym.ts";
import type { SymTable } from "../values/sym-table.ts";

type Choose = Extract<Expr, { kind: "choose" }>;

/** NOTE(Skolem constants): a CHOOSE over a wide interval is a fresh integer that satisfies the predicate while no
 *  smaller one does. If that quantifier cannot be eliminated, some of its instances replace it. The least element
 *  satisfies them all, so "unsat" is sound, and a model counts only if it replays. Precondition: the constant is never
 *  eliminated or instantiated as an input; see `hasChosenSince` and `readsSkolem`. */
export interface Skolems {
  /** Asserts a formula that is satisfiable for all values of the older variables. */
  readonly define: (t: Term) => void;
  /** A variable that was made for the latest constant; FALSE before the first. */
  latest: Term;
  /** For each constant, the ages between which its variables were made. An age is a point in the order in which terms
   *  are created. */
  readonly made: (readonly [Age, Age])[];
  /** The first CHOOSE whose encoding also admits values other than the correct one. */
  approximated: Span | null;
}

/** Returns the value of a CHOOSE whose set `from` is too wide to enumerate; null if it is to be enumerated. */
export function chooseInInterval(cx: Context, e: Choose, from: Sym): Sym | null {
  const { machine } = cx;
  const [bounds, { skolems }] = [boundsOf(from), machine];
  if (bounds === null || skolems === null || machine.freeChoices !== null || !isHuge(cx.m, from)) return null;
  if (!machine.limits.skolems) {
    machine.exceeded.add(isEnumerable(cx, from, e.span) ? "offsets" : "skolems");
    return null;
  }
  const constant = machine.constantValue(e);
  if (constant !== null) return cx.m.ground(constant);
  const { terms } = cx.m;
  for (const bound of [bounds.low, bounds.high]) requireInteger(cx, TRUE, bound, e.span);
  const search = new IntervalSearch(cx, e, {
    low: someInteger(cx.m, bounds.low),
    high: someInteger(cx.m, bounds.high),
  });
  const start = ageOf(terms);
  const chosen = search.point(skolems);
  skolems.made.push([start, ageOf(terms)]);
  const found = terms.fresh("found");
  const facts = [terms.implies(found, search.satisfies(chosen))];
  // `rival` refutes the choice: it satisfies the predicate, and is smaller or nothing was found
  const isMissed = (rival: Sym): Term =>
    terms.and(search.satisfies(rival), terms.or(not(found), less(cx, rival, chosen, e.span)));
  const age = ageOf(terms);
  const rival = search.fresh();
  const missed = eliminate(machine, {
    conditions: [isMissed(rival.value)],
    constraints: [rival.side],
    inputs: [],
    age,
  });
  if (missed !== null) facts.push(not(missed));
  else {
    skolems.approximated ??= e.span;
    const predecessor = arithmetic(cx, "-", chosen, cx.m.ground(1), e.span);
    for (const instance of [predecessor, ...search.boundaries(skolems, facts)]) facts.push(not(isMissed(instance)));
  }
  skolems.define(terms.implies(cx.path.term, terms.all(facts)));
  skolems.latest = terms.fresh("chosen");
  fail(cx, not(found), "choose", e.span);
  return chosen;
}

/** Returns an integer that equals `bound` wherever that is one. A memoized CHOOSE is also encoded for states that never
 *  evaluate it, where a bound may have another kind or no value at all. Its facts must be satisfiable there too. */
function someInteger(m: SymTable, bound: Sym): Sym {
  const [first, ...others] = partsOf(bound)
    .filter(({ value }) => rangeOf(m, value) !== undefined)
    .map(({ guard, value }) => ({ guard, value: integerOf(m, value) }));
  if (first === undefined) return m.ground(0);
  return m.integer(others.reduce((rest, { guard, value }) => m.integers.ite(guard, value, rest), first.value));
}

/** Whether `t` depends on a Skolem constant that was made after `age`. */
export function readsSkolem({ skolems, m }: Machine, t: Term, age: Age): boolean {
  const made = skolems?.made ?? [];
  return made.some(([from, until]) => from.nodes >= age.nodes && dependsOnYounger(m.terms, t, from, until));
}

/** Evaluates the predicate at symbolic integers only, so that all instances are of one formula. */
class IntervalSearch {
  readonly #cx: Context;
  readonly #e: Choose;
  readonly #bounds: Bounds;

  constructor(cx: Context, e: Choose, bounds: Bounds) {
    this.#cx = cx;
    this.#e = e;
    this.#bounds = bounds;
  }

  /** Returns a fresh integer, and the side condition that keeps it within the hull of the interval. */
  fresh(): { readonly value: Sym; readonly side: Term } {
    const { m } = this.#cx;
    const input = m.integers.fresh("chosen", hullOf(m, this.#bounds) ?? { low: null, high: null });
    return { value: inputValue(this.#cx, input), side: input.side };
  }

  /** Returns a fresh integer, and asserts its side condition. */
  point({ define }: Skolems): Sym {
    const { value, side } = this.fresh();
    define(side);
    return value;
  }

  /** Returns the condition that `x` is in the interval and satisfies the predicate. Throws `Unsupported` if the
   *  predicate may fail. */
  satisfies(x: Sym): Term {
    const truth = this.#truth(this.#e.body, x);
    if (truth !== null) return truth;
    throw new Unsupported("a CHOOSE over a wide interval has a condition that may be undefined", this.#e.span);
  }

  /** Returns the integers at which the quantifier is instantiated, and adds their definitions to `facts`. They are the
   *  ends of the interval, and for each conjunct that differs at the ends, two neighbours between which it changes. */
  boundaries(skolems: Skolems, facts: Term[]): readonly Sym[] {
    const [cx, { body, span }, { low, high }] = [this.#cx, this.#e, this.#bounds];
    const { terms } = cx.m;
    const isInhabited = lessOrEqual(cx, low, high, span);
    const [first, last] = [this.point(skolems), this.point(skolems)];
    const areEnds = terms.and(equal(cx, first, low, span), equal(cx, last, high, span));
    facts.push(terms.implies(isInhabited, areEnds));
    const changes = (body.kind === "and" ? body.items : [body]).flatMap((conjunct) => {
      const left = this.point(skolems);
      const right = arithmetic(cx, "+", left, cx.m.ground(1), span);
      const [atFirst, atLast, atLeft, atRight] = [first, last, left, right].map((x) => this.#truth(conjunct, x));
      if (atFirst === null || atLast === null || atLeft === null || atRight === null) return [];
      const isChange = terms.all([
        this.#has(left),
        this.#has(right),
        terms.iff(atFirst, atLeft),
        terms.iff(atLast, atRight),
      ]);
      facts.push(terms.implies(terms.and(isInhabited, not(terms.iff(atFirst, atLast))), isChange));
      return [left, right];
    });
    return [first, last, ...changes];
  }

  /** Returns the condition that `x` is in the interval. */
  #has(x: Sym): Term {
    const [cx, { span }, { low, high }] = [this.#cx, this.#e, this.#bounds];
    return cx.m.terms.and(lessOrEqual(cx, low, x, span), lessOrEqual(cx, x, high, span));
  }

  /** Returns the condition that `x` is in the interval and satisfies `condition`; null if that may fail. */
  #truth(condition: Expr, x: Sym): Term | null {
    const [cx, { variable, span }] = [this.#cx, this.#e];
    const failures: Failure[] = [];
    const isInside = this.#has(x);
    const inside = under(derive(cx, { failures }), isInside);
    if (inside === null) return FALSE;
    const truth = evaluateBool(bindVariable(inside, variable, x, span), condition);
    return mayFail(cx, failures) ? null : cx.m.terms.and(isInside, truth);
  }
}
