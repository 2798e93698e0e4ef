// The options for the files of a breadth-first search, and the storage that they open. Spilling moves states to disk
// when memory is short; a checkpoint lets a later run resume the search.
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Checkpoints } from "./checkpoint.ts";
import type { Disk } from "../disk/disk.ts";

/** Spilling and checkpoints. Neither applies in a browser. */
export interface StorageOptions {
  /** Limit of the disk space for spilled states and checkpoints; 0: never spill. Default: half of the free space. */
  readonly diskMegabytes?: number;
  /** Parent of the temporary folder for spilled states. Default: the system's. Unused with `checkpointFolder`. */
  readonly spillFolder?: string;
  /** Save the search here periodically, and when the signal, the time limit or `depth` ends it. Spilled states go here
   *  too. A search that finishes removes its files. */
  readonly checkpointFolder?: string;
  /** The interval between two checkpoints. Default 600. */
  readonly checkpointSeconds?: number;
  /** True: a checkpoint must exist. False: discard it. Default: resume if there is one. */
  readonly resume?: boolean;
  /** Called after a checkpoint is saved or restored. By default a message goes to `onNote`. */
  readonly onCheckpoint?: (event: CheckpointEvent) => void;
}

/** Reports a checkpoint, with the numbers of distinct and of queued states in it. */
export interface CheckpointEvent {
  readonly kind: "saved" | "resumed";
  readonly folder: string;
  readonly distinct: number;
  readonly queue: number;
}

/** The options of a search that its storage needs. */
export interface StorageRequest extends StorageOptions {
  readonly seed: number;
  readonly depth?: number;
  readonly continue?: boolean;
  /** The search is one strategy of a portfolio, so without a writable disk it stays in memory instead of failing. */
  readonly besideOthers?: boolean;
  readonly onNote?: (text: string) => void;
}

/** The files of one search. */
export interface Storage {
  /** The problem to search: with checkpoints, it records the data files that it reads. */
  readonly problem: Problem;
  readonly disk?: Disk;
  readonly checkpoints?: Checkpoints;
  /** The search does not start if one of these is an error. */
  readonly diagnostics: readonly Diagnostic[];
  /** Removes the files, except for the checkpoint of an unfinished search; returns whether one is left. */
  readonly close?: (isFinished: boolean) => boolean;
}
