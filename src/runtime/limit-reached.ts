/** A limit that can end a search early. */
export type Limit = "timeout" | "memory" | "interrupted";

/** The `unknown` verdict of a search that a limit has ended. */
export interface CutShort {
  readonly kind: "unknown";
  readonly depth: number;
  readonly reason: Limit | "incomplete";
  readonly cause?: "disk";
  readonly detail: string;
}

/** Thrown when a limit is reached. */
export class LimitReached extends Error {
  readonly limit: Limit;
  constructor(limit: Limit) {
    super(limit);
    this.limit = limit;
  }

  /** Returns the `unknown` verdict of a search that found no error up to `depth` steps. */
  verdict(depth: number): CutShort {
    const detail = this.limit === "memory" ? "the memory for states" : "";
    return { kind: "unknown", depth, reason: this.limit, detail };
  }
}
