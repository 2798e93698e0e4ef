import { domainList, isFunction, type Value } from "../../../../core/value/index.ts";
import { canonicalKey } from "../../logic/canonical-key.ts";
import { and, conjunctsOf, not } from "../../logic/connectives.ts";
import { fieldsOf, holds, isScalar, isSet, itemsOf, valueOf } from "../../logic/evaluate.ts";
import { all, atMost, equal, equalSequences, member, subset } from "../../logic/formulas.ts";
import {
  binder,
  boundBy,
  constant,
  constantOf,
  type Frame,
  isBinder,
  isFormula,
  type Node,
  same,
  use,
  Variable,
  variableOf,
} from "../../logic/node.ts";
import { expanded, substitute, withParts } from "../../logic/rewrite.ts";
import { apply, length } from "../../logic/terms.ts";
import type { Place } from "../../sample/place.ts";
import type { Ranges, Survey } from "../../sample/survey.ts";
import { costs, oddityOf, surchargeOf } from "../cost.ts";

/** A conjunct of a cube. It stands in the text, follows from the text, or merely holds in the cube's state. */
export interface Literal {
  readonly formula: Node;
  readonly cost: number;
  readonly origin: "text" | "implied" | "guess";
}

/** An index may range over the domain of any sequence that it indexes, and over `set` otherwise. */
export interface Range {
  readonly set: Node;
  readonly isIndex: boolean;
}

/** A named predicate is kept whole only if its arguments are this short. */
const maxArgumentSize = 8;

/**
 * A conjunction of literals over existential variables. Lemmas are the negations of its parts.
 *
 * Invariant: each literal holds in the frame, with the values that the variables have.
 */
export class Cube {
  readonly at: Frame;
  readonly survey: Survey;
  readonly variables = new Map<Variable, Range>();
  readonly ranges: Ranges = (x) => this.variables.get(x)?.set;
  readonly #literals = new Map<string, Literal>();
  /** The variables that were eliminated, in that order, with their terms. */
  readonly #eliminated: (readonly [Variable, Node])[] = [];

  constructor(at: Frame, survey: Survey) {
    this.at = at;
    this.survey = survey;
  }

  get literals(): readonly Literal[] {
    return [...this.#literals.values()];
  }

  valueOf(term: Node): Value | undefined {
    return valueOf(term, this.at);
  }

  placeOf(term: Node): Place | undefined {
    return this.survey.placeOf(term, this.ranges);
  }

  /** Whether the term's variables are all the cube's own, so that it has a value. */
  isGround(term: Node): boolean {
    return term.free.every((x) => this.variables.has(x));
  }

  /** Whether the term is a sequence whose length varies. */
  isSequence(term: Node): boolean {
    return itemsOf(this.valueOf(term)) !== null && this.placeOf(term)?.isFixed !== true;
  }

  /** Adds a formula as one literal, if it holds. */
  add(formula: Node, cost: number, origin: Literal["origin"] = "text"): void {
    if (formula.op === "constant" || !holds(formula, this.at)) return;
    const key = canonicalKey(formula);
    const old = this.#literals.get(key);
    const kept = old !== undefined && old.cost <= cost ? old : { formula, cost };
    this.#literals.set(key, { ...kept, origin: origin === "text" ? origin : (old?.origin ?? origin) });
  }

  remove(formula: Node): void {
    this.#literals.delete(canonicalKey(formula));
  }

  declare(name: string, set: Node, value: Value, isIndex = false): Node {
    const x = new Variable(name, value);
    this.variables.set(x, { set, isIndex });
    return use(x);
  }

  /** Returns a new variable for an element of a set. If a constant set fits, the variable ranges over that one, and its
   *  membership is a literal that a lemma can drop. */
  element(name: string, set: Node, value: Value): Node {
    if (constantOf(set) !== undefined) return this.declare(name, set, value);
    if (set.op === "domain" && this.isSequence(set.parts[0])) {
      const index = this.declare(name, set, value, true);
      this.assume(atMost(index, length(set.parts[0])));
      return index;
    }
    const home = isScalar(value) ? this.survey.homeOf(this.survey.elementsOf(set, this.ranges), value) : null;
    const x = this.declare(name, home ?? set, value);
    if (home !== null) this.assume(member(x, set));
    return x;
  }

  /** Returns the term with each IF replaced by the branch that the state takes, and assumes the conditions. */
  resolved(term: Node): Node {
    if (term.op === "if") {
      const [condition, then, otherwise] = term.parts;
      const isTrue = holds(condition, this.at);
      this.assume(isTrue ? condition : not(condition));
      return this.resolved(isTrue ? then : otherwise);
    }
    if (isFormula(term)) return term;
    const parts = term.parts.map((part, i) => (isBinder(term) && i > 0 ? part : this.resolved(part)));
    const changed = withParts(term, parts);
    return changed === term ? term : this.resolved(changed);
  }

  /** Adds literals that together imply a formula which holds: one true disjunct of each disjunction, and a variable for
   *  each \E. */
  assume(f: Node): void {
    if (f.op === "and") for (const part of f.parts) this.assume(part);
    else if (f.op === "or") {
      const [shortest] = f.parts.filter((part) => holds(part, this.at)).sort((a, b) => a.size - b.size);
      if (shortest !== undefined) this.assume(shortest);
    } else if (f.op === "call") this.#assumeCall(f);
    else if (f.op !== "constant") {
      const parts = f.parts.map((part, i) => (isBinder(f) && i > 0 ? part : this.resolved(part)));
      const [changed, x] = [withParts(f, parts), boundBy(f)];
      if (changed !== f) this.assume(changed);
      else if (x === undefined) this.#assumeAtom(f);
      else if (f.op === "all") this.#assumeUniversal(x, f);
      else if (holds(f, this.at) && x.witness !== undefined)
        this.assume(substitute(parts[1], x, this.element(x.name, parts[0], x.witness)));
    }
  }

  #assumeCall(call: Node): void {
    const body = expanded(call);
    this.assume(body);
    const cost = body.op === "and" ? 0.9 * body.parts.length : body.op === "or" || body.op === "all" ? 0.95 : 1.3;
    const isCompound = body.op === "and" || body.op === "or" || isBinder(body);
    if (isCompound && call.parts.every(({ size }) => size <= maxArgumentSize)) this.add(call, cost + oddityOf(body));
  }

