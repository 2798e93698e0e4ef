/** The limits of a pass over the state graph. `bytes` is the memory of the pass itself; both calls throw `LimitReached`. */
export interface Pace {
  /** Whether `pause` should be awaited. Reading true starts the next interval. */
  isDue(): boolean;
  pause(bytes: number): Promise<void>;
  /** For a loop that cannot pause. */
  check(bytes: number): void;
}

/** The vertices that a pass visits before it looks at its limits. */
export const stretch = 1024;
