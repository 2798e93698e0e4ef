import { GuidedWalker } from "../../engines/simulation/guided-walk.ts";
import type { Path } from "../../engines/simulation/path.ts";
import { Stepper } from "../../engines/simulation/stepper.ts";
import { abandonAfter, checkpoint, tuning, workwatch } from "../../runtime/index.ts";
import { searchTools } from "../../engines/shared/states/search-tools.ts";
import { SharedSearch } from "../../engines/shared/states/shared-search.ts";
import { problemOfGoals } from "../goals/index.ts";
import type { Generation } from "./generation.ts";
import type { ObservedNode, StateNode } from "./state-graph.ts";

/**
 * Gives the tracker the steps of two kinds of walks, in equal numbers. Guided search reaches rare states. Short random
 * walks from the steps that have brought an outcome find its neighbours, and shorter paths. It ends when `isDone`, or
 * when most of its steps have come after the last discovery.
 */
export async function searchWalks(generation: Generation, isDone: () => boolean): Promise<void> {
  const { tracker, stepper, length, budget } = generation;
  const { seconds, minSteps, stagnation, span } = tuning.tests.walks;
  const worked = workwatch();
  const progress = { steps: 0, known: 0, lastDiscovery: 0 };
  const record = (node: ObservedNode | null): ObservedNode | null => {
    progress.steps++;
    if (node?.parent) tracker.recordStep(node.parent);
    const known = tracker.found.size + tracker.outcomes.size;
    if (known > progress.known) Object.assign(progress, { known, lastDiscovery: progress.steps });
    return node;
  };
  const guidedWalk = guidedWalks(generation, record);
  const round = (): void => {
    const before = progress.steps;
    guidedWalk();
    const starts = [null, ...new Set([...tracker.outcomes.values()].flatMap(({ from, to }) => [from, to]))];
    for (let walks = Math.floor((progress.steps - before) / span); walks >= 0; walks--) {
      let at: StateNode | null = stepper.pick(starts) ?? record(stepper.random(null));
      for (let i = 0; i < span && at !== null && at.depth < length; i++) at = record(stepper.random(at));
    }
  };
  while (!isDone() && progress.steps < minSteps + stagnation * progress.lastDiscovery) {
    if (worked() >= seconds || budget.spent() !== null) return;
    abandonAfter(seconds - worked(), round);
    if (budget.due) await checkpoint(budget.signal);
  }
}

/** Returns a function that takes one walk of guided search, and passes each step to `record`. */
function guidedWalks(
  { problem, stepper, length, seed }: Generation,
  record: (node: ObservedNode | null) => ObservedNode | null,
): () => void {
  const nodes = new WeakMap<Path, StateNode | null>();
  const unobserved: Path[] = [];
  const tools = searchTools(problemOfGoals(problem, []), { mode: "bfs", seed, shared: new SharedSearch(1) });
  const paths = new Stepper(tools, seed, (path) => {
    unobserved.push(path);
    return null;
  });
  const start = paths.random(null, 0, tuning.guided.maxChoices);
  const walker = start?.kind === "path" ? new GuidedWalker(paths, start, () => {}) : null;
  return () => {
    walker?.walk(Math.min(length, tuning.simulate.length));
    for (const path of unobserved.splice(0)) {
      const from = path.prefix && (nodes.get(path.prefix) ?? undefined);
      if (from !== undefined) nodes.set(path, record(stepper.repeat(from, path.state, path.choices)));
    }
  };
}
