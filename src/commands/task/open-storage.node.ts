// Opens the files of an explicit search: the folder for spilled states, and checkpoints.
import fs from "node:fs";
import { buildId } from "../../base/build-id.ts";
import { formatCount } from "../../base/format-count.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { runDiagnostic } from "./catalogue.ts";
import type { Model } from "../../frontend/model/index.ts";
import { deadlineIn, interrupts } from "../../runtime/index.ts";
import { CannotResume, type Checkpoint, type Checkpoints, totalsOf } from "../../engines/bfs/checkpoint/checkpoint.ts";
import { canSpill, DiskFolder } from "../../engines/bfs/disk/disk-folder.node.ts";
import { DiskFailure } from "../../engines/bfs/disk/disk.ts";
import { withDiskErrors } from "../../engines/bfs/disk/file-access.node.ts";
import { lockFolder } from "../../engines/bfs/disk/lock-folder.node.ts";
import type { Manifest } from "../../engines/bfs/checkpoint/manifest.node.ts";
import { describingFiles, filesOf, manifestText, readManifest } from "../../engines/bfs/checkpoint/manifest.node.ts";
import {
  changesSince,
  identify,
  meaningOfGuess,
  recordingDataFiles,
} from "../../engines/bfs/checkpoint/model-identity.node.ts";
import { whyStartAgain } from "../../engines/bfs/checkpoint/why-start-again.ts";
import type { CheckpointEvent, Storage, StorageOptions, StorageRequest } from "../../engines/bfs/checkpoint/storage.ts";

/** Wall-clock time. A checkpoint writes only the states since the last one, so it can be more frequent than TLC's. */
const defaultCheckpointSeconds = 600;

/** A search that saves checkpoints in a folder. */
type Search = Readonly<{ model: Model; problem: Problem; request: StorageRequest; folder: string; disk: DiskFolder }>;

/** Prepares the files of a search; touches none unless a folder is named. Diagnostics: E780, E781, W782, W783. */
export function openStorage(model: Model, problem: Problem, request: StorageRequest): Storage {
  const { checkpointFolder: folder, spillFolder: parent, diskMegabytes } = request;
  const maxBytes = diskMegabytes === undefined ? undefined : diskMegabytes * 2 ** 20;
  try {
    if (folder !== undefined) {
      if (maxBytes === 0) throw new DiskFailure("checkpoints need a disk limit above 0");
      const open = () => openFolder({ model, problem, request, folder, disk: new DiskFolder({ folder }, maxBytes) });
      return withDiskErrors(folder, open);
    }
    if (request.resume === true) throw new CannotResume("no checkpoint folder is given");
    const lacksDisk = request.besideOthers === true && parent === undefined && !canSpill();
    if (maxBytes === 0 || lacksDisk) return { problem, diagnostics: [] };
    if (parent !== undefined) requireWritable(parent);
    const disk = new DiskFolder({ parent }, maxBytes);
    return { problem, diagnostics: [], disk, close: () => cleanUp(disk, request, () => disk.close()) };
  } catch (error) {
    return { problem, diagnostics: [diagnosticOf(error, folder)] };
  }
}

/** Returns E781 if a search could not spill to the folder that the options name. */
export function spillErrors({ spillFolder, diskMegabytes }: StorageOptions): readonly Diagnostic[] {
  try {
    if (spillFolder !== undefined && diskMegabytes !== 0) requireWritable(spillFolder);
    return [];
  } catch (error) {
    return [diagnosticOf(error)];
  }
}

function diagnosticOf(error: unknown, folder = "a checkpoint"): Diagnostic {
  if (error instanceof DiskFailure) return runDiagnostic("E781", { reason: error.message }, noSpan);
  if (error instanceof CannotResume) return runDiagnostic("E780", { folder, reason: error.message }, noSpan);
  throw error;
}

/** Throws if the folder is not writable, so that the run fails at once instead of hours later at the first spill. */
const requireWritable = (folder: string): void =>
  withDiskErrors(folder, () => {
    fs.mkdirSync(folder, { recursive: true });
    fs.accessSync(folder, fs.constants.W_OK);
  });

/** Locks the checkpoint folder, and reads its checkpoint if there is one. `close` releases the lock. Throws
 *  `CannotResume` if that search belongs to another model, or is already deeper than the requested bound. */
