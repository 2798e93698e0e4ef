import type { Value } from "../../core/value/value.ts";
import { partialRecord } from "./runtime/partial-record.ts";

/** The settings of a search that a spec can read with TLCGet("config"). */
export interface SearchConfig {
  readonly mode?: "bfs" | "dfs" | "generate";
  readonly workers?: number;
  readonly seed?: number | undefined;
  readonly deadlock?: boolean;
  readonly simulation?: SimulationConfig;
}

/** The settings of TLC's simulation mode; -1 stands for no limit. */
export interface SimulationConfig {
  readonly mode: "simulate" | "generate";
  readonly depth: number;
  readonly traces: number;
  /** Returns the number of finished walks. */
  readonly taken: () => number;
}

/**
 * Returns the value of TLCGet("config"). The defaults are those of a single-threaded breadth-first search, which trace
 * specs require.
 */
export function searchConfig({
  mode = "bfs",
  workers = 1,
  seed = 1,
  deadlock = true,
  simulation,
}: SearchConfig): Value {
  const ofMode =
    simulation === undefined
      ? { mode, fingerprint: undefined }
      : {
          mode: simulation.mode,
          depth: simulation.depth,
          traces: simulation.traces,
          aril: undefined,
          sched: undefined,
        };
  return partialRecord("config", { ...ofMode, deadlock, seed, worker: workers, install: undefined });
}
