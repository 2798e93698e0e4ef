import type { Trend } from "../../semantics/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";

/** The fraction of all levels that is averaged in one window. */
const windowShare = 1 / 6;

/** Windows whose sizes differ by less than this fraction count as equal. */
const tolerance = 0.05;

/** Wider steady levels may belong to a large finite model, and are forecast to go on for as long again. */
const tinyLevel = 100;

/** The growth of an infinite model slows down too: by twice the least rate, if it is polynomial. */
const slowing = 3;

/** Records the sizes of the levels of a breadth-first search, and forecasts the total number of states from them. */
export class LevelSizes {
  /** The number of states in the first 0, 1, 2, ... levels. */
  readonly #totals: number[] = [0];
  /** The greatest mean size of a window of levels so far. */
  #peak = 0;
  /** The number of levels at the end of that window. */
  #peakAt = 0;

  /** Records the next level. */
  add(lastSize: number): void {
    this.#totals.push(this.total + lastSize);
    const mean = this.#windowMean(this.#levelCount);
    if (mean > this.#peak) [this.#peak, this.#peakAt] = [mean, this.#levelCount];
  }

  /** Forecasts the number of reachable states. `next` is an estimate of a level that is not complete yet.
   *
   *  The level sizes of a finite model are roughly bell-shaped. So their growth rate is assumed to keep falling as it
   *  does now, and to reach zero at twice the depth at the latest. That is optimistic while the levels grow.
   *
   *  Returns null if there are too few levels, or if they have long been tiny and steady, as under an endless
   *  counter. */
  forecast(next?: number): { readonly states: number; readonly trend: Trend } | null {
    if (next === undefined) return this.#forecast();
    this.#totals.push(this.total + next);
    const found = this.#forecast();
    this.#totals.pop();
    return found;
  }

  #forecast(): ReturnType<LevelSizes["forecast"]> {
    const { steadyLevels } = tuning.forecast;
    const [count, width, recentMean] = [this.#levelCount, this.#windowWidth, this.#windowMean(this.#levelCount)];
    if (count < 2) return null;
    const { last } = this;
    if (last === 0) return { states: this.total, trend: "converging" };
    const isSteady =
      count > steadyLevels && Math.abs(Math.log(recentMean / this.#windowMean(count - 2 * width))) < tolerance;
    if (isSteady && recentMean <= tinyLevel) return null;
    const rate = this.#growthRate(count);
    // the fall of the growth rate per level, measured over two windows
    const measuredFall = count < 4 * width ? 0 : (this.#growthRate(count - 2 * width) - rate) / (2 * width);
    const minFall = Math.max(Math.abs(rate), 1 / count) / count;
    const fall = Math.max(measuredFall, minFall);
    // an infinite model may start wide and then grow from a few states, so an early peak does not count
    const half = Math.ceil(count / 2);
    const isConverging = recentMean < (1 - tolerance) * (this.#peakAt >= half ? this.#peak : this.#windowMean(half));
    // the size of the last level, smoothed; the remaining levels are multiples of it
    const lastSize = Math.min(last, recentMean * Math.exp((rate * (width - 1)) / 2));
    return {
      states: Math.ceil(this.total + lastSize * bellArea(rate - fall * (width - 0.5), fall)),
      trend: isConverging ? "converging" : measuredFall > slowing * minFall ? "slowing" : "growing",
    };
  }

  /** The forecast of the states, or Infinity while the levels grow. It equals `total` only after an empty level. */
  get expectedTotal(): number {
    if (this.last === 0) return this.total;
    const { states = Infinity, trend = "growing" } = this.#forecast() ?? {};
    return trend === "growing" ? Infinity : Math.max(states, this.total + 1);
  }

  /** The factor by which the levels have lately grown; 1 if there are too few. */
  get growth(): number {
    return this.#levelCount < 2 ? 1 : Math.exp(this.#growthRate(this.#levelCount));
  }

  get #levelCount(): number {
    return this.#totals.length - 1;
  }

  get total(): number {
    return this.#totals[this.#levelCount];
  }

  /** The size of the last level; 0 if there is none. */
  get last(): number {
    return this.total - (this.#totals.at(-2) ?? 0);
  }

  /** Levels are averaged in windows, since neighbours can differ severalfold. */
  get #windowWidth(): number {
    return Math.max(1, Math.round(this.#levelCount * windowShare));
  }

  /** Returns the mean size of the window that ends after `end` levels. */
  #windowMean(end: number): number {
    return (this.#totals[end] - this.#totals[end - this.#windowWidth]) / this.#windowWidth;
  }

  /** Returns the logarithm of the growth per level, between the previous window and the one that ends at `end`. */
  #growthRate(end: number): number {
    return Math.log(this.#windowMean(end) / this.#windowMean(end - this.#windowWidth)) / this.#windowWidth;
  }
}

/** Sums exp(rate t - fall t^2 / 2) over t = 1, 2, ..., in strides that are small beside the width of the bell. */
function bellArea(rate: number, fall: number): number {
  const stride = Math.max(1, Math.floor(0.1 / Math.sqrt(fall)));
  let area = 0;
  for (let t = stride; area < Number.MAX_SAFE_INTEGER; t += stride) {
    const height = Math.exp(rate * t - (fall * t * t) / 2);
    area += stride * height;
    if (height < 0.001) break;
  }
  return Math.min(area, Number.MAX_SAFE_INTEGER);
}
