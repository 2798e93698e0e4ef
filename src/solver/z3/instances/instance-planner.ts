import { type Candidate, Candidates, type SearchContext } from "./candidates.ts";
import type { FunctionSymbol, Node } from "./kernel/formula-table.ts";
import { quantifierOf } from "./kernel/grounding.ts";
import type { PartialModel } from "./partial-model.ts";

/** An instance of a quantifier, with those of the quantifiers in its body. The atom of a nested one mentions the variables
 *  of the enclosing body. */
export interface Choice {
  readonly atom: Node;
  readonly candidate: Candidate;
  readonly nested: readonly Choice[];
}

/** A way for a formula to get a truth value: the instances that it takes, and how far-fetched it is. A weight of 0 means
 *  that the model gives the formula that value. */
export interface Plan {
  readonly weight: number;
  readonly choices: readonly Choice[];
}

/** The values of the variables of a body, and the greatest generation among them. The latter is `certain` in a search
 *  for instances that the model falsifies, where old and young terms are alike. */
interface Frame {
  readonly evaluate: (node: Node) => number;
  readonly generation: number;
}

const certain = Infinity;

/** The weights of a literal that the model leaves open, and of an existential claim that needs a new witness. */
const weights = { openLiteral: 2, newWitness: 1 };

/** Falsified instances at n, n + 1, n + 2, ... may never end, so later generations of them must pay their weight. */
const maxShiftedGeneration = 4;

const free: Plan = { weight: 0, choices: [] };

/** Finds the instances that contradict one model, or come closest to it. */
export class InstancePlanner {
  /** Whether a plan was dropped for its weight, or for lack of work, since this was last reset. */
  hasPruned = false;
  readonly #model: PartialModel;
  readonly #candidates: Candidates;
  readonly #maxVisits: number;
  /** For a quantifier and the values of its arguments, an instance that the model falsifies. */
  readonly #counterexamples = new Map<string, Choice | null>();

  constructor(context: SearchContext, model: PartialModel, maxVisits: number) {
    this.#model = model;
    this.#candidates = new Candidates(context, model);
    this.#maxVisits = maxVisits;
  }

  get isSpent(): boolean {
    return this.#model.visits > this.#maxVisits;
  }

  /** Yields the instances of a true atom that the model falsifies. */
  falsified(atom: Node): Iterable<Plan> {
    return this.#plansFor(atom, 0, certain);
  }

  /** Yields its instances up to this weight. `generation` is that of the atom. */
  upTo(atom: Node, limit: number, generation: number): Iterable<Plan> {
    return this.#plansFor(atom, limit, generation);
  }

  *#plansFor(atom: Node, limit: number, generation: number): Generator<Plan> {
    if (atom.symbol === null) return;
    const values = atom.operands.map((operand) => this.#model.valueOf(operand));
    for (const candidate of this.#candidates.of(atom.symbol, values)) {
      const plan = this.#instance(atom, values, candidate, limit, generation);
      if (plan !== null) yield plan;
    }
  }

  /** Returns the lightest plan that makes the body false at the candidate; null if there is none within the limit. */
  #instance(
    atom: Node,
    values: readonly number[],
    candidate: Candidate,
    limit: number,
    generation: number,
  ): Plan | null {
    const { isUnmatched, offset, penalty } = candidate;
    if (generation === certain && (isUnmatched || (offset !== null && candidate.generation > maxShiftedGeneration)))
      return null;
    const price = generation === certain ? 0 : penalty + Math.max(0, candidate.generation - generation);
    if (price > limit || this.isSpent) return this.#prune();
    const evaluate = this.#model.evaluator([...values, candidate.value]);
    const frame = { evaluate, generation: Math.max(generation, candidate.generation) };
    const plan = this.#plan(quantifierOf(atom).body, false, frame, limit - price);
    return plan && { weight: price + plan.weight, choices: [{ atom, candidate, nested: plan.choices }] };
  }

  /** Returns the lightest plan that gives the formula the `wanted` value. */
  #plan(formula: Node, wanted: boolean, frame: Frame, limit: number): Plan | null {
    const { operator, operands, symbol } = formula;
    if (operator === "not") return this.#plan(operands[0], !wanted, frame, limit);
    if (operator === "and" && wanted) return this.#allTrue(operands, frame, limit);
    if (operator === "and") return lightest(operands, limit, (x, within) => this.#plan(x, false, frame, within));
    const value = frame.evaluate(formula);
    if (!Number.isNaN(value)) return (value === 1) === wanted ? free : null;
    if (symbol?.role !== "quantifier") return this.#assume(weights.openLiteral, limit);
    const values = operands.map(frame.evaluate);
    const counterexample = this.#counterexample(formula, symbol, values);
    // the instance would say that something exists; if the model has it already, a new witness could only start a loop
    if (wanted) return counterexample === null ? this.#assume(weights.newWitness, limit) : null;
    if (frame.generation === certain)
      return counterexample && { weight: 0, choices: [{ ...counterexample, atom: formula }] };
    return lightest(this.#candidates.of(symbol, values), limit, (candidate, within) =>
      this.#instance(formula, values, candidate, within, frame.generation),
    );
  }

  #allTrue(formulas: readonly Node[], frame: Frame, limit: number): Plan | null {
    let all = free;
    for (const formula of formulas) {
      const one = this.#plan(formula, true, frame, limit - all.weight);
      if (one === null) return null;
      if (one !== free) all = { weight: all.weight + one.weight, choices: [...all.choices, ...one.choices] };
    }
    return all;
  }

  #counterexample(atom: Node, predicate: FunctionSymbol, values: readonly number[]): Choice | null {
    return this.#counterexamples.getOrInsertComputed(`${predicate.id} ${values.join()}`, () => {
      const { hasPruned } = this;
      const candidates = this.#candidates.of(predicate, values);
      const plan = lightest(candidates, 0, (candidate) => this.#instance(atom, values, candidate, 0, certain));
      this.hasPruned = hasPruned;
      return plan?.choices[0] ?? null;
    });
  }

  #assume(weight: number, limit: number): Plan | null {
    return weight > limit ? this.#prune() : { weight, choices: [] };
  }

  #prune(): null {
    this.hasPruned = true;
    return null;
  }
}

/** Branch and bound: each option must beat the best plan so far. Weights are integers. */
function lightest<T>(
  options: readonly T[],
  limit: number,
  planFor: (option: T, limit: number) => Plan | null,
): Plan | null {
  let best: Plan | null = null;
  for (const option of options) {
    best = planFor(option, best === null ? limit : best.weight - 1) ?? best;
    if (best?.weight === 0) break;
  }
  return best;
}
