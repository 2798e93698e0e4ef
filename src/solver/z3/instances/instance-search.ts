import type { Marked } from "../quantified.ts";
import { Candidates, type SearchContext } from "./candidates.ts";
import { type Choice, InstancePlanner, type Plan } from "./instance-planner.ts";
import { InstanceStore } from "./instance-store.ts";
import type { Node } from "./kernel/formula-table.ts";
import type { Grounding } from "./kernel/grounding.ts";
import { markedValues } from "./marked-values.ts";
import { PartialModel } from "./partial-model.ts";
import { ValueFlow } from "./value-flow.ts";

/** Every round adds the instances up to the weight `eager`. If there are none, it takes the next lightest, up to `max`. */
const weightLimits = { eager: 2, max: 60 };

/** The instances of one atom in one pass, so that a prolific quantifier cannot crowd out the others. */
const instancesPerAtom = 8;

/** The work of the search is counted in steps of Z3's quantifier engine. One of those takes as long as so many steps on
 *  a ground formula, evaluations of a node, or new nodes. */
const perStep = { groundSteps: 1.5, visits: 8, nodes: 0.1 };

/** Chooses instances round by round, each against the model that Z3 has found for the previous ones. */
export class InstanceSearch {
  readonly #grounding: Grounding;
  readonly #cx: SearchContext;
  #groundSteps = 0;
  #visits = 0;

  constructor(grounding: Grounding) {
    const { query } = grounding;
    const constants = new Map<string, Node>();
    const arbitrary = (sort: string): Node =>
      constants.getOrInsertComputed(sort, () => query.table.apply(query.table.declare("arbitrary", [], sort)));
    this.#grounding = grounding;
    this.#cx = { query, store: new InstanceStore(grounding), flow: new ValueFlow(query), arbitrary };
  }

  /** The work so far. */
  get steps(): number {
    const { groundSteps, visits, nodes } = perStep;
    return Math.ceil(this.#groundSteps / groundSteps + this.#visits / visits + this.#cx.store.nodes / nodes);
  }

  /** Runs one round, in which Z3 and the planner each get `maxSteps`. It is "saturated" if the model satisfies every
   *  instance over its own terms, and "stopped" if Z3 finds no model, or the work is spent. */
  round(maxSteps: number): "extended" | "saturated" | "stopped" {
    const { store, flow } = this.#cx;
    const hasModel = this.#grounding.hasModel(Math.min(Math.ceil(maxSteps * perStep.groundSteps), 2 ** 31 - 1));
    this.#groundSteps = this.#grounding.steps();
    if (!hasModel) return "stopped";
    const model = new PartialModel(this.#grounding, store, flow);
    const planner = new InstancePlanner(this.#cx, model, maxSteps * perStep.visits);
    try {
      return this.#extend(this.#distinctUniversals(model), planner);
    } finally {
      this.#visits += model.visits;
    }
  }

  /** Returns the markers of the formula `shown` that hold in the last model. Precondition: the search is saturated. */
  marked(): readonly Marked[] {
    const { query, store, flow } = this.#cx;
    if (query.shown === null) return [];
    const model = new PartialModel(this.#grounding, store, flow);
    const marked = markedValues(query.shown, model, new Candidates(this.#cx, model));
    this.#visits += model.visits;
    return marked;
  }

  #extend(atoms: readonly Node[], planner: InstancePlanner): "extended" | "saturated" | "stopped" {
    const { store } = this.#cx;
    const before = store.size;
    for (const atom of atoms) this.#addSome(planner.falsified(atom), 0);
    for (let limit = weightLimits.eager; limit <= weightLimits.max && !planner.isSpent; limit++) {
      planner.hasPruned = false;
      for (const atom of atoms) {
        const generation = store.generationOf(atom);
        this.#addSome(planner.upTo(atom, limit - generation, generation), generation);
      }
      if (store.size > before) return "extended";
      if (!planner.hasPruned && !planner.isSpent) return "saturated";
    }
    return "stopped";
  }

  /** Returns the oldest of the true atoms for each predicate and values of its arguments, the oldest first. */
  #distinctUniversals(model: PartialModel): readonly Node[] {
    const { store } = this.#cx;
    const oldest = new Map<string, Node>();
    for (const atom of model.universals.toSorted((a, b) => store.generationOf(a) - store.generationOf(b)))
      oldest.getOrInsert(`${atom.symbol?.id} ${atom.operands.map((x) => model.valueOf(x)).join()}`, atom);
    return [...oldest.values()];
  }

  #addSome(plans: Iterable<Plan>, baseWeight: number): void {
    const { store } = this.#cx;
    const enough = store.size + instancesPerAtom;
    for (const { weight, choices } of plans) {
      for (const choice of choices) this.#add(choice, [], baseWeight + weight);
      if (store.size >= enough) return;
    }
  }

  /** `enclosing` has the terms for the variables of the choice's atom. */
  #add({ atom: open, candidate, nested }: Choice, enclosing: readonly Node[], weight: number): void {
    const { table } = this.#cx.query;
    const { base, offset } = candidate;
    const atom = table.substitute(open, enclosing);
    const term = table.substitute(offset === null ? base : table.sum(0, [base, offset], [1, -1]), atom.operands);
    this.#cx.store.add(atom, term, weight);
    for (const choice of nested) this.#add(choice, [...atom.operands, term], weight);
  }
}
