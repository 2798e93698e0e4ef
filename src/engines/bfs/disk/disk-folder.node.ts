// The files of a breadth-first search under Node.js: spilled states, and checkpoints. Data files are written once under
// a unique name and never changed, so a checkpoint is committed by renaming its manifest into place.
import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { replaceFile } from "../../../base/platform.node.ts";
import { formatCount } from "../../../base/format-count.ts";
import { noteLeftover } from "../../../base/leftover.ts";
import { Deletions } from "./deletions.node.ts";
import { type Disk, DiskFailure, type FileKind, type StoredFile } from "./disk.ts";
import { withDiskErrors, digestOf, fillFile, newHash, openFile, systemCode, withFile } from "./file-access.node.ts";

/** The default limit, as a fraction of the free space: an infinite model must not fill the disk. */
const defaultDiskShare = 0.5;

/** The file that describes a checkpoint and lists its other files. */
export const manifestName = "talus-checkpoint.json";

/** The names of the files that Talus owns. It never removes any other file from a checkpoint folder. */
export const dataFileName = /^talus-[0-9a-f]{8}-\d+\.(queue|states|values|graph|fingerprints|manifest)$/;

/** A checkpoint folder, or the parent of a temporary folder that is created by the first write. */
export type Location = { readonly folder: string } | { readonly parent: string | undefined };

/** A `Disk` in the file system. Invariant: all files that the manifest lists exist and are synced. */
export class DiskFolder implements Disk {
  peakBytes = 0;
  readonly open = openFile;
  readonly fill = fillFile;
  readonly #location: Location;
  /** The temporary folder, once it has been created. */
  #path: string | undefined;
  #maxBytes: number | undefined;
  #bytes = 0;
  readonly #sizes = new Map<string, number>();
  /** The files of the last checkpoint. */
  #checkpointFiles: ReadonlySet<string> = new Set();
  /** Those among them that no search needs any more. A search may outlive its checkpoint, or the other way round. */
  readonly #released = new Set<string>();
  readonly #deletions = new Deletions();
  /** The random start of this run's file names. A counter, `#written`, follows it. */
  #prefix: string | undefined;
  #written = 0;

  constructor(location: Location, maxBytes: number | undefined) {
    this.#location = location;
    this.#maxBytes = maxBytes;
  }

  describe(): string {
    return `${this.#folder} (limit: ${megabytes(this.#limit)})`;
  }

  pathOf({ name }: StoredFile): string {
    return join(this.#folder, name);
  }

  write(kind: FileKind | "manifest", parts: Iterable<Uint8Array>): StoredFile {
    const hash = newHash();
    const name = this.#create(kind, (descriptor, claim) => {
      for (const part of parts) {
        claim(part.length);
        for (let done = 0; done < part.length;) done += fs.writeSync(descriptor, part, done);
        hash.update(part);
      }
    });
    return { name, bytes: this.#sizes.get(name) ?? 0, digest: hash.digest("hex") };
  }

