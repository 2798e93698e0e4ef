import { tuning, workwatch } from "../../../runtime/index.ts";
import type { Instance } from "./instance.ts";
import { NoveltySearch } from "./novelty-search.ts";
import { priorityWalk } from "./priority-walks.ts";
import { type Sample, type State, stateOf } from "./sample.ts";

/** Walks may restart from the first so many states of earlier walks. */
const earlySteps = 25;

/** Samples the states of one instance, by walks under random priorities and by novelty search in turn. */
export class Explorer {
  readonly instance: Instance;
  readonly #sample: Sample;
  readonly #novelty: NoveltySearch;
  /** States from which walks may start, besides the initial ones. */
  readonly #starts: State[];
  /** The walks since the last new state. */
  #idleWalks = 0;

  /** `seeds` are states of the instance, each after its parent. */
  constructor(sample: Sample, instance: Instance, seeds: readonly State[] = []) {
    this.instance = instance;
    this.#sample = sample;
    this.#novelty = new NoveltySearch(sample);
    this.#starts = seeds.filter((state) => sample.add(state));
    for (const state of this.#starts.slice(0, tuning.inference.sample.seeds)) this.#novelty.offer(state);
  }

  /** Whether more work is unlikely to find a new state. */
  get isExhausted(): boolean {
    return this.#idleWalks >= tuning.lemmas.idleWalks && this.#novelty.isExhausted;
  }

  /** Samples for about so many work seconds, or until the sample has grown by `maxStates`. */
  grow(seconds: number, maxStates: number): void {
    const worked = workwatch();
    const { states } = this.#sample;
    const { length } = states;
    const { walkShare } = tuning.inference.sample;
    const mayGoOn = (share: number): boolean =>
      worked() < share * seconds && states.length - length < share * maxStates;
    const walkUntil = (share: number): void => {
      while (mayGoOn(share) && this.#idleWalks < tuning.lemmas.idleWalks) this.#walk();
    };
    walkUntil(walkShare);
    while (mayGoOn(1) && !this.#novelty.isExhausted) this.#novelty.advance();
    walkUntil(1);
  }

  #walk(): void {
    const { random, states } = this.#sample;
    const { length } = states;
    const values = this.#starts.length === 0 || random.below(3) > 0 ? this.instance.initial() : null;
    const start =
      values === null ? this.#starts[random.below(this.#starts.length)] : stateOf(values, this.instance, null);
    const path = start === undefined ? [] : [start, ...priorityWalk(this.#sample, start)];
    if (start !== undefined) this.#sample.add(start);
    for (const [i, state] of path.entries()) {
      this.#novelty.offer(state);
      if (i < earlySteps && random.below(10) === 0) this.#starts.push(state);
    }
    this.#idleWalks = states.length > length ? 0 : this.#idleWalks + 1;
  }
}
