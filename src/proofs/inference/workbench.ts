// Infers the lemmas of an inductive invariant. Input: a problem, and the predicates that its spec states. Output: lemmas
// in the spec's own terms, which hold in a sample of the reachable states, and are inductive among small states.
// All of it is a heuristic. Only the validation of a certificate, which borrows nothing from here, makes a proof.
//   sample, types, steps  reachable states, a type invariant that contains them, and one encoded step within it
//   sources               candidates: the spec's predicates, templates, quorums, preconditions, and Spacer
//   logic, text           formulas that can be rewritten; lemmas as IR and as readable implications
//   houdini               the largest inductive subset of given candidates, without a goal
//   partial-proofs        what inductive lemmas prove if they do not prove everything
// Start reading at `strengthening.ts`, then `sources/preconditions/precondition.ts`.
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import type { LemmaSources } from "./lemma-sources.ts";
import type { Row } from "./sources/templates/scopes.ts";
import { SharedSteps } from "./steps/shared-steps.ts";

/**
 * What the provers of one thread know about one problem: its sample, its encoded steps, and the lemmas that are proved.
 *
 * Invariant: the lemmas are inductive together. A certificate includes those that its search has assumed, so its
 * validation does not rest on this.
 */
export class Workbench {
  readonly steps = new SharedSteps();
  /** The names of the checks that partial proofs have covered. */
  readonly proved = new Set<string>();
  #lemmas: readonly NamedExpr[] = [];
  #sources: LemmaSources | undefined;

  /** The same array until it grows. */
  get lemmas(): readonly NamedExpr[] {
    return this.#lemmas;
  }

  /** Precondition: they are inductive together, and can be printed. */
  addLemmas(found: readonly NamedExpr[]): void {
    const known = new Set(this.#lemmas.map(({ expr }) => expressionKey(expr)));
    const added = found.filter(({ expr }) => !known.has(expressionKey(expr)));
    if (added.length > 0) this.#lemmas = [...this.#lemmas, ...added];
  }

  /** Returns the growing sample with its conjectures. The first call creates them, and a later search goes on with them. */
  sources(create: () => LemmaSources): LemmaSources {
    this.#sources ??= create();
    return this.#sources;
  }

  /** The reachable states that have lately refuted a conjecture. The few walks of the cross-check lack most of them. */
  get refuters(): readonly Row[] {
    return this.#sources?.configuredStates(this.#sources.sample.refuters) ?? [];
  }
}
