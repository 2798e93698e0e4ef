import { makeRecord } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";

/** How a search runs, as far as a spec may ask. */
export interface SearchConfig {
  readonly mode?: "bfs" | "dfs" | "generate";
  readonly workers?: number;
  readonly seed?: number | undefined;
  readonly deadlock?: boolean;
}

/** The value of TLCGet("config"). What is not given is as in a breadth-first search by one thread, which is what trace
 *  specs ask for. */
export function searchConfig({ mode = "bfs", workers = 1, seed = 1, deadlock = true }: SearchConfig): Value {
  return makeRecord([
    ["deadlock", deadlock],
    ["mode", mode],
    ["seed", seed],
    ["worker", workers],
  ]);
}