function openFolder(search: Search): Storage {
  const { model, problem, request, folder, disk } = search;
  const { resume, depth = Infinity } = request;
  if (resume === true && !fs.existsSync(folder)) throw new CannotResume("there is no such folder");
  requireWritable(folder);
  const unlock = lockFolder(folder);
  try {
    if (resume === false) disk.clear();
    const manifest = resume === false ? null : readManifest(folder, model);
    if (manifest === null && resume === true) throw new CannotResume("it holds no checkpoint");
    const whyAgain = manifest && whyStartAgain(manifest, model, problem);
    // format 1, which starts again, treated `Guess` as CHOOSE
    const all = manifest === null ? [] : changesSince(manifest.model, model, problem, request);
    const changes = all.filter((name) => name !== meaningOfGuess || whyAgain === null);
    if (changes.length > 0) throw new CannotResume(`${changes.join(", ")} changed since the checkpoint`);
    const reached = Math.max(manifest?.search.diameter ?? 0, manifest?.search.reduced?.diameter ?? 0) - 1;
    if (reached > depth && whyAgain === null)
      throw new CannotResume(`the checkpoint is at depth ${reached}, beyond the bound of ${depth}`);
    const checkpoints = checkpointsIn(search, manifest, whyAgain !== null);
    const diagnostics = manifest === null ? [] : warningsAbout(manifest, folder, whyAgain);
    const close = (isFinished: boolean): boolean =>
      cleanUp(disk, request, () => {
        try {
          if (isFinished) disk.clear();
          disk.close();
        } finally {
          withDiskErrors(folder, unlock);
        }
      });
    return { problem: recordingDataFiles(problem, checkpoints.dataFiles), diagnostics, disk, checkpoints, close };
  } catch (error) {
    unlock();
    throw error;
  }
}

/** Returns the means to save checkpoints, and the saved search. If that `startsAgain`, only its files are kept. */
function checkpointsIn(
  { model, problem, request, folder, disk }: Search,
  stored: Manifest | null,
  startsAgain: boolean,
): Checkpoints {
  const { checkpointSeconds = defaultCheckpointSeconds } = request;
  disk.adopt(stored === null ? [] : filesOf(stored.search));
  const manifest = startsAgain ? null : stored;
  const dataFiles = new Map(manifest?.model.dataFiles);
  const builds = [...new Set([...(manifest?.builds ?? []), buildId])];
  const emit = request.onCheckpoint ?? ((event: CheckpointEvent): void => request.onNote?.(sentenceOf(event)));
  let nextSave = deadlineIn(checkpointSeconds);
  const report = (kind: CheckpointEvent["kind"], { counts, queue }: Checkpoint): void => {
    emit({ kind, folder, distinct: counts.distinct, queue });
    nextSave = deadlineIn(checkpointSeconds);
  };
  const saved = manifest?.search ?? null;
  let latest: Checkpoint | null = null;
  const hold = (search: Checkpoint | null): void => {
    latest = search;
    for (const file of search === null ? [] : describingFiles(search)) disk.remove(file); // once it is replaced
  };
  let outgrown = startsAgain ? stored?.search : saved?.outgrown;
  const retire = (search: Checkpoint | undefined): void => {
    outgrown = search;
    for (const file of search === undefined ? [] : filesOf(search)) disk.remove(file); // once it is passed
  };
  hold(saved);
  retire(outgrown);
  const keepUntilPassed = (): void => {
    if (latest?.fingerprints === "features" && outgrown === undefined) retire({ ...latest, reduced: undefined });
  };
  const discard: Checkpoints["discard"] = (fingerprints) => {
    outgrown = undefined;
    if (fingerprints !== undefined && latest?.fingerprints !== fingerprints) return;
    latest = null;
    disk.discardCheckpoint();
  };
  const save: Checkpoints["save"] = (write, second) => {
    const own = write();
    const written = second === undefined ? own : { ...second, reduced: own };
    if (totalsOf(written).expanded >= totalsOf(outgrown).expanded) outgrown = undefined;
    const search = { ...written, outgrown };
    const text = manifestText({ builds, model: identify(model, problem, request, dataFiles), search }, model);
    disk.commit(text, filesOf(search));
    hold(search);
    report("saved", own);
  };
  const resumed = (search: Checkpoint): void => report("resumed", search);
  const isDue = (): boolean => {
    if (interrupts("checkpoint")) nextSave = deadlineIn(0);
    return nextSave.expired();
  };
  return { disk, dataFiles, saved, isDue, resumed, save, keepUntilPassed, discard };
}

function warningsAbout({ builds }: Manifest, folder: string, whyAgain: string | null): readonly Diagnostic[] {
  if (whyAgain !== null) return [runDiagnostic("W782", { folder, reason: whyAgain }, noSpan)];
  const others = builds.filter((build) => build !== buildId).join(", ");
  return others === "" ? [] : [runDiagnostic("W783", { folder, others, own: buildId }, noSpan)];
}

function sentenceOf({ kind, folder, distinct, queue }: CheckpointEvent): string {
  const action = kind === "saved" ? "Saved a checkpoint in" : "Resumed from";
  return `${action} ${folder}: ${formatCount(distinct)} distinct states, ${formatCount(queue)} on the queue.`;
}

/** Runs `remove`, and only notes a failure, which must not lose the verdict. Returns whether a checkpoint remains. */
function cleanUp(disk: DiskFolder, { onNote }: StorageRequest, remove: () => void): boolean {
  try {
    remove();
  } catch (error) {
    if (!(error instanceof DiskFailure)) throw error;
    onNote?.(`Some files were not removed: ${error.message}.`);
  }
  return disk.hasCheckpoint;
}
