import { tuning } from "../../src/runtime/index.ts";
import { CnfWriter, type Role } from "../../src/solver/cnf.ts";
import { ConeSat } from "../../src/solver/cone-sat.ts";
import { LemmaExchange } from "../../src/solver/lemma-exchange.ts";
import type { SatOptions } from "../../src/solver/sat-solver.ts";
import { FALSE, TRUE, type Term, type TermTable } from "../../src/solver/term/term-table.ts";
import { ModelPool } from "./model-pool.ts";
import type { Step } from "../tla/index.ts";

/** Conflicts after which a condition counts as feasible. */
const conflictLimit = 500;

/** So many questions to the solver in a row may be answered "yes"; after that, all are until something new is known. A
 *  "no" pays for `worth` more, and one that the solver gives up costs as much as `hard` others. */
const patience = { questions: 256, worth: 4, hard: 32 };

/** Answers at once whether conditions can hold together with what is known: by the models that were found before, or by
 *  a small solver of its own. What integers are compared with counts as free, so that the answer "no" is a proof and
 *  "yes" is not.
 *  Only an unsat answer prunes; an exhausted budget keeps the value. Precondition: every query that uses a pruned
 *  value assumes all facts asserted here. */
export class Feasibility {
  readonly #pool: ModelPool;
  readonly #cone: ConeSat;
  readonly #exchange: LemmaExchange | undefined;
  readonly #cnf: CnfWriter;
  readonly #impossible = new Set<Term>();
  #patience = patience.questions;

  /** `lemmas` is shared with the solver of those queries. Precondition: it is the only other user of the log, gets each fact
   *  before its next query, and its further assertions are permanent and exclude no behaviour. Then each solver may use
   *  all that the other learns. */
  constructor(table: TermTable, { lemmas, stableFirst = false }: SatOptions = {}) {
    this.#exchange = lemmas && new LemmaExchange(lemmas);
    this.#cone = new ConeSat({ stableFirst, lemmas: this.#exchange?.learned }, tuning.bounded.minConeVariables);
    this.#pool = new ModelPool(table);
    this.#cnf = new CnfWriter(table, this.#cone, true);
  }

  assert(t: Term, as?: Role): void {
    this.#cnf.assert(t, as);
    this.#pool.require(t);
    this.#patience = patience.questions;
  }

  /** Lets each known model take the step, so that it still answers queries after it. */
  extendModels({ selectors, inputs }: Step): void {
    this.#pool.choose(selectors);
    for (const t of inputs) this.#pool.require(t);
  }

  /** False if `conditions` surely contradict each other or the known facts. `matters`: ask even when patience is used up. */
  feasible(conditions: readonly Term[], matters = false): boolean {
    const asked = conditions.filter((t) => t !== TRUE);
    if (asked.some((t) => t === FALSE || this.#impossible.has(t))) return false;
    if ((this.#patience === 0 && !matters) || this.#pool.find(asked) !== null) return true;
    const literals = asked.map((t) => this.#cnf.assumption(t));
    this.#exchange?.importClauses(this.#cone.sat, this.#cnf, Infinity);
    const answer = this.#cone.solve(literals, { conflicts: conflictLimit });
    this.#exchange?.exportClauses(this.#cnf, 0);
    if (answer === "sat") this.#addModel();
    if (answer !== "unsat") {
      this.#patience = Math.max(0, this.#patience - (answer === "sat" ? 1 : patience.hard));
      return true;
    }
    this.#patience = Math.min(patience.questions, this.#patience + patience.worth);
    const core = this.#cone.sat.core();
    if (core.length === 1) this.#impossible.add(asked[literals.indexOf(core[0])]);
    return false;
  }

  /** A model that was found before, in which `conditions` hold; null if there is none. */
  example(conditions: readonly Term[]): ((t: Term) => boolean) | null {
    return this.#pool.find(conditions);
  }

  #addModel(): void {
    this.#pool.add((node) => {
      const variable = this.#cnf.variableOf(node);
      return variable !== 0 && this.#cone.sat.value(variable);
    });
  }
}
