import type { Expr } from "../../../core/ir/ir.ts";
import { remember } from "../../../base/remember.ts";
import { sampleOf } from "../../../engines/shared/cross-check/index.ts";
import { Probe } from "../../../engines/shared/cross-check/probe.ts";
import { statesWithin } from "../../../engines/shared/cross-check/sample.ts";
import { hashOf } from "../../../core/value/state-map.ts";
import { Houdini, type Inductive, type Propose } from "./houdini.ts";
import { noSpan } from "../../../base/span.ts";
import { type TypedSystem, typedSystem } from "../steps/typed-system.ts";
import { spacer } from "../sources/spacer/spacer.ts";
import { decodeState, initialStep, type Machine, Unsupported } from "../../../../encodings/tla/index.ts";
import { createMachine } from "../../../../encodings/unrolling/create-machine.ts";
import { abandonAfter, type Budget, tuning } from "../../../runtime/index.ts";
import { type Cells, cellsOf } from "../sources/spacer/cells.ts";
import { integerHornClauses } from "../sources/spacer/horn-clauses.ts";
import { mineCandidates, type Stated } from "../sources/templates/mine-candidates.ts";
import type { Row } from "../sources/templates/scopes.ts";
import type { StateType } from "../../../frontend/types/state-type.ts";
import { typeOf } from "../types/type-of.ts";
import { statedCandidates } from "../sources/stated/stated-candidates.ts";
import { typeInvariant } from "../types/type-invariant.ts";
import type { ProofModule } from "../proof-module.ts";
import { Workbench } from "../workbench.ts";

/** Inductive candidates, with the types that their type invariant states. */
export interface Mined extends Inductive {
  readonly types: readonly StateType[];
}

/** The candidate templates of a Houdini run: only the types, or those with at most this many premises. */
export type Templates = "types" | 0 | 1 | 2;

/** After this many rounds no weaker candidates are mined, so that Houdini terminates. */
const maxMiningRounds = 12;
/** A type that was widened this often will not converge, like that of a function that keeps gaining keys. */
const maxWidenings = 16;

/**
 * Searches for an inductive invariant over unbounded integers. It infers types and mines candidates from sampled
 * states, and runs Houdini on them. Each counterexample to induction joins the sample, so the next round has wider
 * types and weaker candidates. Its methods throw `Unsupported` if the spec cannot be encoded.
 */
export class InvariantSearch {
  readonly #module: ProofModule;
  readonly #bench: Workbench;
  readonly #budget: Budget;
  readonly #machine: Machine;
  readonly #houdini: Houdini;
  #stated: readonly Stated[] | null = null;

  /** `stepWork` limits the encoding of a step. */
  constructor(module: ProofModule, budget: Budget, stepWork = Infinity, bench = new Workbench()) {
    this.#module = module;
    this.#bench = bench;
    this.#budget = budget.child({ timeoutSeconds: null }); // its queries are limited by counted work
    const { query } = tuning.integerProofs;
    // its types change from round to round, and one machine lets all rounds keep their Z3
    this.#machine = createMachine(module.problem.program, "integers");
    this.#houdini = new Houdini((types) => this.#systemFor(types, stepWork), this.#budget, query);
  }

  /** Throws `Unsupported`, also if the encoding takes more than `stepWork`. */
  #systemFor(types: readonly Expr[], stepWork: number): TypedSystem {
    const typed = abandonAfter(stepWork, () =>
      typedSystem(this.#module, types, this.#machine, tuning.integerProofs.searchSize),
    );
    if (typed === undefined) throw new Unsupported("one step is too costly to encode", noSpan);
    return typed;
  }

  /**
   * Returns the largest inductive set of candidates. Returns null if `budget` has ended, or if no inductive type
   * invariant is found. `onRefuted` is called after each round that finds a counterexample.
   */
  async houdini(templates: Templates, budget: Budget = this.#budget, onRefuted?: () => void): Promise<Mined | null> {
    const { glossary } = this.#module;
    const states = await this.#reachableStates();
    let round = 0;
    let widenings = 0;
    let types: readonly StateType[] = [];
    let exprs: readonly Expr[] = [];
    const propose: Propose = (lastRound) => {
      if (states.length === 0) return null;
      if (lastRound.isTypeRefuted && (lastRound.states.length === 0 || ++widenings > maxWidenings)) return null;
      states.push(...lastRound.states);
      if (lastRound.states.length > 0) onRefuted?.();
      const valuesByVariable = glossary.variables.map((_, v) => states.map((state) => state[v]));
      types = valuesByVariable.map((values) => typeOf(values, glossary.sets));
      if (templates !== "types" && round++ < maxMiningRounds + widenings) {
        this.#stated ??= this.#statedPredicates();
        exprs = mineCandidates(types, states, this.#stated, glossary, templates);
      }
      exprs = exprs.filter(lastRound.survives).slice(0, tuning.integerProofs.candidates);
      return { types: typeInvariant(types, glossary), exprs };
    };
    const found = await this.#houdini.run(propose, budget.child({ timeoutSeconds: null }));
    return found === null ? null : { ...found, types };
  }

  /** Returns the lemmas together with Spacer's invariant relative to them; null if it finds none. */
  async spacer(found: Mined): Promise<Mined | null> {
    const lemmas = await found.queries.irredundant(found.lemmas);
    const { clauses, cells } = this.hornClauses({ ...found, lemmas });
    const solution = this.#budget.signal.aborted ? null : await spacer(clauses, cells, this.#budget.signal);
    return solution === null ? null : { ...found, lemmas: [...lemmas, ...found.queries.candidates(solution)] };
  }

  /** Returns the Horn clauses of the system in which the lemmas hold. */
  hornClauses({ queries, lemmas, types }: Mined): Cells & { readonly clauses: readonly string[] } {
    const { cells, omitted } = cellsOf(types, this.#module.glossary);
    const assumption = this.#machine.m.terms.all(lemmas.map((c) => c.current));
    return { cells, omitted, clauses: integerHornClauses(queries.typed.system, cells, assumption) };
  }

  /** Returns the sampled states. If random choices do not satisfy Init, the solver finds one initial state. */
  async #reachableStates(): Promise<Row[]> {
    const { problem } = this.#module;
    const walked = sampleOf(problem).walks.flatMap(statesWithin);
    const sampled = [...walked.map(({ values }) => values), ...this.#bench.refuters];
    if (sampled.length > 0 || problem.init === null)
      return [...new Map(sampled.map((values) => [hashOf(values), values])).values()];
    const machine = this.#machine;
    const solver = this.#houdini.solverFor(machine.m.terms);
    const { inputs, taken, state } = initialStep(machine, problem.init);
    const answer = await solver.check([...inputs, taken], {
      budget: this.#budget,
      workSeconds: tuning.integerProofs.houdini,
    });
    return answer.kind === "sat" ? [decodeState(machine.m, state, null, answer.model).values] : [];
  }

  #statedPredicates(): readonly Stated[] {
    const { problem, invariants } = this.#module;
    const stated = this.#module.stated();
    const probe = new Probe(problem);
    return [...invariants.map(({ expr }) => expr), ...statedCandidates(problem, stated)].map((expr) => {
      const predicate = { name: "a candidate", expr, span: expr.span };
      // the solver decides where the explicit evaluator cannot
      return { expr, holdsIn: remember((state: Row) => (probe.truth(predicate, 1, state) ?? true) === true) };
    });
  }

  dispose(): void {
    this.#houdini.dispose();
  }
}
