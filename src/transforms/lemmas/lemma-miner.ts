import { remember } from "../../base/remember.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import { spend, tuning } from "../../runtime/index.ts";
import { clauseOf } from "../integers/mine-candidates.ts";
import type { Binder, Row } from "../integers/scopes.ts";
import type { SpecLanguage } from "./spec-language.ts";
import { bitOf, TruthTable } from "./truth-table.ts";
import { spread, type Vocabulary, vocabulariesOf } from "./vocabulary.ts";

/** A closed formula that may be an invariant. One of lower cost is preferred; a comparison costs 1. */
export interface Conjecture {
  readonly expr: Expr;
  readonly cost: number;
}

export interface MinerOptions {
  readonly language: SpecLanguage;
  readonly types: readonly StateType[];
  /** Reachable states. The caller may add more, of the same types. */
  readonly samples: readonly Row[];
  /** Formulas that compete with the mined clauses. */
  readonly given: readonly Conjecture[];
  readonly canPrint: (e: Expr) => boolean;
}

/** Returns an additional cost of a formula, at least 0. */
export type Penalty = (e: Expr) => number;

/** A candidate with its cost and the number of bad states that it excludes. Its score is their ratio. */
interface Scored {
  readonly cost: number;
  readonly excluded: number;
  readonly expr: () => Expr;
}

interface Table extends Vocabulary {
  readonly table: TruthTable;
  /** Returns a bit mask of the atoms that may complete a clause. A clause must use each binder over a constant set;
   *  otherwise a shorter quantifier prefix already yields it. */
  readonly lastOf: (chosen: readonly number[]) => Int32Array;
}

/** The maximum number of instances of one prefix in a bad state for which separating clauses are searched. */
const maxBadRows = 40;
const binderCost = 0.2;
const identityCost = 0.3;
/** Longer clauses are searched only if no shorter one excludes the state. */
const usualLiterals = 3;

/** Finds quantified clauses that hold in all samples and exclude a given state (compare Koenig et al., PLDI'20). The
 *  search runs on the truth tables of a few samples. Each result is then evaluated on all samples, and a sample that
 *  refutes it is added to the tables. */
export class LemmaMiner {
  readonly #options: MinerOptions;
  readonly #tables: readonly Table[];
  readonly #rejected = new Set<string>();
  /** States that lemmas must admit, although they may be unreachable. */
  readonly #admitted: Row[] = [];
  readonly #tabulated: Row[] = [];
  readonly #compiled: (e: Expr) => (state: Row) => unknown;

