import type { Expr } from "../../../core/ir/ir.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import { statedPredicates } from "../../../transforms/predicates/stated-predicates.ts";
import { remember } from "../../../base/remember.ts";
import { sampleOf } from "../../../certificate/cross-check/index.ts";
import { Probe } from "../../../certificate/cross-check/probe.ts";
import { statesWithin } from "../../../certificate/cross-check/sample.ts";
import { hashOf } from "../../../core/value/state-map.ts";
import type { Candidate } from "../../../engines/houdini/candidate-queries.ts";
import { spacer } from "../../../engines/spacer/spacer.ts";
import { decodeState, initialStep, type Machine } from "../../../eval/symbolic/index.ts";
import { createMachine } from "../../../eval/unrolling/create-machine.ts";
import { type Budget, checkpoint, tuning } from "../../../runtime/index.ts";
import { autoSolver } from "../../../solver/auto-solver.ts";
import type { Solver } from "../../../solver/index.ts";
import { mineCandidates, type Stated } from "../../../transforms/integers/mine-candidates.ts";
import type { Row } from "../../../transforms/integers/scopes.ts";
import type { StateType } from "../../../frontend/types/state-type.ts";
import { typeOf } from "../../../transforms/integers/type-of.ts";
import { statedCandidates } from "../../../transforms/integers/stated-candidates.ts";
import { typeInvariant } from "../../../transforms/integers/type-invariant.ts";
import type { ProofModule } from "./proof-module.ts";
import { type TypedSystem, typedSystem } from "./typed-system.ts";

/** Candidates that are inductive in a system, together with its type invariant. */
export interface Inductive {
  readonly typed: TypedSystem;
  readonly lemmas: readonly Candidate[];
}

/** The templates of a run of Houdini: none but the types, or those with up to so many premises. */
export type Templates = "types" | 0 | 1 | 2;

/** After so many rounds no weaker candidates are mined, so that Houdini ends. */
const maxMiningRounds = 12;
/** A type that has grown so often will not settle, as that of a function with ever new keys. */
const maxWidenings = 16;

/** Houdini (Flanagan, Leino, FME'01) over mined candidates. Each counterexample to induction joins the sampled states, from
 *  which the next round infers wider types and weaker candidates. Methods throw `Unsupported`. */
export class InvariantSearch {
  readonly #module: ProofModule;
  readonly #budget: Budget;
  readonly #machine: Machine;
  readonly #solver: Solver;
  #typed: TypedSystem | null = null;
  #stated: readonly Stated[] | null = null;

  constructor(module: ProofModule, budget: Budget) {
    this.#module = module;
    this.#budget = budget.child({ timeoutSeconds: null }); // its queries are limited by counted work
    this.#machine = createMachine(module.problem.program, "integers");
    this.#solver = autoSolver(this.#machine.m.terms, {});
  }

  /** Returns the largest inductive set of candidates. Null: `budget` has ended,
   *  or the solver cannot decide the type invariant. `onRefuted`: after each round that finds a counterexample. */
  async houdini(
    templates: Templates,
    budget: Budget = this.#budget,
    onRefuted?: () => void,
  ): Promise<Inductive | null> {
    const { glossary } = this.#module;
    const states = await this.#reachableStates();
    const dropped = new Set<string>();
    let exprs: readonly Expr[] = [];
    for (let [round, widenings] = [0, 0]; !budget.signal.aborted && states.length > 0; round++) {
      const types = glossary.variables.map((_, v) =>
        typeOf(
          states.map((state) => state[v]),
          glossary.sets,
        ),
      );
      const typed = this.#systemFor(types);
      if (templates !== "types" && round < maxMiningRounds + widenings) {
        this.#stated ??= this.#statedPredicates();
        exprs = mineCandidates(types, states, this.#stated, glossary, templates);
      }
      exprs = exprs.filter((expr) => !dropped.has(expressionKey(expr))).slice(0, tuning.integerProofs.candidates);
      await checkpoint(this.#budget.signal);
      const lemmas = typed.candidates(exprs);
      const found = await typed.queries.refute(lemmas);
      if (found.broken.size === 0) return { typed, lemmas };
      if (found.broken.has(typed.queries.type) && (found.states.length === 0 || ++widenings > maxWidenings)) break;
      for (const { expr } of found.broken) dropped.add(expressionKey(expr));
      states.push(...found.states);
      if (found.states.length > 0) onRefuted?.();
    }
    return null;
  }

  /** Returns the lemmas together with Spacer's invariant relative to them; null if it finds none. */
  async spacer({ typed, lemmas: all }: Inductive): Promise<Inductive | null> {
    const lemmas = await typed.queries.irredundant(all);
    const { clauses, cells } = typed.hornClauses(lemmas);
    const solution = this.#budget.signal.aborted ? null : await spacer(clauses, cells, this.#budget.signal);
    return solution === null ? null : { typed, lemmas: [...lemmas, ...typed.candidates(solution)] };
  }

  #systemFor(types: readonly StateType[]): TypedSystem {
    const key = typeInvariant(types, this.#module.glossary).map(expressionKey).join();
    if (this.#typed?.conjuncts.map(expressionKey).join() === key) return this.#typed;
    this.#typed = typedSystem(this.#module, types, this.#machine, this.#solver, this.#budget);
    return this.#typed;
  }

  /** The states of random walks, or one initial state from the solver where random choices do not satisfy Init. */
  async #reachableStates(): Promise<Row[]> {
    const { problem } = this.#module;
    const sampled = sampleOf(problem).walks.flatMap(statesWithin);
    if (sampled.length > 0 || problem.init === null)
      return [...new Map(sampled.map(({ values }) => [hashOf(values), values])).values()];
    const { inputs, taken, state } = initialStep(this.#machine, problem.init);
    const answer = await this.#solver.check([...inputs, taken], {
      budget: this.#budget,
      workSeconds: tuning.integerProofs.houdini,
    });
    return answer.kind === "sat" ? [decodeState(this.#machine.m, state, null, answer.model).values] : [];
  }

  #statedPredicates(): readonly Stated[] {
    const { model, problem, invariants } = this.#module;
    const stated = model.lowered === null ? [] : statedPredicates(model.lowered, problem);
    const probe = new Probe(problem);
    return [...invariants.map(({ expr }) => expr), ...statedCandidates(problem, stated)].map((expr) => {
      const predicate = { name: "a candidate", expr, span: expr.span };
      // the solver decides where the explicit evaluator cannot
      return { expr, holdsIn: remember((state: Row) => (probe.truth(predicate, 1, state) ?? true) === true) };
    });
  }

  dispose(): void {
    this.#solver.dispose();
  }
}