  #assumeUniversal(x: Variable, f: Node): void {
    const [set, body] = f.parts;
    const parts = conjunctsOf(expanded(body));
    if (parts.length > 1) for (const part of parts) this.assume(all(x, set, part));
    if (body.op === "and") return;
    const isMixed = set.reads !== 0n && body.free.some(({ value }) => isSet(value));
    this.add(withoutImpliedMembership(x, f), costs.universal + surchargeOf(f) + (isMixed ? costs.mixedQuantifier : 0));
  }

  /** An equation of sets, records or sequences is also assumed part by part. */
  #assumeAtom(f: Node): void {
    const [a, b] = f.parts;
    const [x, y] = f.parts.map((part) => this.valueOf(part));
    let parts: Node | null = null;
    if ((f.op === "=" || f.op === "#") && x !== undefined && y !== undefined) {
      const areVariables = a.op === "variable" && b.op === "variable";
      if (isSet(x) && isSet(y)) parts = and(subset(a, b), subset(b, a));
      else if (!isFunction(x) || !isFunction(y)) parts = null;
      else if (!areVariables && this.isSequence(a) && this.isSequence(b)) parts = equalSequences(a, b);
      else if (fieldsOf(x)?.join() === fieldsOf(y)?.join() && (areVariables || x.kind !== "function"))
        parts = and(...domainList(x).map((key) => equal(apply(a, constant(key)), apply(b, constant(key)))));
    }
    if (parts !== null) this.assume(f.op === "=" ? parts : not(parts));
    const isWhole = x !== undefined && isFunction(x) && (f.op === "=" || f.op === "#");
    if (parts !== null && isWhole && f.parts.some(({ op }) => op === "except")) return;
    this.add(f, (isWhole ? costs.wholeValue : costs.atom) + surchargeOf(f));
  }

  /** Replaces a variable by a term with its value. */
  eliminate(x: Variable, term: Node): void {
    const { literals } = this;
    this.#eliminated.push([x, term]);
    this.variables.delete(x);
    this.#literals.clear();
    for (const [y, range] of this.variables) this.variables.set(y, { ...range, set: substitute(range.set, x, term) });
    for (const { formula, cost, origin } of literals) {
      const changed = substitute(formula, x, term);
      if (changed.op === "and" || changed.op === "or") this.assume(changed);
      else this.add(changed, cost, origin);
    }
  }

  /** Returns a formula from before some eliminations in terms of the remaining variables. */
  updated(f: Node): Node {
    return this.#eliminated.reduce((changed, [x, term]) => substitute(changed, x, term), f);
  }

  /** Identifies the variables that a literal equates. */
  mergeEqualVariables(): void {
    for (;;) {
      const equation = this.literals.find(({ formula: f }) => f.op === "=" && f.parts.every(variableOf));
      const [older, newer] = (equation?.formula.parts ?? [])
        .flatMap((part) => variableOf(part) ?? [])
        .sort((a, b) => a.id - b.id);
      const [kept, dropped] = [this.ranges(older), this.ranges(newer)];
      if (kept === undefined || dropped === undefined) return;
      this.eliminate(newer, use(older));
      if (constantOf(dropped) === undefined && !same(kept, dropped)) this.assume(member(use(older), dropped));
    }
  }
}

/** In `\A a \in Q : \E m \in msgs : m.acc \in Q /\ m.acc = a`, the membership says nothing. */
function withoutImpliedMembership(x: Variable, f: Node): Node {
  const [set, body] = f.parts;
  const y = body.op === "some" ? boundBy(body) : undefined;
  if (y === undefined) return f;
  const conjuncts = conjunctsOf(body.parts[1]);
  const isImplied = ({ op, parts: [element, of] }: Node): boolean =>
    op === "in" && same(of, set) && conjuncts.some((other) => same(other, equal(element, use(x))));
  return binder("all", x, set, binder("some", y, body.parts[0], and(...conjuncts.filter((part) => !isImplied(part)))));
}
