import type { Forecast } from "../../semantics/verdict/report.ts";
import type { Checkpoint } from "./checkpoint/checkpoint.ts";
import type { Expansion } from "./expansion/expansion.ts";
import { LevelSizes } from "./level-sizes.ts";
import type { StateStore } from "./store/state-store.ts";

/** Within a level, the next one is extrapolated from at least this part of it. */
const minPart = 0.25;

/** Forecasts the rest of a breadth-first search from the sizes of its levels. A checkpoint loses the earlier ones. */
export class SearchForecast {
  readonly #levels = new LevelSizes();
  readonly #store: StateStore;
  readonly #expansion: Expansion;
  readonly #saved: Checkpoint | null;

  constructor(store: StateStore, expansion: Expansion, saved: Checkpoint | null) {
    this.#store = store;
    this.#expansion = expansion;
    this.#saved = saved;
  }

  /** Records the level that the store has just begun. */
  addLevel(): void {
    this.#levels.add(this.#store.queued);
  }

  /** The factor by which the levels have lately grown. */
  get growth(): number {
    const { growth } = this.#levels;
    return growth === 1 ? (this.#saved?.growth ?? 1) : growth;
  }

  /** Whether no end is in sight. */
  get isGrowing(): boolean {
    return (this.#levels.forecast()?.trend ?? "growing") === "growing";
  }

  /** The final number of states, or Infinity. */
  get expectedTotal(): number {
    return this.#saved === null ? this.#levels.expectedTotal : Infinity;
  }

  /** Returns the states of so many more levels. The first is the current one, which ends after `levelEnd` expanded states. */
  statesFor(levels: number, levelEnd: number): number {
    const { distinct, expanded } = this.#expansion.tools.facts.shared;
    // during a round, the store lacks the states of that round
    const inLevel = Math.max(1, this.#store.current.size, levelEnd - expanded);
    const queued = Math.max(inLevel, distinct - expanded);
    // as if the levels went on growing as they do
    const within = levels === 1 ? inLevel : levels * queued * Math.max(1.01, this.growth) ** (levels - 1);
    const forecast = (this.#levels.forecast()?.states ?? 0) - expanded;
    return Math.max(inLevel, Math.min(forecast, within));
  }

  /** Returns the forecast to report after a level. Within one it would depend on timing, except in the compiled search, and
   *  while one thread expands the initial states, which may be most of all. Undefined: there is nothing new. */
  toReport(steps: number, isLevelDone: boolean): Forecast | null | undefined {
    const { distinct, expanded } = this.#expansion.tools.facts.shared;
    const { total, last } = this.#levels;
    const inLevel = expanded - (total - last);
    const isFirst = steps === 0 && inLevel > 0 && this.#expansion.rate === null;
    const isFarEnough = this.#expansion.compiled !== undefined && inLevel >= minPart * last;
    if (this.#saved !== null || !(isLevelDone || isFirst || (isFarEnough && inLevel > 0))) return undefined;
    const size = isLevelDone ? this.#store.queued : last;
    const atStart = isFirst && !isLevelDone ? null : this.#levels.forecast();
    const partial = isLevelDone ? null : this.#levels.forecast(((distinct - total) * size) / inLevel);
    // the first states of a level have few duplicates among their successors, so a part may only lower the forecast
    const found = partial !== null && partial.states < (atStart?.states ?? Infinity) ? partial : atStart;
    if (found === null) return null;
    const seconds = (Math.max(found.states, distinct) - expanded) * this.#expansion.secondsPerState;
    return { ...found, seconds, threads: this.#expansion.threadsFor(size) };
  }
}
