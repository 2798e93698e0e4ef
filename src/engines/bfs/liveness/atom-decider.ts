import type { IntList } from "../../../base/int-list.ts";
import { invariant } from "../../../base/invariant.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { abandonAfter, spend, ticks, ticksPerSecond, ticksSpent, tuning } from "../../../runtime/index.ts";
import type { State } from "../../shared/states/expander.ts";
import { type AtomPlan, type Group, group } from "./atom-plan.ts";

/** One thread's part of NOTE(atoms): it appends the bits of each state and step to the thread's `Edges`. After an error
 *  it decides that group no more, since errors are slow and tend to recur. Nor does it after too much work: the verdict
 *  may never need the atom. */
export class AtomDecider {
  /** The work of the evaluations for the last state and its steps. */
  #spent = 0;
  readonly #plan: AtomPlan;
  readonly #evaluator: Evaluator;
  readonly #edges: IntList;
  /** By group. */
  readonly #hasFailed = Object.values(group).map(() => false);
  readonly #optionalAtoms: number;
  /** The ticks that the optional atoms may still take. */
  #credit: number = tuning.bfs.atoms.maxTicks;
  /** The ticks at the start of the last state. */
  #stateStart = 0;
  #source: State = [];
  /** The offset of the source state's bits in `#edges`. */
  #sourceAt = 0;
  /** The step atoms that are enabled in the source state. */
  readonly #enabled: number[] = [];

  constructor(plan: AtomPlan, edges: IntList) {
    this.#plan = plan;
    this.#evaluator = plan.formulas.evaluator;
    this.#edges = edges;
    this.#optionalAtoms = plan.families[group.optional].flatMap(({ atoms }) => atoms).length;
  }

  /** Appends the bits of a state that is about to be expanded. It must stay the same until its last step.
   *  `isShared`: several threads are at work. */
  addState(source: State, isShared: boolean): void {
    const lastExpansion = this.#beginState();
    this.#decide(group.required, source, tuning.bfs.atoms.maxTicks);
    if (isShared) this.#decideOptional(source, lastExpansion);
  }

  /** Like `addState`, but it decides only the optional atoms, and no step follows. */
  addPredicates(source: State): void {
    this.#decideOptional(source, this.#beginState());
  }

  /** Returns the work since the state before, without that of its atoms. */
  #beginState(): number {
    const now = ticksSpent();
    const lastExpansion = Math.max(0, now - this.#stateStart - this.#spent);
    this.#stateStart = now;
    this.#sourceAt = this.#append(this.#plan.stateWords);
    this.#enabled.length = this.#spent = 0;
    return lastExpansion;
  }

  #decideOptional(source: State, lastExpansion: number): void {
    const { maxTicks, optional } = tuning.bfs.atoms;
    const earned = optional.ticksPerAtom * this.#optionalAtoms + optional.perExpansion * lastExpansion;
    const credit = Math.min(maxTicks, this.#credit + earned);
    const before = this.#spent;
    this.#decide(group.optional, source, credit);
    this.#credit = credit - (this.#spent - before);
  }

  /** Appends the bits of a step from that state. */
  addStep(next: State): void {
    const { bits, formulas, stepWords } = this.#plan;
    const at = this.#append(stepWords);
    const enabled = this.#enabled;
    if (enabled.length === 0) return;
    this.#attempt(group.required, tuning.bfs.atoms.maxTicks, () => {
      spend(enabled.length * ticks.state);
      for (const atom of enabled) {
        const { expr } = formulas.translator.atoms[atom];
        if (this.#evaluator.step(expr, this.#source, next) === true) this.#set(at, bits[atom]?.bit);
      }
    });
  }

  #decide(which: Exclude<Group, typeof group.actions>, source: State, maxTicks: number): void {
    const { bits, families, steps } = this.#plan;
    if (this.#hasFailed[which] || families[which].length === 0) return;
    this.#source = source;
    this.#attempt(which, maxTicks, () => {
      for (const { atoms, trueOnes } of families[which])
        for (const position of this.#elementsOf(trueOnes)) {
          const atom = atoms[Number(position) - 1];
          this.#set(this.#sourceAt, bits[atom]?.bit);
          const step = steps.get(atom);
          if (step !== undefined) this.#enabled.push(step);
        }
      this.#set(this.#sourceAt, which);
    });
  }

  /** Evaluates atoms of a group, and gives the group up if that fails or takes more than `maxTicks`. */
  #attempt(which: Group, maxTicks: number, evaluate: () => void): void {
    const before = ticksSpent();
    try {
      if (abandonAfter(maxTicks / ticksPerSecond, () => [evaluate()]) === undefined) this.#giveUp(which);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      this.#giveUp(which);
    }
    this.#spent += ticksSpent() - before;
  }

  #elementsOf(trueOnes: Expr): State {
    spend(ticks.state);
    const set = this.#evaluator.state(trueOnes, this.#source);
    invariant(typeof set === "object" && set.kind === "set", "a filter gives a set");
    return set.elements;
  }

  #giveUp(which: Group): void {
    this.#hasFailed[which] = true;
    if (which === group.required) this.#enabled.length = 0;
    this.#edges.set(this.#sourceAt, this.#edges.at(this.#sourceAt) & ~(1 << which));
  }

  /** Appends words of zeros, and returns the offset of the first. */
  #append(words: number): number {
    for (let i = 0; i < words; i++) this.#edges.push(0);
    return this.#edges.length - words;
  }

  #set(offset: number, bit: number | undefined): void {
    invariant(bit !== undefined, "an atom that is decided has a bit");
    const at = offset + (bit >> 5);
    this.#edges.set(at, this.#edges.at(at) | (1 << bit));
  }
}
