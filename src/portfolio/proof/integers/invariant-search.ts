import { noSpan } from "../../../base/span.ts";
import { remember } from "../../../base/remember.ts";
import { sampleOf } from "../../../certificate/cross-check/index.ts";
import { Probe } from "../../../certificate/cross-check/probe.ts";
import { statesWithin } from "../../../certificate/cross-check/sample.ts";
import { hasLengths } from "../../../certificate/invariant/needed-modules.ts";
import { hashOf } from "../../../core/value/state-map.ts";
import type { Candidate } from "../../../engines/houdini/candidate-queries.ts";
import { spacer } from "../../../engines/spacer/spacer.ts";
import { decodeState, initialStep, type Machine, Unsupported } from "../../../eval/symbolic/index.ts";
import { createMachine } from "../../../eval/unrolling/create-machine.ts";
import { reordered } from "../../../eval/unrolling/extension.ts";
import { checkpoint, tuning } from "../../../runtime/index.ts";
import { autoSolver } from "../../../solver/auto-solver.ts";
import type { Solver } from "../../../solver/index.ts";
import { mineCandidates, type Stated } from "../../../transforms/integers/mine-candidates.ts";
import type { Row } from "../../../transforms/integers/scopes.ts";
import { type StateType, typeOf } from "../../../transforms/integers/state-type.ts";
import { statedTexts } from "../../../transforms/integers/stated-texts.ts";
import { typeInvariant } from "../../../transforms/integers/type-text.ts";
import { withTexts } from "../../../transforms/text/with-texts.ts";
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
  readonly #signal: AbortSignal;
  readonly #machine: Machine;
  readonly #solver: Solver;
  #typed: TypedSystem | null = null;
  #stated: readonly Stated[] | null = null;

  constructor(module: ProofModule, signal: AbortSignal) {
    this.#module = module;
    this.#signal = signal;
    this.#machine = createMachine(module.problem.program, "integers");
    this.#solver = autoSolver(this.#machine.m.terms, {});
  }

  /** Returns the largest inductive set of candidates. Null: `budget` has ended,
   *  or the solver cannot decide the type invariant. */
  async houdini(templates: Templates, budget: AbortSignal = this.#signal): Promise<Inductive | null> {
    const { glossary, model } = this.#module;
    const taken = new Set(model.lowered?.names);
    if (!hasLengths(taken)) throw new Unsupported("the spec redefines an operator of Integers or Sequences", noSpan);
    const canCount = !taken.has("Cardinality") && !taken.has("IsFiniteSet");
    const states = await this.#reachableStates();
    const dropped = new Set<string>();
    let texts: readonly string[] = [];
    for (let [round, widenings] = [0, 0]; !budget.aborted && states.length > 0; round++) {
      const types = glossary.variables.map((_, v) =>
        typeOf(
          states.map((state) => state[v]),
          glossary.sets,
        ),
      );
      const typed = this.#systemFor(types);
      if (templates !== "types" && round < maxMiningRounds + widenings) {
        this.#stated ??= await this.#statedPredicates();
        texts = mineCandidates(types, states, this.#stated, glossary, templates);
      }
      texts = texts.filter((text) => !dropped.has(text) && (canCount || !text.includes("Cardinality(")));
      texts = texts.slice(0, tuning.integerProofs.candidates);
      await checkpoint(this.#signal);
      const lemmas = typed.candidates(texts);
      const found = await typed.queries.refute(lemmas);
      if (found.broken.size === 0) return { typed, lemmas };
      if (found.broken.has(typed.queries.type) && (found.states.length === 0 || ++widenings > maxWidenings)) break;
      for (const { text } of found.broken) dropped.add(text);
      states.push(...found.states);
    }
    return null;
  }

  /** Returns the lemmas together with Spacer's invariant relative to them; null if it finds none. */
  async spacer({ typed, lemmas: all }: Inductive): Promise<Inductive | null> {
    const lemmas = await typed.queries.irredundant(all);
    const { clauses, cells } = typed.hornClauses(lemmas);
    const solution = this.#signal.aborted ? null : await spacer(clauses, cells, this.#signal);
    return solution === null ? null : { typed, lemmas: [...lemmas, ...typed.candidates(solution)] };
  }

  #systemFor(types: readonly StateType[]): TypedSystem {
    if (this.#typed?.conjuncts.join() === typeInvariant(types, this.#module.glossary).join()) return this.#typed;
    this.#typed = typedSystem(this.#module, types, this.#machine, this.#solver, this.#signal);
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
      signal: this.#signal,
      workSeconds: tuning.integerProofs.houdini,
    });
    return answer.kind === "sat" ? [decodeState(this.#machine.m, state, null, answer.model).values] : [];
  }

  async #statedPredicates(): Promise<readonly Stated[]> {
    const { model, problem, invariants, parse } = this.#module;
    const wanted = statedTexts(model, problem);
    const { lowered } = await withTexts(model, wanted);
    const texts = [...new Set([...invariants, ...wanted.filter((text) => lowered?.find(text) != null)])];
    const { program, exprs } = parse(texts);
    const probe = new Probe({ ...problem, program });
    return exprs.map((expr, i) => {
      const predicate = { name: texts[i], expr, span: expr.span };
      // the solver decides where the explicit evaluator cannot
      const holdsIn = (state: Row): boolean =>
        (probe.truth(predicate, 1, reordered(state, problem.program, program)) ?? true) === true;
      return { text: texts[i], holdsIn: remember(holdsIn) };
    });
  }

  dispose(): void {
    this.#solver.dispose();
  }
}
