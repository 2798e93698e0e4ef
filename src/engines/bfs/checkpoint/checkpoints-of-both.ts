// Under a VIEW or SYMMETRY, temporal properties need a second search, without the reduction. Its checkpoint includes that
// of the finished first search, whose results a resumed run has to report too.
import type { Checkpoint, Checkpoints } from "./checkpoint.ts";
import type { Disk } from "../disk/disk.ts";

/** The checkpoints of the two searches. */
export interface TwoSearches {
  readonly first: Checkpoints;
  /** `writeFirst` writes the files of the first search, which has ended. */
  readonly second: (writeFirst: (disk: Disk) => Checkpoint) => Checkpoints;
}

export function checkpointsOfBoth(checkpoints: Checkpoints): TwoSearches {
  const reduced = checkpoints.saved?.reduced;
  let saved = reduced === undefined ? null : checkpoints.saved;
  const second: TwoSearches["second"] = (writeFirst) => ({
    ...checkpoints,
    saved,
    save: (write) => checkpoints.save(() => ({ ...write(), reduced: writeFirst(checkpoints.disk) })),
  });
  if (reduced === undefined) return { first: checkpoints, second };
  // a greater depth gives the first search more to do, and its checkpoints keep that of the second
  const first: Checkpoints = {
    ...checkpoints,
    saved: reduced,
    save: (write) => checkpoints.save(write, saved ?? undefined),
    resumed: reduced.queue > 0 ? checkpoints.resumed : () => {},
    keepUntilPassed: () => {},
    discard: () => {
      saved = null;
      checkpoints.discard();
    },
  };
  return { first, second };
}
