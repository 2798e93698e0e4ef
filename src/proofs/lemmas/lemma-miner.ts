import { remember } from "../../base/remember.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import { tuning } from "../../runtime/index.ts";
import { isFunction, rangeList, type Value } from "../../core/value/index.ts";
import { elementsIn, type Row } from "../integers/scopes.ts";
import { binderCost, clausesOf, type Penalty, type Prefix, prefixOf, type Scored } from "./separating-clauses.ts";
import type { TableSource } from "./kept-tables.ts";
import type { TruthTable } from "./truth-table.ts";
import type { SpecLanguage } from "./spec-language.ts";
import { spread, vocabulariesOf } from "./vocabulary.ts";

export type { Penalty };

/** A closed formula that may be an invariant. One of lower cost is preferred; a comparison costs 1. */
export interface Conjecture {
  readonly expr: Expr;
  readonly cost: number;
}

export interface MinerOptions {
  readonly language: SpecLanguage;
  readonly types: readonly StateType[];
  /** Reachable states. The caller may add more, of the same types, unless the lemmas are advice. */
  readonly samples: readonly Row[];
  /** Formulas that compete with the mined clauses. */
  readonly given: readonly Conjecture[];
  readonly canPrint: (e: Expr) => boolean;
  /** For advice: the tables of an earlier run. */
  readonly tables?: TableSource | undefined;
}

/** Longer clauses are searched only if no shorter one excludes the state. */
const usualLiterals = 3;
/** The instances with which a table starts if it is filled on demand. */
const maxSeedRows = 300;

/**
 * Finds lemmas: quantified clauses that hold in all sampled reachable states, and exclude a bad state such as a
 * counterexample to induction (compare Koenig et al., PLDI'20).
 *
 * For speed, the search sees only a few samples, which are tabulated: the truth values of all atoms in them are stored
 * in a table for each quantifier prefix. Each result is then evaluated on all samples, and a sample that refutes it is
 * tabulated too.
 */
export class LemmaMiner {
  readonly #options: MinerOptions;
  readonly #prefixes: readonly Prefix[];
  /** The keys of the formulas that were refuted or rejected. */
  readonly #rejected = new Set<string>();
  /** States that lemmas must admit, although they may be unreachable. */
  readonly #admitted: Row[] = [];
  /** The states in the truth tables. */
  readonly #tabulated: Row[] = [];
  /** The states with which a table is filled on demand, smallest first. */
  readonly #seeds: readonly Row[];
  readonly #compiled: (e: Expr) => (state: Row) => unknown;

  constructor(options: MinerOptions) {
    const { language, types, samples } = options;
    const seeds = spread(samples, tuning.lemmas.seeds);
    this.#options = language.isAdvice ? { ...options, samples: largestFirst(samples) } : options;
    this.#compiled = remember((e: Expr) => language.compile(e, { binders: [] }), new WeakMap());
    this.#prefixes = vocabulariesOf(types, seeds, language).map(prefixOf);
    this.#seeds = language.isAdvice ? largestFirst(seeds).toReversed() : [];
    for (const state of seeds) this.#tabulate(state, language.isAdvice ? [] : this.#prefixes);
  }

  /** Whether a closed formula is TRUE in a state. */
  holds(e: Expr, state: Row): boolean {
    return this.#compiled(e)(state) === true;
  }

  /** Whether a closed formula is FALSE in a state. It neither holds nor fails if it is undefined or too costly. */
  fails(e: Expr, state: Row): boolean {
    return this.#compiled(e)(state) === false;
  }

  /** Requires all further lemmas to hold in the state. Precondition: the state has the miner's types. */
  admit(state: Row): void {
    this.#admitted.push(state);
  }

  /** Returns the given formulas below this cost that hold in all samples. */
  plausible(maxCost: number): readonly Conjecture[] {
    return this.#options.given.filter(({ expr, cost }) => cost < maxCost && this.refutation(expr) === undefined);
  }

  /** Excludes this formula from all later results. */
  reject(e: Expr): void {
    this.#rejected.add(expressionKey(e));
  }

