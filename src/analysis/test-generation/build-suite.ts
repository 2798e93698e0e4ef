// Selects the tests of the criterion "all" by a greedy set cover, and gives the remaining steps to diverse walks.
import { hashOf, sameState } from "../../core/value/state-map.ts";
import { checkpoint, tuning } from "../../runtime/index.ts";
import type { Choice } from "./choose-few.ts";
import type { Generation } from "./generation.ts";
import type { Goal } from "./goal.ts";
import { type Edge, type StateNode, statesOf, stepsTo } from "./state-graph.ts";

export interface SuiteSize {
  readonly maxSteps: number;
  readonly maxTests: number;
  /** Walks are added until the suite has so many steps, or they find no new step. */
  readonly wantedSteps: number;
}

/** Returns tests for the goals, then for the outcomes, and then walks. After the budget is spent, it takes no new
 *  step, and still selects among the behaviours that the tracker has. */
export async function buildSuite(generation: Generation, size: SuiteSize): Promise<readonly Choice[]> {
  const { tracker, stepper, budget } = generation;
  const suite = new Suite(generation, size);
  const observed = (steps: readonly Edge[]): readonly Edge[] => {
    const retaken = steps[0].to.observed === undefined ? stepper.retakeAll(statesOf(steps)) : null;
    // a step keeps the inner action for which it has covered its goals
    const paths = steps.map((edge) => tracker.names.variantsOf(edge)[0].path);
    return retaken?.map((edge, i) => (paths[i] === undefined ? edge : { ...edge, path: paths[i] })) ?? steps;
  };
  const behaviours = [
    ...tracker.found.values(),
    ...[...new Set(tracker.outcomes.values())].map((edge) => stepsTo([edge])),
  ];
  const candidates = behaviours.map((steps) => ({
    steps: observed(steps),
    covers: tracker.coveredBy(steps, () => false),
  }));
  while (suite.addBestOf(candidates)) if (budget.due) await checkpoint(budget.signal);
  for (let failures = 0; failures < tuning.tests.suite.tries && suite.wantsWalks;) {
    failures = suite.addWalk() ? 0 : failures + 1;
    if (budget.due) await checkpoint(budget.signal);
  }
  return suite.tests.toSorted((a, b) => a.steps.length - b.steps.length);
}

/** Returns the distinct outcomes of some steps. */
export const outcomesOf = (steps: readonly Edge[]): ReadonlySet<number> =>
  new Set(steps.flatMap(({ to }) => [...(to.observed?.outcomes ?? [])]));

const hashOfStep = ({ from, action, to }: Edge): number =>
  hashOf([...from.values, action.name, ...action.arguments.map(({ value }) => value), ...to.values]);

/** Returns the item with the greatest score; undefined if none is positive. */
function bestOf<T>(items: readonly T[], scoreOf: (item: T) => number): T | undefined {
  const scores = items.map(scoreOf);
  const best = scores.reduce((a, b) => Math.max(a, b), 0);
  return best > 0 ? items[scores.indexOf(best)] : undefined;
}

class Suite {
  readonly tests: Choice[] = [];
  readonly #generation: Generation;
  readonly #size: SuiteSize;
  #steps = 0;
  readonly #covered = new Set<Goal>();
  /** For each outcome, the number of distinct steps that have it. */
  readonly #counts = new Map<number, number>();
  readonly #taken = new Set<number>();

  constructor(generation: Generation, size: SuiteSize) {
    this.#generation = generation;
    this.#size = size;
  }

  get wantsWalks(): boolean {
    return this.#room > 0 && this.#steps < this.#size.wantedSteps && this.#hasTime;
  }

  /** The maximum number of steps of the next test. */
  get #room(): number {
    const { maxSteps, maxTests } = this.#size;
    return this.tests.length < maxTests ? Math.min(this.#generation.length, maxSteps - this.#steps) : 0;
  }

