/** Failed polls in a row that make an outage: workers need a poll of their own to return after a server restart. */
const maxFailedPolls = 3;

/** Tracks whether a queue can answer jobs. An outage begins after several failed polls in a row, and ends with the next
 *  successful one; both are reported once. */
export class Availability {
  readonly #note: (text: string) => void;
  /** The callers of `whenUnavailable` that wait for the next outage. */
  readonly #waiting: ((reason: string) => void)[] = [];
  /** The number of polls that have failed in a row. */
  #failures = 0;
  #outage: string | null = null;

  constructor(note: (text: string) => void) {
    this.#note = note;
  }

  /** The reason of the current outage, or null. */
  get outage(): string | null {
    return this.#outage;
  }

  /** Resolves with the reason as soon as there is an outage. */
  whenUnavailable(): Promise<string> {
    return new Promise((resolve) => (this.#outage === null ? this.#waiting.push(resolve) : resolve(this.#outage)));
  }

  /** Records a successful poll. */
  succeed(): void {
    if (this.#outage !== null) this.#note("The queue is available again.");
    this.#failures = 0;
    this.#outage = null;
  }

  /** Records a failed poll. */
  fail(reason: string): void {
    if (++this.#failures !== maxFailedPolls) return;
    this.#outage = reason;
    this.#note(`The queue is unavailable: ${reason}.`);
    for (const resolve of this.#waiting.splice(0)) resolve(reason);
  }
}
