// NOTE(set-up): an encoding that chases new values gets less work, since its circuit would be stale at once. It has
// *stalled* if it has taken long without a circuit, its instances so far forecast as much again, and the features still grow.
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
  /** Whether an encoding has got through a third of the instances of Next. */
  isAdvanced = false;
  /** The number of features at the start of the last encoding. */
  features = 0;
  readonly #worked: () => number;
  /** The start of the running encoding, and that of its instances of Next; and its instances left. */
  #started: number | null = null;
  #nextStarted = 0;
  #left = 0;
  /** The work of the encodings that were abandoned since the last circuit. */
  #abandoned = 0;
  /** Describes the variable whose values were still growing fast when the last walks ended. */
  #growth: Obstacle | null = null;

  constructor(worked: () => number) {
    this.#worked = worked;
  }

  /** The least work that the next encoding is expected to need. */
  get next(): number {
    return this.#abandoned > 0 ? 2 * this.last : this.last;
  }

  /** Whether the features were still growing fast when the last walks ended. */
  get isGrowing(): boolean {
    return this.#growth !== null;
  }

  get #spent(): number {
    return this.#started === null ? 0 : this.#worked() - this.#started;
  }

  /** `halfway` is the number of features in the middle of the walks. After an encoding that was abandoned or has
   *  stalled, all features count that are newer than it. */
  noteWalks(all: readonly Feature[], halfway: number): void {
    const late = all.slice(this.#abandoned > 0 || this.stall !== null ? this.features : halfway);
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
    this.features = features;
    this.#started = this.#nextStarted = this.#worked();
    this.#left = 0;
  }

  /** Records a finished part. The other instances are expected to need a share of the average work. */
  advance({ done, left }: Instances): void {
    if (done === 0 && left !== this.#left) this.#nextStarted = this.#worked();
    this.#left = left;
    if (done === 0) return;
    this.isAdvanced ||= 2 * done >= left;
    const forecast = ((this.#worked() - this.#nextStarted) * left) / done;
    this.#detectStall(tuning.compiled.encoding.stall.forecastShare * forecast);
  }

  end(hasCircuit: boolean): void {
    this.last = this.#spent;
    // the part at which it was abandoned may need much more
    if (!hasCircuit) this.#detectStall(2 * this.last);
    this.#abandoned = hasCircuit ? 0 : this.#abandoned + this.last;
    this.#started = null;
  }

  /** Early forecasts can be ten times too high, so the work that was really spent has to confirm them. */
  #detectStall(workLeft: number): void {
    if (Math.min(this.#abandoned + this.#spent, workLeft) >= tuning.compiled.encoding.stall.seconds)
      this.stall ??= this.#growth;
  }
}