  constructor(options: MinerOptions) {
    const { language, types, samples } = options;
    const seeds = spread(samples, tuning.lemmas.seeds);
    this.#options = options;
    this.#compiled = remember((e: Expr) => language.compile(e, { binders: [] }), new WeakMap());
    this.#tables = vocabulariesOf(types, seeds, language).map(tableOf);
    for (const state of seeds) this.#tabulate(state);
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
   *  cost. `penalty` adds to the cost of an atom or a given formula. Precondition: the states have the miner's
   *  types. */
  *against(bad: readonly Row[], maxLiterals: number, penalty: Penalty = () => 0): Generator<Conjecture, void, void> {
    const valuations = this.#tables.map(({ valuations, table }) => bad.map((state) => table.novel(valuations(state))));
    const given = this.#options.given
      .filter(({ expr }) => !this.#rejected.has(expressionKey(expr)) && this.fails(expr, bad[0]))
      .filter(({ expr }) => this.#tabulated.every((state) => this.holds(expr, state)))
      .map(({ expr, cost }) => ({
        cost: cost + penalty(expr),
        excluded: bad.filter((s) => !this.holds(expr, s)).length,
        expr: () => expr,
      }));
    const seen = new Set<string>();
    const isNew = ({ expr }: Scored): boolean => ![seen, this.#rejected].some((set) => set.has(expressionKey(expr())));
    for (let isRefuted = true; isRefuted; ) {
      isRefuted = false;
      let ranked = given.filter(isNew);
      for (let size = 1; size <= maxLiterals; size++) {
        const best = ranked.find(isNew);
        if (best !== undefined && (size > usualLiterals || scoreOf(best) >= bad.length / (size + binderCost))) break;
        ranked = [...ranked, ...this.#tables.flatMap((table, i) => clausesOf(table, valuations[i], size, penalty))];
        ranked.sort((a, b) => scoreOf(b) - scoreOf(a));
      }
      for (const one of ranked.toSorted((a, b) => scoreOf(b) - scoreOf(a))) {
        if (!isNew(one)) continue;
        const expr = one.expr();
        seen.add(expressionKey(expr));
        if (!this.fails(expr, bad[0]) || !this.#options.canPrint(expr)) continue;
        isRefuted = this.refutation(expr) !== undefined;
        if (isRefuted) break;
        yield { expr, cost: one.cost };
      }
    }
  }

  /** Returns a sample or an admitted state in which the formula is not TRUE. Later searches take it into account. */
  refutation(e: Expr): Row | undefined {
    const evaluate = this.#compiled(e);
    const fails = (state: Row): boolean => evaluate(state) !== true;
    // guided search finds the rare states last
    const state = this.#admitted.findLast(fails) ?? this.#options.samples.findLast(fails);
    if (state === undefined) return undefined;
    this.reject(e);
    this.#tabulate(state);
    return state;
  }

  #tabulate(state: Row): void {
    this.#tabulated.push(state);
    for (const { table, valuations } of this.#tables) table.add(valuations(state));
  }
}

const scoreOf = ({ excluded, cost }: Scored): number => excluded / cost;

const isOverConstant = ({ bound }: Binder): boolean =>
  bound !== null &&
  (bound.set.kind === "literal" || (bound.set.kind === "builtin" && bound.set.operator === "BOOLEAN"));

function tableOf(vocabulary: Vocabulary): Table {
  const { binders, atoms } = vocabulary;
  const indirect = binders.reduce((all, { uses }) => all | uses, 0);
  const required = binders.reduce((all, binder, i) => (isOverConstant(binder) ? all | (1 << i) : all), 0) & ~indirect;
  const using = remember((missing: number) => {
    const mask = new Int32Array((atoms.length + 31) >> 5);
    for (const [i, { uses }] of atoms.entries()) if ((missing & ~uses) === 0) mask[i >> 5] |= 1 << i;
    return mask;
  });
  const lastOf: Table["lastOf"] = (chosen) => using(chosen.reduce((rest, i) => rest & ~atoms[i].uses, required));
  return { ...vocabulary, table: new TruthTable(atoms.length), lastOf };
}

/** Returns the clauses of `size` literals that hold in the table, and fail for a valuation of the first bad state. The
 *  premise that two binders differ is not counted. */
function clausesOf(
  table: Table,
  bad: readonly (readonly Int32Array[])[],
  size: number,
  penalty: Penalty,
): readonly Scored[] {
  const { atoms, binders, identity, memberships, lastOf } = table;
  const length = size - memberships;
  const instances = bad.reduce((sum, rows) => sum + rows.length, 0);
  const scored = (chosen: readonly number[], row: Int32Array): Scored => {
    spend(20 + (instances >> 1));
    const agrees = (other: Int32Array): boolean => chosen.every((a) => bitOf(other, a) === bitOf(row, a));
    // "some quorum has" reads better than "every quorum has a member that lacks"
    const costOf = (a: number): number =>
      a === identity ? identityCost : atoms[a].cost + (atoms[a].expr.kind === "exists" ? bitOf(row, a) / 100 : 0);
    let expr: Expr | undefined;
    return {
      cost: chosen.reduce(
        (sum, a) => sum + costOf(a) + penalty(atoms[a].expr),
        binderCost * binders.length + memberships,
      ),
      excluded: bad.filter((rows) => rows.some(agrees)).length,
      expr: () => {
        expr ??= blockingClause(table, chosen, row);
        return expr;
      },
    };
  };
  return spread(length < 1 ? [] : bad[0], maxBadRows).flatMap((row) => {
    const differ = identity >= 0 && bitOf(row, identity) === 0;
    const distinct = differ ? table.table.separators(row, length + 1, lastOf, identity) : [];
    return [...table.table.separators(row, length, lastOf), ...distinct]
      .filter((chosen) => chosen.filter((a) => a >= table.exclusiveFrom).length < 2)
      .map((chosen) => scored(chosen, row));
  });
}

/** Returns the clause that forbids these values of the atoms, as an implication. Its conclusion is the most complex
 *  atom that is false, so that it is written without a negation. */
function blockingClause({ binders, atoms }: Vocabulary, chosen: readonly number[], row: Int32Array): Expr {
  const ordered = chosen.toSorted((a, b) => a - b);
  const weight = (a: number): number => {
    const { expr, cost } = atoms[a];
    const isOrder = expr.kind === "builtin" && expr.operator === "<";
    return cost + (isOrder || expr.kind === "exists" ? 1.5 : bitOf(row, a) === 0 ? 2 : 0);
  };
  const last = ordered.reduce((best, a) => (weight(a) >= weight(best) ? a : best));
  const written = (a: number, truth: number): Expr => (truth === 1 ? atoms[a].expr : atoms[a].negated);
  const literals = ordered.filter((a) => a !== last).map((a) => ({ expr: written(a, bitOf(row, a)) }));
  return clauseOf({ binders }, { literals, conclusion: written(last, 1 - bitOf(row, last)) });
}
