// The state graph in a checkpoint. Its tables only grow, so a checkpoint adds the files of the new rows to the earlier ones.
import { buildId } from "../../../base/build-id.ts";
import { tuning } from "../../../runtime/index.ts";
import type { BitRows } from "./bit-rows.ts";
import type { PagedTable, StoredTable } from "./paged-table.ts";
import type { QueuedBatch } from "./state-batches.ts";
import type { StateGraph } from "./state-graph.ts";
import { batchesIn } from "./state-queue.ts";
import type { Disk, StoredFile } from "../disk/disk.ts";

export interface GraphFiles {
  /** All states, in the format of the queue. */
  readonly states: readonly StoredFile[];
  readonly levels: StoredTable;
  readonly firstEdges: StoredTable;
  readonly targets: StoredTable;
  /** The bits of NOTE(atoms). A run with another `layout` evaluates the atoms again. */
  readonly stateBits: StoredTable;
  readonly stepBits: StoredTable;
  readonly layout: string;
  /** See `StateGraph`. */
  readonly searched: number;
}

export function filesOfGraph(files: GraphFiles): readonly StoredFile[] {
  const { states, levels, firstEdges, targets, stateBits, stepBits } = files;
  return [...states, ...[levels, firstEdges, targets, stateBits, stepBits].flatMap(filesOfTable)];
}

const filesOfTable = ({ parts }: StoredTable): readonly StoredFile[] => parts.map(({ file }) => file);

/** Another build may give the bits another meaning. And a formula has none if a limit has ended its translation. */
const layoutOf = ({ stateBits, steps }: StateGraph): string => `${buildId} ${stateBits.bits} ${steps.bits.bits}`;

/** Returns the files that a graph has so far. */
export function graphFilesOf(graph: StateGraph): GraphFiles {
  return {
    states: [...graph.batches.files],
    levels: graph.levels.stored,
    firstEdges: graph.firstEdges.stored,
    targets: graph.steps.targets.stored,
    stateBits: graph.stateBits.stored,
    stepBits: graph.steps.bits.stored,
    layout: layoutOf(graph),
    searched: graph.searched,
  };
}

/** Writes the parts of a graph that are not on disk yet. The tables of nodes stay in memory. */
export function saveGraph(graph: StateGraph, disk: Disk): GraphFiles {
  graph.spill(disk);
  for (const table of [graph.levels, graph.firstEdges, graph.stateBits]) table.spill(disk, Infinity);
  return graphFilesOf(graph);
}

/** Fills an empty graph, and yields after each file. `recode` is null if the states can stay as they are. */
export function* restoreGraph(
  graph: StateGraph,
  files: GraphFiles,
  disk: Disk,
  recode: ((batch: QueuedBatch) => readonly QueuedBatch[]) | null,
): Generator<void> {
  const { cacheBytes } = graph;
  graph.searched = files.searched;
  yield* restoreTable(graph.levels, files.levels, disk, Infinity);
  yield* restoreTable(graph.firstEdges, files.firstEdges, disk, Infinity);
  yield* restoreTable(graph.steps.targets, files.targets, disk, cacheBytes);
  const restoreBits = files.layout === layoutOf(graph) ? restoreTable : replaceByZeros;
  yield* restoreBits(graph.stateBits, files.stateBits, disk, Infinity);
  yield* restoreBits(graph.steps.bits, files.stepBits, disk, cacheBytes);
  for (const file of files.states) {
    if (recode === null) graph.batches.addFile(file, disk, cacheBytes);
    else {
      for (const batch of [...batchesIn(disk.read(file))].flatMap(recode)) graph.batches.add(batch);
      graph.batches.spill(disk, cacheBytes);
      disk.remove(file);
    }
    yield;
  }
}

function* restoreTable(table: PagedTable, stored: StoredTable, disk: Disk, cacheBytes: number): Generator<void> {
  for (const file of filesOfTable(stored)) {
    disk.read(file); // it checks the digest, which the read of a page cannot
    yield;
  }
  table.restore(stored, disk, cacheBytes);
}

/** In a row of zeros, no atom is decided. */
function* replaceByZeros(table: BitRows, stored: StoredTable, disk: Disk, cacheBytes: number): Generator<void> {
  for (const file of filesOfTable(stored)) disk.remove(file);
  while (table.length < stored.rows) {
    while (table.length < stored.rows && table.unwrittenBytes < tuning.disk.graphFileBytes) table.pushZeros();
    table.spill(disk, cacheBytes);
    yield;
  }
}
