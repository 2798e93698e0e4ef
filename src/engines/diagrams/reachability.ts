import { noSpan } from "../../base/span.ts";
import { Unsupported } from "../../../encodings/tla/index.ts";
import { abandonAfter, LimitReached, tuning, workwatch } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { Circuit } from "./circuit.ts";
import type { ConcreteSteps } from "../shared/states/concrete-steps.ts";
import { type DomainLimits, Domains } from "../../../encodings/finite-domains/domains.ts";
import { candidateOrders, extendedOrder, type Order } from "./orders.ts";
import { Relations } from "./relations.ts";
import { Saturation } from "./saturation.ts";
import { type Diagram, StateSets, type Vector } from "./state-sets.ts";

/** The limits of one search; `tuning.diagrams` describes them. */
export interface Limits extends DomainLimits {
  readonly maxEncoding: number;
  readonly maxEnumerated: number;
  readonly memoryBytes: number;
}

/** Some reachable states, under one order of the slots. */
export interface Reached extends Diagram {
  /** No step within the domains leads to a further state. */
  readonly isClosed: boolean;
}

/**
 * Computes the reachable states in rounds of growing work. Several orders start, and after each round those with the
 * most states go on. Until an error is reached, a diagram holds only reachable states; a step that cannot be evaluated
 * may lead anywhere. Throws `Unsupported` or `LimitReached`.
 */
export class Reachability {
  readonly domains: Domains;
  readonly initial: readonly Vector[];
  readonly #steps: ConcreteSteps;
  readonly #limits: Limits;
  /** The best one first. */
  #candidates: readonly Reached[];
  #work: number = tuning.diagrams.rounds.first;

  /** Precondition: there is an initial state. */
  constructor(steps: ConcreteSteps, initial: readonly State[], limits: Limits) {
    this.#steps = steps;
    this.#limits = limits;
    this.domains = new Domains(steps.tools.problem.program.variables, limits);
    for (const state of initial) this.domains.add(state);
    this.initial = initial.map((state) => this.domains.encode(state)).filter((vector) => vector !== null);
    steps.widen(this.domains, initial, { ...tuning.diagrams.walks, memoryBytes: limits.memoryBytes });
    const circuit = this.#encode();
    const orders = candidateOrders(this.domains, circuit);
    const worked = workwatch();
    this.#candidates = orders.flatMap((order, i) => {
      if (i > 0 && worked() > tuning.diagrams.orders.translation) return [];
      const sets = new StateSets(this.#translate(circuit, order));
      return { sets, root: sets.of(this.initial), isClosed: false };
    });
  }

  get best(): Reached {
    return this.#candidates[0];
  }

  get hasOrder(): boolean {
    return this.#candidates.length === 1;
  }

  round(): void {
    const grown: Reached[] = [];
    for (const candidate of this.#candidates) if (grown.at(-1)?.isClosed !== true) grown.push(this.#grow(candidate));
    const closed = grown.filter(({ isClosed }) => isClosed);
    grown.sort((a, b) => Number(b.sets.count(b.root) - a.sets.count(a.root)));
    if (closed.length === 0) this.#work *= this.hasOrder ? tuning.diagrams.rounds.growth : 2;
    this.#candidates =
      closed.length > 0 ? closed : grown.slice(0, Math.ceil(grown.length / tuning.diagrams.orders.thinning));
  }

  /** Widens the domains if a step from the best diagram leaves them. "stuck": the explicit evaluator finds no new value
   *  there, as when the step has an error. */
  widen(): "fits" | "widened" | "stuck" {
    const { domains } = this;
    const { sets, root } = this.best;
    const { transitions, terms } = sets.relations.circuit;
    const overflows = transitions
      .map((transition) => sets.relations.test({ term: terms.and(transition.isKept, transition.overflow), transition }))
      .filter((test) => sets.enables(root, test));
    if (overflows.length === 0) return "fits";
    const length = Math.ceil(tuning.diagrams.walks.starts / overflows.length);
    const sources = overflows.flatMap((test) =>
      Array.from({ length }, () => domains.decode(sets.draw(sets.image(root, test), this.#steps.random))),
    );
    const before = domains.version;
    this.#steps.widen(domains, sources, { ...tuning.diagrams.walks, memoryBytes: this.#limits.memoryBytes });
    if (domains.version === before) return "stuck";
    const circuit = this.#encode();
    const relations = this.#translate(circuit, extendedOrder(sets.order, domains, circuit));
    this.#candidates = [copied(this.best, relations, false)];
    return "widened";
  }

  #grow(from: Reached): Reached {
    const { sets } = from;
    const worked = workwatch();
    const isFull = (): boolean => 2 * (sets.bytes + saturation.bytes) > this.#limits.memoryBytes; // a table may still double
    const saturation = new Saturation(sets, () => isFull() || worked() > this.#work);
    // under a poor order, a single image may not end
    const root = abandonAfter(this.hasOrder ? Infinity : 4 * this.#work, () => saturation.run(from.root));
    if (root === undefined) return copied(from, sets.relations, false);
    if (!saturation.isStopped || !isFull()) return copied({ sets, root }, sets.relations, !saturation.isStopped);
    if (root === from.root) throw new LimitReached("memory");
    return copied({ sets, root }, this.#translate(sets.relations.circuit, sets.order), false);
  }

  #encode(): Circuit {
    return affordable(this.#limits, () => new Circuit(this.#steps.tools.problem, this.domains));
  }

  #translate(circuit: Circuit, order: Order): Relations {
    return affordable(this.#limits, () => new Relations(circuit, order));
  }
}

function copied(diagram: Diagram, relations: Relations, isClosed: boolean): Reached {
  const sets = new StateSets(relations);
  return { sets, root: sets.copy(diagram), isClosed };
}

/** Runs a stage that each widening repeats, and gives up if it is too costly for that. */
function affordable<T>({ maxEncoding }: Limits, run: () => T): T {
  const result = abandonAfter(maxEncoding, run);
  if (result === undefined) throw new Unsupported("the next-state relation is too large for decision diagrams", noSpan);
  return result;
}
