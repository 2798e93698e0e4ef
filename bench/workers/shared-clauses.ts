import { ClauseLog } from "../../src/engines/ic3/clause-log.ts";
import { Ic3 } from "../../src/engines/ic3/ic3.ts";
import { symmetryOf } from "../../src/transforms/symmetry/symmetry-of.ts";
import type { Subject } from "./system-of.ts";

/** Runs `searches` IC3 searches that share clauses, and returns the queries per search until the first one finishes.
 *  They take turns in one thread, at the same rate, so the count does not depend on the machine. */
export async function queriesTogether({ program, system }: Subject, searches: number): Promise<number> {
  const { images } = symmetryOf(program, system);
  let epoch = 0;
  const clock = { thread: 0, threads: searches, now: () => epoch++, horizon: Infinity };
  const first = new ClauseLog(clock);
  const queryCounts = Array.from({ length: searches }, () => 0);
  let isOver = false;
  const runs = queryCounts.map(async (_, thread) => {
    const ic3 = new Ic3(system, {
      images,
      log: searches === 1 ? undefined : thread === 0 ? first : new ClauseLog({ ...clock, thread }, first.memory),
      ...(thread === 0 ? {} : { bias: (literal) => ((literal + 1) * thread * 0.618034) % 1 }),
      stop: async ({ queries }) => {
        queryCounts[thread] = queries;
        while (!isOver && queries > Math.min(...queryCounts)) await new Promise(setImmediate);
        return isOver;
      },
    });
    const result = await ic3.run();
    if (result.kind !== "stopped") isOver = true;
    queryCounts[thread] = Math.max(queryCounts[thread], ic3.progress().queries);
    return result.kind;
  });
  await Promise.all(runs);
  return Math.max(...queryCounts);
}
