import { isExitRequested } from "../shared/states/exit-request.ts";
import type { Finding } from "../shared/states/finding.ts";
import type { Disk } from "./disk/disk.ts";
import type { Expansion } from "./expansion/expansion.ts";
import type { Edges } from "./store/state-graph.ts";
import type { StateStack } from "./store/state-stack.ts";
import type { StateStore } from "./store/state-store.ts";

/** Expands one state a round, always the newest, until none is left or the spec exits. Returns the first error.
 *  Precondition: the store's current level has the initial states. */
export async function expandDepthFirst(
  expansion: Expansion,
  store: StateStore,
  stack: StateStack,
  disk: Disk | undefined,
): Promise<Finding | null> {
  stack.push(store.current.take(Infinity, disk), 0);
  while (!isExitRequested(expansion.tools.evaluator)) {
    const state = stack.pop();
    if (state === undefined) break;
    const edges: Edges[] = [];
    store.trim();
    store.current.push(state);
    const findings = await expansion.expandRound(state.steps, (words) => edges.push(words));
    if (findings.length > 0) return findings[0];
    stack.push(store.next.take(Infinity, disk), state.steps + 1);
    stack.connect(state, edges[0]);
  }
  return null;
}
