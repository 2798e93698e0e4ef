import { type Checkpoint, type Checkpoints, totalsOf } from "../disk/checkpoint.ts";

/** The one checkpoint of the two searches of a race. Invariant: it never goes back, unless it is `abandon`ed. */
export class SharedCheckpoints {
  readonly #checkpoints: Checkpoints;
  /** The expanded states of the latest checkpoint. */
  #expanded: number;

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints;
    this.#expanded = totalsOf(checkpoints.saved).expanded;
  }

  /** Returns the checkpoints of one search. `progress` gives its expanded states, or null while the other saves. */
  viewOf(progress: () => number | null, resumes: boolean): Checkpoints {
    const checkpoints = this.#checkpoints;
    const maySave = (): boolean => (progress() ?? -1) >= this.#expanded;
    const save = (write: () => Checkpoint): void => {
      checkpoints.save(write);
      this.#expanded = progress() ?? 0;
    };
    return {
      ...checkpoints,
      saved: resumes ? checkpoints.saved : null,
      isDue: () => maySave() && checkpoints.isDue(),
      save: (write) => (maySave() ? save(write) : undefined),
    };
  }

  /** Lets the next leader replace the checkpoint, whose search would fail again. Otherwise a series of short runs would never
   *  get further. */
  abandon(): void {
    this.#expanded = 0;
    this.#checkpoints.keepUntilPassed();
  }
}