  reserve(bytes: number, kind?: FileKind): StoredFile {
    const name = this.#create(kind ?? "fingerprints", (descriptor, claim) => {
      claim(bytes);
      fs.ftruncateSync(descriptor, bytes);
    });
    return { name, bytes, digest: "" };
  }

  read(file: StoredFile): Uint8Array {
    const path = this.pathOf(file);
    const bytes = withDiskErrors(path, () => fs.readFileSync(path));
    if (digestOf(bytes) !== file.digest) throw new DiskFailure(`${path} is damaged`);
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** `after` is the path of a file that must go first. */
  remove({ name }: Pick<StoredFile, "name">, after?: string): void {
    if (this.#checkpointFiles.has(name)) return void this.#released.add(name);
    this.#released.delete(name);
    const bytes = this.#sizes.get(name);
    if (bytes === undefined && this.#deletions.has(join(this.#folder, name))) return;
    this.#sizes.delete(name);
    this.#deletions.add(join(this.#folder, name), () => this.#freed(bytes ?? 0), after);
  }

  /** Takes ownership of the files of a checkpoint, and removes all other files that a killed run has left. */
  adopt(files: readonly StoredFile[]): void {
    this.#checkpointFiles = new Set(files.map(({ name }) => name));
    for (const { name, bytes } of files) this.#addSize(name, bytes);
    for (const name of fs.readdirSync(this.#folder))
      if (dataFileName.test(name) && !this.#checkpointFiles.has(name)) this.remove({ name });
  }

  /** Replaces the checkpoint atomically: a crash at any point leaves the old one or the new one. The draft
   *  is not left to `writeAtomically`: as a data file it counts against the limit, and `adopt` removes it after a crash. */
  commit(manifest: string, files: readonly StoredFile[]): void {
    const [folder, old] = [this.#folder, this.#checkpointFiles];
    const draft = this.write("manifest", [new TextEncoder().encode(manifest)]);
    withDiskErrors(folder, () => {
      for (const file of [...files, draft]) if (!old.has(file.name)) withFile(this.pathOf(file), "r+", fs.fsyncSync);
      syncFolder(folder);
      replaceFile(this.pathOf(draft), join(folder, manifestName));
      this.#deletions.cancel(join(folder, manifestName));
      this.#checkpointFiles = new Set(files.map(({ name }) => name));
      syncFolder(folder);
    });
    for (const name of [...this.#released, draft.name]) this.remove({ name });
  }

  /** Removes the checkpoint for good, but not the files that a search still needs. It throws no `DiskFailure`, which would
   *  hide the caller's reason. */
  discardCheckpoint(): void {
    this.remove({ name: manifestName });
    this.#checkpointFiles = new Set();
    try {
      syncFolder(this.#folder);
    } catch (error) {
      // a manifest that comes back after a crash is of no use without its files
      if (systemCode(error) === null) throw error;
    }
    for (const name of [...this.#released]) this.remove({ name });
  }

  get hasCheckpoint(): boolean {
    return this.#checkpointFiles.size > 0;
  }

  /** Removes all files, including the checkpoint. That stays whole for as long as its manifest cannot be deleted. */
  clear(): void {
    const saved = this.#checkpointFiles;
    this.#checkpointFiles = new Set();
    if ("folder" in this.#location) this.remove({ name: manifestName });
    for (const name of this.#sizes.keys())
      this.remove({ name }, saved.has(name) ? join(this.#folder, manifestName) : undefined);
  }

  release(): void {
    for (const name of this.#sizes.keys()) this.remove({ name });
  }

  /** Removes everything but the checkpoint. Throws `DiskFailure` if a file remains. */
  close(): void {
    this.release();
    this.#deletions.finish();
    const path = this.#path;
    if (path === undefined) return;
    withDiskErrors(path, () => fs.rmSync(path, { recursive: true, force: true }));
    noteLeftover({ kind: "directory", path }, false);
  }

  get #folder(): string {
    if ("folder" in this.#location) return this.#location.folder;
    this.#path ??= temporaryFolder(this.#location.parent ?? defaultParent());
    return this.#path;
  }

  /** The maximum number of bytes. By default it is a share of the space that is free at the first use. */
  get #limit(): number {
    if (this.#maxBytes !== undefined) return this.#maxBytes;
    const folder = this.#folder;
    // blocks are counted in `frsize`; `bsize` is the preferred size of a transfer, 1 MiB in a folder that Docker shares
    const { bavail, frsize } = withDiskErrors(folder, () => fs.statfsSync(folder));
    this.#maxBytes = (this.#bytes + bavail * frsize) * defaultDiskShare;
    return this.#maxBytes;
  }

  /** Creates a file, and returns its name. `fill` must `claim` bytes before it adds them. */
  #create(extension: string, fill: (descriptor: number, claim: (bytes: number) => void) => void): string {
    this.#prefix ??= `talus-${crypto.randomUUID().slice(0, 8)}`;
    const name = `${this.#prefix}-${this.#written++}.${extension}`;
    const claim = (bytes: number): void => {
      if (this.#bytes + bytes > this.#limit) this.#deletions.retry();
      if (this.#bytes + bytes > this.#limit)
        throw new DiskFailure(`the disk limit of ${megabytes(this.#limit)} was reached in ${this.#folder}`);
      this.#addSize(name, bytes);
    };
    withDiskErrors(this.#folder, () =>
      withFile(join(this.#folder, name), "wx", (descriptor) => {
        this.#addSize(name, 0);
        fill(descriptor, claim);
      }),
    );
    return name;
  }

  #freed(bytes: number): void {
    this.#bytes -= bytes;
  }

  /** Adds bytes to the recorded size of a file. */
  #addSize(name: string, bytes: number): void {
    this.#sizes.set(name, (this.#sizes.get(name) ?? 0) + bytes);
    this.#bytes += bytes;
    this.peakBytes = Math.max(this.peakBytes, this.#bytes);
  }
}

const megabytes = (bytes: number): string => `${formatCount(Math.round(bytes / 2 ** 20))} MB`;

function temporaryFolder(parent: string): string {
  const path = withDiskErrors(parent, () => {
    fs.mkdirSync(parent, { recursive: true });
    return fs.mkdtempSync(join(parent, "talus-states-"));
  });
  noteLeftover({ kind: "directory", path }, true);
  return path;
}

/** Whether the default folder for spilled states exists and is writable. */
export function canSpill(): boolean {
  try {
    const parent = defaultParent();
    fs.accessSync(parent, fs.constants.W_OK);
    return fs.statSync(parent).isDirectory();
  } catch {
    return false;
  }
}

/** Returns the default parent folder. Many Linux systems keep /tmp in memory, where spilling would gain nothing. */
function defaultParent(): string {
  const tmpfs = 0x01021994; // TMPFS_MAGIC, the type that Linux reports for a file system in memory
  const isInMemory = tmpdir() === "/tmp" && withDiskErrors("/tmp", () => fs.statfsSync("/tmp")).type === tmpfs;
  return isInMemory && fs.existsSync("/var/tmp") ? "/var/tmp" : tmpdir();
}

function syncFolder(folder: string): void {
  try {
    withFile(folder, "r", fs.fsyncSync);
  } catch (error) {
    // Windows and some network file systems cannot sync a folder
    if (!["EPERM", "EISDIR", "EINVAL", "ENOTSUP"].includes(systemCode(error) ?? "")) throw error;
  }
}
