import type { Trend } from "../../eval/verdict/report.ts";
import { tuning } from "../../runtime/index.ts";

/** Records the sizes of the levels of a breadth-first search, and forecasts the total number of states from them. */
export class LevelSizes {
  /** The number of states in the first 0, 1, 2, ... levels. */
  readonly #totals: number[] = [0];
  /** The greatest mean size of a window of levels so far. */
  #peak = 0;
  /** The number of levels at the end of that window. */
  #peakAt = 0;

  /** Records the next level. */
  add(size: number): void {
    this.#totals.push(this.total + size);
    const mean = this.#mean(this.#count);
    if (mean > this.#peak) [this.#peak, this.#peakAt] = [mean, this.#count];
  }

  /** Forecasts the number of reachable states. The level sizes of a finite model are roughly bell-shaped, so their growth
   *  rate is taken to keep falling as it does now, and at least to reach zero at twice the depth. That is optimistic
   *  while the levels grow. Null: there are too few levels, or they have long been tiny and steady, as under an endless
   *  counter. `next`: an estimate of a level that is not complete yet. */
  forecast(next?: number): { readonly states: number; readonly trend: Trend } | null {
    if (next === undefined) return this.#forecast();
    this.#totals.push(this.total + next);
    const found = this.#forecast();
    this.#totals.pop();
    return found;
  }

  #forecast(): ReturnType<LevelSizes["forecast"]> {
    const { steadyLevels, tinyLevel, tolerance, slowing } = tuning.forecast;
    const [count, width, recent] = [this.#count, this.#width, this.#mean(this.#count)];
    if (count < 2) return null;
    const last = this.total - this.#totals[count - 1];
    if (last === 0) return { states: this.total, trend: "converging" };
    const isSteady = count > steadyLevels && Math.abs(Math.log(recent / this.#mean(count - 2 * width))) < tolerance;
    if (isSteady && recent <= tinyLevel) return null;
    const rate = this.#rate(count);
    const measured = count < 4 * width ? 0 : (this.#rate(count - 2 * width) - rate) / (2 * width);
    const minFall = Math.max(Math.abs(rate), 1 / count) / count;
    const fall = Math.max(measured, minFall);
    // an infinite model may start wide and then grow from a few states, so an early peak does not count
    const half = Math.ceil(count / 2);
    const isConverging = recent < (1 - tolerance) * (this.#peakAt >= half ? this.#peak : this.#mean(half));
    const size = Math.min(last, recent * Math.exp((rate * (width - 1)) / 2));
    return {
      states: Math.ceil(this.total + size * bellArea(rate - fall * (width - 0.5), fall)),
      trend: isConverging ? "converging" : measured > slowing * minFall ? "slowing" : "growing",
    };
  }

  get #count(): number {
    return this.#totals.length - 1;
  }

  get total(): number {
    return this.#totals[this.#count];
  }

  /** Levels are averaged in windows, since neighbours can differ severalfold. */
  get #width(): number {
    return Math.max(1, Math.round(this.#count * tuning.forecast.window));
  }

  /** Returns the mean size of the window that ends after `end` levels. */
  #mean(end: number): number {
    return (this.#totals[end] - this.#totals[end - this.#width]) / this.#width;
  }

  /** Returns the logarithm of the growth per level, between the previous window and the one that ends at `end`. */
  #rate(end: number): number {
    return Math.log(this.#mean(end) / this.#mean(end - this.#width)) / this.#width;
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
