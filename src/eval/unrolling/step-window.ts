import { tuning } from "../../runtime/index.ts";
import { CnfWriter } from "../../solver/cnf.ts";
import type { Helpers } from "../../solver/team/helpers.ts";
import { SatTeam } from "../../solver/team/sat-team.ts";
import { FALSE, not, type Term, type TermTable, TRUE } from "../../solver/term/term-table.ts";

/** The assertions from one state of an unrolling to the next, and the first term that is younger than that state. */
interface Frame {
  readonly firstNode: number;
  readonly facts: Term[];
}

interface WindowSolver {
  readonly sat: SatTeam;
  readonly cnf: CnfWriter;
}

/** Refutes queries by the last steps of an unrolling alone, which is enough for whatever is inductive. Older terms and
 *  integer comparisons are free variables, so "unsat" holds for the whole unrolling; "sat" means nothing.
 *  Precondition: each fact is asserted in the unrolling too, or follows from it, and is never retracted. */
export class StepWindow {
  readonly #table: TermTable;
  readonly #frames: Frame[] = [];
  readonly #helpers: Helpers | undefined;
  #solver: WindowSolver | null = null;
  /** The number of consecutive failures, by topic. */
  readonly #failures = new Map<string, number>();

  constructor(table: TermTable, helpers?: Helpers) {
    this.#helpers = helpers;
    this.#table = table;
  }

  /** Starts the frame of a new state, whose terms all exist. */
  advance(): void {
    this.#frames.push({ firstNode: this.#table.size, facts: [] });
    if (this.#frames.length > 3) this.#frames.shift();
    this.#solver?.sat.dispose();
    this.#solver = null;
  }

  assert(t: Term): void {
    this.#frames.at(-1)?.facts.push(t);
    this.#solver?.cnf.assert(t);
  }

  /** Whether `refutes` would try this query. A topic that keeps failing is not tried again. */
  tries(t: Term, topic: string): boolean {
    const failures = this.#failures.get(topic) ?? 0;
    return this.#frames.length === 3 && t !== TRUE && t !== FALSE && failures < tuning.bounded.windowFailures;
  }

  /** Whether the last query on this topic was not refuted. */
  hasFailed(topic: string): boolean {
    return (this.#failures.get(topic) ?? 0) > 0;
  }

  /** Announces queries that it `tries`, so that helpers can begin them. */
  expect(queries: readonly Term[]): void {
    if (queries.length < 2) return;
    const { sat, cnf } = this.#started();
    sat.forget();
    sat.expect(queries.map((t) => () => [cnf.assumption(t)]));
  }

  /** True only if `t` contradicts the assertions. */
  refutes(t: Term, topic: string): boolean {
    if (!this.tries(t, topic)) return false;
    const { sat, cnf } = this.#started();
    const isRefuted = sat.solve([cnf.assumption(t)], { conflicts: tuning.bounded.windowConflicts }) === "unsat";
    if (isRefuted) this.assert(not(t));
    this.#failures.set(topic, isRefuted ? 0 : (this.#failures.get(topic) ?? 0) + 1);
    return isRefuted;
  }

  #started(): WindowSolver {
    if (this.#solver !== null) return this.#solver;
    const maxConflicts = tuning.bounded.windowConflicts;
    const sat = new SatTeam({ stableFirst: true, isFocused: true, helpers: this.#helpers, maxConflicts });
    const cnf = new CnfWriter(this.#table, sat, true, this.#frames[0].firstNode);
    for (const { facts } of this.#frames.slice(1)) for (const fact of facts) cnf.assert(fact);
    this.#solver = { sat, cnf };
    return this.#solver;
  }
}
