import type { Span } from "../../base/span.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import type { TraceState } from "../../core/trace/index.ts";
import { makeInteger, type Value } from "../../core/value/index.ts";
import { sameState } from "../../core/value/state-map.ts";
import {
  type Choices,
  createLevelled,
  EvaluationError,
  Judge,
  type Levelled,
  witnessesIn,
} from "../../semantics/evaluator/index.ts";
import { spend, ticks, tuning } from "../../runtime/index.ts";
import { isLimitOfEvaluation, throwError } from "./evaluation-limits.ts";
import type { WithNext } from "./goal.ts";
import { openOutcomes } from "./open-outcomes.ts";
import { OutcomeProbes, type Passage } from "./outcome-probes.ts";
import { CandidateSampler, ScriptedSampler } from "./samplers.ts";
import {
  argumentsOf,
  type Edge,
  isCallOf,
  newNode,
  type ObservedNode,
  type StateNode,
  stepsTo,
} from "./state-graph.ts";
import type { Target } from "./target-steps.ts";

/** The elements that a random step tries. */
const maxChoices = 4096;

/** A successor, before it is observed. */
interface Found {
  readonly values: readonly Value[];
  readonly choices: Choices;
  readonly action: string;
}

type IsWanted = (values: readonly Value[], action: string) => boolean;

/** Returns the values that the step to a state may have chosen from wide sets. */
const candidatesOf = ({ values, action, witnesses = [] }: TraceState): readonly Value[] => [
  ...witnesses,
  ...witnessesIn([...argumentsOf(action), ...values]),
];

/**
 * Takes single steps of the spec's own Next within the constraints, stuttering ones included, and evaluates each again
 * under `OutcomeProbes`. From the state null, it takes an initial state. The methods return null if they find no step,
 * and throw `EvaluationError` for an error of the spec. Precondition: `isResumable`.
 */
export class ObservingStepper {
  readonly #problem: WithNext;
  readonly #sampler: CandidateSampler;
  readonly #searcher: Levelled;
  readonly #judge: Judge;
  readonly #probes: OutcomeProbes;
  readonly #script = new ScriptedSampler((value) => this.#probes.observed.route.at(-1)?.chosen.push(value));
  readonly #observer: Levelled;
  readonly #knownOutcomes = new Set<number>();

  constructor(problem: WithNext, seed: number, watched: ReadonlySet<Span>) {
    this.#problem = problem;
    this.#sampler = new CandidateSampler(Math.imul(seed, 0x85ebca6b)); // spreads consecutive seeds
    this.#searcher = createLevelled(problem.program, { sampler: this.#sampler });
    this.#judge = new Judge(problem, this.#searcher.evaluator);
    this.#probes = new OutcomeProbes(watched);
    this.#observer = createLevelled(problem.program, { sampler: this.#script, probes: this.#probes });
  }

