// NOTE(set-up): the forecast of an encoding decides how much the race lends. A set-up that is nearly finished gets more
// time, whatever it has cost. One that chases new values gets less work, since its circuit would be stale at once.
import { tuning } from "../../../runtime/index.ts";
import type { Obstacle } from "../../shared/states/counters.ts";
import type { Instances } from "./circuit/circuit-request.ts";
import type { Feature } from "./features.ts";

/** Follows the encodings of one search by their counted work. */
export class EncodingProgress {
  /** The work of the last encoding, finished or not. */
  last = 0;
  /** Why the set-up makes no progress; null while it does. */
  stall: Obstacle | null = null;
  readonly #worked: () => number;
  /** The start of the running encoding, and that of its instances of Next; its instances left, and its features. */
  #started: number | null = null;
  #nextStarted = 0;
  #left = 0;
  #features = 0;
  /** The work of its remaining instances, at the average of the others; null while too few are done. */
  #forecast: number | null = null;
  /** The work of the last finished encoding, and that of those which were abandoned since. */
  #finished: number | null = null;
  #abandoned = 0;
  /** Describes the variable whose values were still growing fast when the last walks ended. */
  #growth: Obstacle | null = null;

  constructor(worked: () => number) {
    this.#worked = worked;
  }

  /** The expected work until the next circuit; infinite if nothing is known. */
  get workLeft(): number {
    if (this.stall !== null) return Infinity;
    if (this.#finished === null || this.#abandoned > 0) return this.#forecast ?? Infinity;
    return Math.max(this.#finished - this.#spent, this.#forecast ?? 0);
  }

  get #spent(): number {
    return this.#started === null ? 0 : this.#worked() - this.#started;
  }

  /** `halfway` is the number of features in the middle of the walks. After an encoding that was abandoned or has
   *  stalled, all features count that are newer than it. */
  noteWalks(all: readonly Feature[], halfway: number): void {
    const late = all.slice(this.#abandoned > 0 || this.stall !== null ? this.#features : halfway);
    if (late.length <= tuning.compiled.encoding.stall.newFeatures * all.length) {
      this.#growth = this.stall = null;
      return;
    }
    const byVariable = [...Map.groupBy(late, ({ slot }) => slot.variable)];
    const [[{ name, span }]] = byVariable.sort(([, a], [, b]) => b.length - a.length);
    const reason = `${name} keeps taking new values, so compiling makes no progress`;
    this.#growth = { reason, span, remedy: "bound the counters and identifiers in it" };
  }

  begin(features: number): void {
    this.#features = features;
    this.#started = this.#nextStarted = this.#worked();
    this.#left = 0;
  }

  /** Records a finished part, and returns the work that the others need at least; 0 if that is unknown. */
  advance({ done, left }: Instances): number {
    const { minInstances, share } = tuning.compiled.encoding.forecast;
    if (done === 0 && left !== this.#left) this.#nextStarted = this.#worked();
    this.#left = left;
    if (done === 0) return 0;
    const forecast = ((this.#worked() - this.#nextStarted) * left) / done;
    if (done >= Math.min(minInstances, left)) this.#forecast = forecast;
    this.#detectStall(share * forecast);
    return done >= minInstances ? share * forecast : 0;
  }

  end(hasCircuit: boolean): void {
    this.last = this.#spent;
    // the part at which it was abandoned may need much more
    if (!hasCircuit) this.#detectStall(2 * this.last);
    if (hasCircuit) this.#finished = this.last;
    this.#abandoned = hasCircuit ? 0 : this.#abandoned + this.last;
    this.#started = this.#forecast = null;
  }

  /** Early forecasts can be ten times too high, so the work that was really spent has to confirm them. */
  #detectStall(workLeft: number): void {
    if (Math.min(this.#abandoned + this.#spent, workLeft) >= tuning.compiled.encoding.stall.seconds)
      this.stall ??= this.#growth;
  }
}
