import type { InstanceStore } from "./instance-store.ts";
import { type FunctionSymbol, isGround, isNumeral, type Node } from "./kernel/formula-table.ts";
import { quantifierOf } from "./kernel/grounding.ts";
import type { Query } from "./kernel/read-query.ts";
import type { PartialModel } from "./partial-model.ts";
import type { Occurrence, ValueFlow } from "./value-flow.ts";

/** A value for a bound variable, and the term `base - offset` that has it. Both may mention the atom's arguments. */
export interface Candidate {
  readonly value: number;
  readonly base: Node;
  readonly offset: Node | null;
  readonly generation: number;
  readonly penalty: number;
  /** The body applies functions to the variable, and the model has none of them at this value. */
  readonly isUnmatched: boolean;
}

/** The parts of a search that outlast its models. */
export interface SearchContext {
  readonly query: Query;
  readonly store: InstanceStore;
  readonly flow: ValueFlow;
  /** Returns a constant of the sort, of which nothing is known. */
  arbitrary(sort: string): Node;
}

/** A value that matches an occurrence of the variable, or solves an equation, has no penalty. */
const penalties = { edgeOfInequality: 3, unmatched: 4 };

type ByValue = Map<number, Candidate>;

/** The values that are worth trying for each quantifier, in one model. Matching is by value, so it needs no triggers and
 *  works modulo equality and linear offsets. */
export class Candidates {
  readonly #cx: SearchContext;
  readonly #model: PartialModel;
  /** Those that do not depend on the arguments. */
  readonly #common = new Map<FunctionSymbol, readonly Candidate[]>();

  constructor(context: SearchContext, model: PartialModel) {
    this.#cx = context;
    this.#model = model;
  }

  /** Returns the candidates for the quantifier with these arguments, the most promising first. */
  of(predicate: FunctionSymbol, values: readonly number[]): readonly Candidate[] {
    const common = this.#common.getOrInsertComputed(predicate, () => this.#withoutArguments(predicate));
    const { occurrences, limits } = this.#cx.flow.usesOf(predicate);
    const shifted = occurrences.filter(({ offset }) => !isGround(offset));
    if (limits.size === 0 && shifted.length === 0) return common;
    this.#model.visits += common.length;
    const found: ByValue = new Map(common.map((candidate) => [candidate.value, candidate]));
    const evaluate = this.#model.evaluator(values);
    for (const occurrence of shifted) this.#match(found, predicate, occurrence, evaluate(occurrence.offset));
    for (const [limit, isEquation] of limits)
      this.#offer(found, predicate, plain(evaluate(limit), limit, isEquation ? 0 : penalties.edgeOfInequality));
    return ranked(found);
  }

  #withoutArguments(predicate: FunctionSymbol): readonly Candidate[] {
    const { query, flow } = this.#cx;
    const { table, enumerations } = query;
    const { sort } = quantifierOf({ symbol: predicate });
    const { occurrences } = flow.usesOf(predicate);
    const found: ByValue = new Map();
    const evaluate = this.#model.evaluator([]);
    for (const occurrence of occurrences)
      if (isGround(occurrence.offset)) this.#match(found, predicate, occurrence, evaluate(occurrence.offset));
    const isUnmatched = occurrences.length > 0 && !enumerations.has(sort);
    const offer = (term: Node): void =>
      this.#offer(found, predicate, { ...plain(this.#model.valueOf(term), term, penalties.unmatched), isUnmatched });
    for (const term of this.#termsFor(predicate).values()) offer(term);
    if (sort === "Bool") [table.true, table.false].forEach(offer);
    for (const constant of enumerations.get(sort) ?? []) offer(table.apply(constant));
    if (found.size === 0) offer(sort === "Int" ? table.sum(0) : this.#cx.arbitrary(sort));
    return ranked(found);
  }

  #match(found: ByValue, predicate: FunctionSymbol, { symbol, position, offset }: Occurrence, shift: number): void {
    const isShifted = !isNumeral(offset) || shift !== 0;
    for (const [value, base] of this.#model.termsAt(symbol, position)) {
      const generation = this.#cx.store.generationOf(base) + (isShifted ? 1 : 0);
      this.#offer(found, predicate, {
        ...plain(value - shift, base, 0),
        offset: isShifted ? offset : null,
        generation,
      });
    }
  }

  /** Keeps the candidate unless its value has a better one. An old term with that value is preferred to a new one, except
   *  to the solution of an equation, whose instance holds in other models too. */
  #offer(found: ByValue, predicate: FunctionSymbol, candidate: Candidate): void {
    const { value, base, penalty } = candidate;
    this.#model.visits++;
    if (Number.isNaN(value) || (found.get(value)?.penalty ?? Infinity) <= penalty) return;
    const old = isGround(base) || penalty > 0 ? this.#termsFor(predicate).get(value) : undefined;
    if (old === undefined) found.set(value, candidate);
    else found.set(value, { ...candidate, base: old, offset: null, generation: this.#cx.store.generationOf(old) });
  }

  #termsFor(predicate: FunctionSymbol): ReadonlyMap<number, Node> {
    return this.#model.termsOf(this.#cx.flow.classOf(predicate, predicate.domain.length));
  }
}

function plain(value: number, base: Node, penalty: number): Candidate {
  return { value, base, offset: null, generation: 0, penalty, isUnmatched: false };
}

const ranked = (found: ByValue): readonly Candidate[] =>
  [...found.values()].toSorted((a, b) => a.penalty + a.generation - (b.penalty + b.generation));