  get #hasTime(): boolean {
    return this.#generation.budget.spent() === null;
  }

  /** Adds the longest behaviour with a new witness or, failing that, a new goal, since it covers others on its way. Else
   *  it adds the one with the most new outcomes for its length. Returns false if none that fits has any of these. */
  addBestOf(candidates: readonly Choice[]): boolean {
    const fitting = candidates.filter(({ steps }) => steps.length <= this.#room);
    const longestWith = (isWanted: (goal: Goal) => boolean): Choice | undefined =>
      bestOf(fitting, ({ steps, covers }) => (covers.some(isWanted) ? steps.length : 0));
    const { maxSteps, maxTests } = this.#size;
    const essential = Math.min(maxSteps, maxTests) < Infinity ? this.#generation.tracker.essential : null;
    const best =
      longestWith((goal) => goal.kind === "witness" && !this.#covered.has(goal)) ??
      longestWith((goal) => essential?.has(goal) === true && !this.#covered.has(goal)) ??
      longestWith((goal) => !this.#covered.has(goal)) ??
      bestOf(fitting, ({ steps }) => this.#newOutcomes(steps) / (steps.length + tuning.tests.suite.testCost));
    if (best === undefined) return false;
    const covers = [...best.covers, ...this.#goalsOf(best.steps)];
    const open = [...this.#generation.tracker.found].filter(
      ([goal]) => !this.#covered.has(goal) && !covers.includes(goal),
    );
    const lengths = open.map(([, steps]) => steps.length).sort((a, b) => b - a);
    const testsLeft = maxTests - this.tests.length - 1;
    const reserved = lengths.slice(0, testsLeft).reduce((sum, length) => sum + length, 0);
    // with a limited number of tests, the steps that one leaves unused are lost
    const fillsRoom = maxTests < Infinity;
    const room = Math.min(this.#room, maxSteps - this.#steps - reserved);
    const steps = this.#extended(best.steps, room);
    const rest = fillsRoom ? this.#diverseWalk(steps[steps.length - 1].to, room - steps.length) : [];
    this.#add([...steps, ...rest], covers);
    return true;
  }

  /** Continues a behaviour while a few more steps bring new outcomes, which is cheaper than a test of their own. */
  #extended(start: readonly Edge[], room: number): readonly Edge[] {
    const { lookahead, continuations } = tuning.tests.suite;
    const steps: Edge[] = [];
    for (let more: readonly Edge[] | undefined = start; more !== undefined;) {
      for (const edge of more) steps.push(this.#take(edge));
      const { to } = steps[steps.length - 1];
      const walks = Array.from({ length: continuations }, () =>
        this.#walk(to, Math.min(lookahead, room - steps.length)),
      );
      const prefixes = walks.flatMap((walk) => walk.map((_, i) => walk.slice(0, i + 1)));
      more = bestOf(prefixes, (prefix) => this.#newOutcomes(prefix) / prefix.length);
    }
    return steps;
  }

  /** Adds a walk from an initial state. Returns false if it has found no new step. */
  addWalk(): boolean {
    const start = this.#generation.stepper.random(null);
    const steps =
      start === null ? [] : this.#diverseWalk(start, Math.min(this.#room, this.#size.wantedSteps - this.#steps));
    if (steps.length > 0) this.#add(steps, []);
    return steps.length > 0;
  }

  /** Takes the rarest of a few random steps each time, and returns the walk up to its last new step. */
  #diverseWalk(start: StateNode, room: number): readonly Edge[] {
    const { tries, walkLength } = tuning.tests.suite;
    const { length } = this.#generation;
    const maxSteps = Math.min(room, length < Infinity ? length : walkLength);
    const steps: Edge[] = [];
    let useful = 0;
    for (let failures = 0; steps.length < maxSteps && failures < tries;) {
      const from = steps.at(-1)?.to ?? start;
      const options = Array.from({ length: tries }, () => this.#walk(from, 1)).flat();
      const moving = options.filter(({ to }) => !sameState(from.values, to.values));
      const edge = bestOf(moving, (one) => this.#rarity(one)) ?? moving.at(0);
      failures = edge === undefined ? failures + 1 : 0;
      if (edge === undefined) continue;
      if (this.#rarity(edge) > 0) useful = steps.length + 1;
      steps.push(this.#take(edge));
    }
    return steps.slice(0, useful);
  }

  #walk(from: StateNode, length: number): readonly Edge[] {
    const edge = length > 0 && this.#hasTime ? this.#generation.stepper.random(from)?.parent : null;
    return edge ? [edge, ...this.#walk(edge.to, length - 1)] : [];
  }

  #newOutcomes(steps: readonly Edge[]): number {
    const found = new Set<number>();
    for (const { to } of steps)
      for (const one of to.observed?.outcomes ?? []) if (!this.#counts.has(one)) found.add(one);
    return found.size;
  }

  /** Scores a step by its rarest outcome; 0 if the suite has the step already. */
  #rarity(edge: Edge): number {
    if (this.#taken.has(hashOfStep(edge))) return 0;
    return 1 / (1 + Math.min(...[...outcomesOf([edge])].map((outcome) => this.#counts.get(outcome) ?? 0)));
  }

  #take(edge: Edge): Edge {
    const isNew = !this.#taken.has(hashOfStep(edge));
    this.#taken.add(hashOfStep(edge));
    for (const outcome of outcomesOf([edge]))
      this.#counts.set(outcome, (this.#counts.get(outcome) ?? 0) + Number(isNew));
    return edge;
  }

  #goalsOf(steps: readonly Edge[]): readonly Goal[] {
    return this.#generation.tracker.coveredBy(steps, () => this.#hasTime);
  }

  #add(steps: readonly Edge[], known: readonly Goal[]): void {
    const covers = [...new Set([...known, ...this.#goalsOf(steps)])];
    for (const goal of covers) this.#covered.add(goal);
    this.tests.push({ steps, covers });
    this.#steps += steps.length;
  }
}
