import { expect, test } from "vitest";
import { saveStore } from "../../../src/engines/bfs/checkpoint/checkpoint.ts";
import { linkBytes } from "../../../src/engines/bfs/store/predecessors.ts";
import { StateStore } from "../../../src/engines/bfs/store/state-store.ts";
import { memoryDisk } from "./stored-search.ts";

test("the files of a checkpoint stay the same when its search goes on", () => {
  const disk = memoryDisk();
  const settings = { workers: 1, memoryBytes: 2 ** 28, wantsGraph: false, disk, keepsLog: true };
  const store = new StateStore(settings, () => {});
  store.predecessors.append(new Uint8Array(linkBytes));
  const saved = saveStore({ store, queue: undefined, sample: null, graph: null }, new Map(), disk);
  store.predecessors.append(new Uint8Array(linkBytes));
  store.flush(disk);
  expect([saved.links.length, store.predecessors.files.length]).toEqual([1, 2]);
});
