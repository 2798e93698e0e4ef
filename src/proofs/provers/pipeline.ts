import type { NamedExpr } from "../../core/ir/ir.ts";
import { guardPredicates } from "../inference/sources/stated/guard-predicates.ts";
import { SharedSteps } from "../inference/steps/shared-steps.ts";
import { runHoudini } from "./houdini.ts";
import { prove } from "./ic3/prove.ts";
import { type ProofResult, type ProveOptions, engineOptions, type ProofTask, silenced } from "../task.ts";

/**
 * Passes Houdini's lemmas to IC3. The two run side by side in one thread, since IC3 alone proves most models before
 * Houdini would have ended.
 *
 * Invariant: the lemmas are inductive together. A certificate includes those that its search has assumed, so their
 * validation does not rest on Houdini.
 */
export class Pipeline {
  readonly steps = new SharedSteps();
  /** The names of the checks that partial proofs have covered. */
  readonly proved = new Set<string>();
  #lemmas: readonly NamedExpr[] = [];
  /** The number of running IC3 searches. */
  #searches = 0;

  /** Runs k-induction and IC3 for the safety properties. */
  ic3(task: ProofTask): Promise<ProofResult> {
    return this.#search(task, []);
  }

  /** Like `ic3`, but clauses may mention the guards of the actions. Returns null without guards and lemmas. */
  async guards(task: ProofTask): Promise<ProofResult | null> {
    const predicates = guardPredicates(task.problem);
    const isUseful = predicates.length + this.#lemmas.length > 0 && !task.run.budget.signal.aborted;
    return isUseful ? this.#search(silenced(task), predicates) : null;
  }

  /** Runs Houdini on the spec's predicates. Its lemmas go to the running search, or else to a new one. */
  async houdini(task: ProofTask): Promise<ProofResult | null> {
    const { report, lemmas } = await runHoudini(task, (found) => {
      if (found.length > 0) this.#lemmas = found;
    });
    if (report !== null || lemmas.length === 0) return report;
    this.#lemmas = lemmas;
    return this.#searches > 0 ? null : this.guards(task);
  }

  /** Runs Houdini to its end, and then `guards`. Its invariant speaks of quorums as the spec does. */
  async inSpecTerms(task: ProofTask): Promise<ProofResult | null> {
    const { report, lemmas } = await runHoudini(task);
    this.#lemmas = lemmas;
    return report ?? this.guards(task);
  }

  async #search(task: ProofTask, predicates: ProveOptions["predicates"]): Promise<ProofResult> {
    const options = { ...engineOptions(task), predicates, lemmas: () => this.#lemmas };
    this.#searches++;
    try {
      return await prove({ ...task.problem, liveness: [] }, options, task.run.reporter);
    } finally {
      this.#searches--;
    }
  }
}