  /** The outcomes that the expressions in the steps so far have not had. */
  get openOutcomes(): readonly Target[] {
    const evaluated = [...this.#probes.examples].filter(([, examples]) => examples.size > 0);
    return evaluated.flatMap(([expr, examples]) => openOutcomes(expr, [...examples.values()]));
  }

  /** Returns a random item; undefined if there is none. */
  pick<T>(items: readonly T[]): T | undefined {
    return items.at(this.#sampler.below(items.length));
  }

  /** Takes a random step. Half of those with a wide choice are then moved to the boundary of a comparison. */
  random(from: StateNode | null): ObservedNode | null {
    this.#sampler.begin(maxChoices);
    const node = this.#step(from, () => true);
    return (node !== null && this.#sampler.below(2) === 0 && this.#toBoundary(from, node)) || node;
  }

  /** Takes the steps of a behaviour that another search has found. */
  retakeAll(states: readonly TraceState[]): readonly Edge[] | null {
    let last: StateNode | null = null;
    for (const state of states) {
      last = this.#retake(last, state);
      if (last === null) return null;
    }
    const edge = last?.parent ?? this.random(last)?.parent; // a test has at least one step
    return edge ? stepsTo([edge]) : null;
  }

  /** Returns the path through Init or Next to each state of a behaviour; null if some step is not found again. */
  routesTo(states: readonly TraceState[]): readonly (readonly Passage[])[] | null {
    const nodes: ObservedNode[] = [];
    for (const state of states) {
      const node = this.#retake(nodes.at(-1) ?? null, state);
      if (node === null) return null;
      nodes.push(node);
    }
    return nodes.map(({ observed }) => observed.route);
  }

  /**
   * Like `retakeAll`, but ignores the labels. If the last step is one of `action`, a part of Next in `program`, it also
   * returns each step with the same choices and successor, so that one of them is the action's.
   */
  retakeVia(states: readonly TraceState[], program: Program, action: Expr | null): readonly Edge[] {
    const unlabelled = states.map((state) => ({ values: state.values, action: null, witnesses: candidatesOf(state) }));
    const steps = this.retakeAll(unlabelled) ?? [];
    const last = steps.at(-1);
    if (action === null || last === undefined) return steps;
    this.#sampler.begin(Infinity, [...candidatesOf(states[states.length - 1]), ...witnessesIn(last.from.values)]);
    const choices = this.#choicesOf(program, action, last);
    if (choices === null) return steps;
    this.#sampler.repeat(choices, 0);
    const nodes = [...this.#steps(last.from, (state) => sameState(state, last.to.values), Infinity)];
    return [...steps, ...nodes.flatMap(({ parent }) => parent ?? [])];
  }

  /** Returns the choices with which `action` leads from one state of a step to the other. */
  #choicesOf(program: Program, action: Expr, { from, to }: Edge): Choices | null {
    const { evaluator, atLevel } = createLevelled(program, { sampler: this.#sampler });
    let choices: Choices | null = null;
    atLevel(from.depth + 1);
    try {
      evaluator.visitSuccessors(action, from.values, (state) => {
        if (!sameState(state, to.values)) return;
        choices = this.#sampler.recorded();
        this.#sampler.stop();
      });
    } catch (error) {
      // a path condition may evaluate what the spec does not
      if (!(error instanceof EvaluationError)) throw error;
    }
    return choices;
  }

  /** Tries the values that the state suggests, and then random ones. Several calls may have the same successor. */
  #retake(from: StateNode | null, state: TraceState): ObservedNode | null {
    const { values, action } = state;
    const isWanted: IsWanted = (other, name) => sameState(other, values) && (action === null || action.name === name);
    const isSameCall = ({ parent }: StateNode): boolean =>
      parent === null || action === null || isCallOf(parent.action, action.name, argumentsOf(action));
    const candidates = [...candidatesOf(state), ...witnessesIn(from?.values ?? [])];
    for (const given of [candidates, null]) {
      this.#sampler.begin(given === null ? tuning.guided.maxChoices : Infinity, given);
      for (const node of this.#steps(from, isWanted, action === null ? 1 : Infinity)) if (isSameCall(node)) return node;
    }
    return null;
  }

  /** Takes a step of guided search, which knows its choices. */
  repeat(from: StateNode | null, values: readonly Value[], choices: Choices): ObservedNode | null {
    this.#sampler.repeat(choices, 0);
    return (
      this.#step(from, (state) => sameState(state, values)) ??
      this.#retake(from, { values, action: null, witnesses: choices.values })
    );
  }

  /** Shifts an integer from a wide set by the difference in a comparison, give or take one. If that comparison is linear
   *  in the integer, with a factor of 1 or -1, it then is at its boundary. */
  #toBoundary(from: StateNode | null, { observed: { choices, wide, gaps } }: ObservedNode): ObservedNode | null {
    const index = this.pick(wide);
    if (index === undefined) return null;
    const [old, gap] = [choices.values[index], this.pick([...gaps])];
    if (gap === undefined || (typeof old !== "number" && typeof old !== "bigint")) return null;
    const shift = (this.#sampler.below(2) === 0 ? gap : -gap) + BigInt(this.#sampler.below(3) - 1);
    const values = choices.values.with(index, makeInteger(BigInt(old) + shift));
    this.#sampler.imitate({ ...choices, values }, tuning.guided.minChoices);
    return this.#step(from, () => true);
  }

  #step(from: StateNode | null, isWanted: IsWanted): ObservedNode | null {
    const [node = null] = this.#steps(from, isWanted, 1);
    return node;
  }

  /** Searches for `count` steps, and observes each when it is read. */
  *#steps(from: StateNode | null, isWanted: IsWanted, count: number): Generator<ObservedNode> {
    try {
      for (const found of this.#sampler.shuffled(this.#search(from, isWanted, count))) {
        const first = this.#observe(from, found);
        const known = this.#knownOutcomes.size;
        for (const outcome of first?.observed.outcomes ?? []) this.#knownOutcomes.add(outcome);
        // the parts of a constant are evaluated only once, and are not outcomes of the step
        const node = this.#knownOutcomes.size === known ? first : this.#observe(from, found);
        if (node !== null) yield node;
      }
    } catch (error) {
      if (!isLimitOfEvaluation(error)) throw error;
    }
  }

  #search(from: StateNode | null, isWanted: IsWanted, count: number): readonly Found[] {
    const { evaluator, atLevel } = this.#searcher;
    const level = from === null ? 0 : from.depth + 1;
    const found: Found[] = []; // an action composition is not sampled, and yields all its states
    const visit = (state: readonly Value[], label: number): void => {
      spend(ticks.state + state.length * ticks.variable);
      const [values, action] = [state.slice(), evaluator.labels[label].name];
      if (!isWanted(values, action)) return;
      atLevel(level + 1);
      const isAllowed = this.#judge.allowsState(values, throwError);
      atLevel(level);
      if (!isAllowed || (from !== null && !this.#judge.allowsStep(from.values, values, throwError))) return;
      found.push({ values, action, choices: this.#sampler.recorded() });
      if (found.length >= count) this.#sampler.stop();
    };
    spend(ticks.state);
    atLevel(level);
    if (from === null) evaluator.visitInitial(this.#problem.init, visit);
    else evaluator.visitSuccessors(this.#problem.next, from.values, visit);
    return found;
  }

  #observe(from: StateNode | null, { values, choices, action }: Found): ObservedNode | null {
    const { evaluator, atLevel } = this.#observer;
    const depth = from === null ? 0 : from.depth + 1;
    spend(ticks.explicitStep);
    this.#probes.begin(action);
    this.#script.follow(choices);
    atLevel(depth);
    const states =
      from === null
        ? evaluator.initialStates(this.#problem.init)
        : evaluator.successors(this.#problem.next, from.values);
    const state = states.find((one) => sameState(one.values, values));
    if (state === undefined) return null;
    const node = {
      ...newNode(values, depth),
      observed: { ...this.#probes.observed, choices, wide: this.#script.wide },
    };
    if (from === null || state.action === null) return node;
    this.#probes.compare(from.values, values);
    node.parent = { from, action: state.action, to: node };
    return node;
  }
}
