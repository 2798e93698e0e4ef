import { guardPredicates } from "../inference/sources/stated/guard-predicates.ts";
import { Workbench } from "../inference/workbench.ts";
import { runHoudini } from "./houdini.ts";
import { prove } from "./ic3/prove.ts";
import { type ProofResult, type ProveOptions, engineOptions, type ProofTask, silenced } from "../task.ts";

/** Passes the proved lemmas of a workbench to IC3. It runs beside the other provers in one thread, since alone it proves
 *  most models before Houdini would have ended. */
export class Pipeline {
  readonly bench = new Workbench();
  /** The number of running IC3 searches. */
  #searches = 0;

  /** Runs k-induction and IC3 for the safety properties. */
  ic3(task: ProofTask): Promise<ProofResult> {
    return this.#search(task, []);
  }

  /** Like `ic3`, but clauses may mention the guards of the actions. Returns null without guards and lemmas. */
  async guards(task: ProofTask): Promise<ProofResult | null> {
    const predicates = guardPredicates(task.problem);
    const isUseful = predicates.length + this.bench.lemmas.length > 0 && !task.run.budget.signal.aborted;
    return isUseful ? this.#search(silenced(task), predicates) : null;
  }

  /** Runs Houdini on the spec's predicates. Its lemmas go to the running search, or else to a new one. */
  async houdini(task: ProofTask): Promise<ProofResult | null> {
    const { report, lemmas } = await runHoudini(task, (found) => this.bench.addLemmas(found));
    if (report !== null || lemmas.length === 0) return report;
    this.bench.addLemmas(lemmas);
    return this.#searches > 0 ? null : this.guards(task);
  }

  /** Runs Houdini to its end, and then `guards`. Its invariant speaks of quorums as the spec does. */
  async inSpecTerms(task: ProofTask): Promise<ProofResult | null> {
    const { report, lemmas } = await runHoudini(task);
    this.bench.addLemmas(lemmas);
    return report ?? this.guards(task);
  }

  async #search(task: ProofTask, predicates: ProveOptions["predicates"]): Promise<ProofResult> {
    const options = { ...engineOptions(task), predicates, lemmas: () => this.bench.lemmas };
    this.#searches++;
    try {
      return await prove({ ...task.problem, liveness: [] }, options, task.run.reporter);
    } finally {
      this.#searches--;
    }
  }
}