  /** Yields lemmas that exclude the first of the `bad` states, ranked by the number of bad states excluded per unit of
   *  cost. `penalty` adds to the cost of an atom or a given formula. Each lemma excludes at least `minExcluded`
   *  states. Precondition: the states have the miner's types. */
  *against(
    bad: readonly Row[],
    maxLiterals: number,
    penalty: Penalty = () => 0,
    minExcluded = 0,
  ): Generator<Conjecture, void, void> {
    // by prefix and by bad state; a valuation that is in the table cannot be excluded
    const badValuations = this.#prefixes.map((prefix) => this.#novel(prefix, bad));
    const isEnough = ({ excluded }: Scored): boolean => excluded >= minExcluded;
    // by prefix and by size, until its table changes
    const known = new Map<Prefix, (readonly Scored[])[]>();
    const clausesOfSize = (size: number): readonly Scored[] =>
      this.#prefixes.flatMap((prefix, i) => {
        if (badValuations[i].filter((rows) => rows.length > 0).length < minExcluded) return [];
        const bySize = known.get(prefix) ?? [];
        known.set(prefix, bySize);
        bySize[size] ??= clausesOf(prefix, badValuations[i], size, penalty).filter(isEnough);
        return bySize[size];
      });
    const given = this.#givenAgainst(bad, penalty).filter(isEnough);
    const seen = new Set<string>();
    const isNew = ({ expr }: Scored): boolean => ![seen, this.#rejected].some((set) => set.has(expressionKey(expr())));
    /** Returns the candidates, best first. Clauses are added by size, as long as longer ones might score higher. */
    const rankedCandidates = (): readonly Scored[] => {
      let ranked = given.filter(isNew);
      for (let size = 1; size <= maxLiterals; size++) {
        const best = ranked.find(isNew);
        const bestPossibleScore = bad.length / (size + binderCost);
        if (best !== undefined && (size > usualLiterals || scoreOf(best) >= bestPossibleScore)) break;
        ranked = [...ranked, ...clausesOfSize(size)].sort(byScore);
      }
      return ranked.toSorted(byScore);
    };
    // a refutation adds a state to the tables, so the search starts again
    for (let isRefuted = true; isRefuted; ) {
      isRefuted = false;
      for (const candidate of rankedCandidates()) {
        if (!isNew(candidate)) continue;
        const expr = candidate.expr();
        seen.add(expressionKey(expr));
        if (!this.fails(expr, bad[0]) || !this.#options.canPrint(expr)) continue;
        const prefixes = this.#options.language.isAdvice ? [candidate.prefix ?? []].flat() : this.#prefixes;
        isRefuted = this.refutation(expr, prefixes) !== undefined;
        if (isRefuted) {
          for (const prefix of prefixes) known.delete(prefix);
          break;
        }
        yield { expr, cost: candidate.cost };
      }
    }
  }

  /** Returns the valuations of each state that are not in the table of the prefix. */
  #novel(prefix: Prefix, states: readonly Row[]): readonly (readonly Int32Array[])[] {
    if (!this.#options.language.isAdvice) return states.map((state) => prefix.table.novel(prefix.valuations(state)));
    const valuationsOf = this.#valuations(prefix);
    if (valuationsOf(states[0]).length === 0) return [[]];
    this.#seed(prefix);
    return states.map((state) => prefix.table.novel(valuationsOf(state)));
  }

  readonly #valuations = remember(({ valuations }: Prefix) => remember(valuations));

  /** Fills a table once. */
  readonly #seed = remember((prefix: Prefix): TruthTable => {
    const fill = (): TruthTable => {
      let count = 0;
      for (const state of this.#seeds) {
        if (count > maxSeedRows) break;
        const rows = prefix.valuations(state);
        prefix.table.add(rows);
        count += rows.length;
      }
      return prefix.table;
    };
    prefix.table = this.#options.tables?.(prefix, fill) ?? fill();
    return prefix.table;
  });

  /** Returns the given formulas that exclude the first bad state, and hold in all tabulated states. */
  #givenAgainst(bad: readonly Row[], penalty: Penalty): readonly Scored[] {
    return this.#options.given
      .filter(({ expr }) => !this.#rejected.has(expressionKey(expr)) && this.fails(expr, bad[0]))
      .filter(({ expr }) => this.#tabulated.every((state) => this.holds(expr, state)))
      .map(({ expr, cost }) => ({
        cost: cost + penalty(expr),
        excluded: bad.filter((state) => !this.holds(expr, state)).length,
        expr: () => expr,
      }));
  }

  /**
   * Returns a sample or an admitted state in which the formula is not TRUE. If there is one, the formula is rejected
   * and the state is tabulated for the prefixes.
   */
  refutation(e: Expr, prefixes = this.#prefixes): Row | undefined {
    const evaluate = this.#compiled(e);
    const fails = (state: Row): boolean => evaluate(state) !== true;
    // guided search finds the rare states last
    const state = this.#admitted.findLast(fails) ?? this.#options.samples.findLast(fails);
    if (state === undefined) return undefined;
    this.reject(e);
    this.#tabulate(state, prefixes);
    return state;
  }

  #tabulate(state: Row, prefixes: readonly Prefix[]): void {
    this.#tabulated.push(state);
    for (const { table, valuations } of prefixes) table.add(valuations(state));
  }
}

const sizeOf = (values: readonly Value[]): number =>
  values.reduce((sum: number, v) => sum + 1 + (isFunction(v) ? sizeOf(rangeList(v)) : elementsIn(v).length), 0);

/** Refutations are sought from the end, and a small state is the cheapest to evaluate and to tabulate. */
const largestFirst = (states: readonly Row[]): readonly Row[] =>
  states
    .map((state) => ({ state, size: sizeOf(state) }))
    .sort((a, b) => b.size - a.size)
    .map(({ state }) => state);

const scoreOf = ({ excluded, cost }: Scored): number => excluded / cost;

const byScore = (a: Scored, b: Scored): number => scoreOf(b) - scoreOf(a);
