// The manifest of a checkpoint: the JSON file that describes the search, identifies its model, and lists its data
// files. A digest protects it against damage and edits.
import fs from "node:fs";
import { join } from "node:path";
import type { Model } from "../../../frontend/model/index.ts";
import { CannotResume, type Checkpoint } from "./checkpoint.ts";
import { dataFileName, manifestName } from "../disk/disk-folder.node.ts";
import type { StoredFile } from "../disk/disk.ts";
import { digestOf } from "../disk/file-access.node.ts";
import { filesOfGraph } from "../store/graph-files.ts";
import type { ModelIdentity } from "./model-identity.node.ts";

/**
 * The version of the checkpoint format. It covers the manifest, the encoding of links, batches and values, and the
 * fingerprint functions. Format 1 has other fingerprint functions, and records no builds. Format 2 lacks `SortedHash`,
 * format 3 `MixedSum` and the compiled search, format 4 the state graph, and format 5 the completed VIEW, seeded
 * fingerprints and salted digests. Only the reader of the manifest knows the earlier ones.
 */
export const checkpointFormat = 6;

export interface Manifest {
  /** The identities of all builds that have contributed states, as far as they are recorded. */
  readonly builds: readonly string[];
  readonly model: ModelIdentity;
  readonly search: Checkpoint;
}

/** A manifest of any format, in the terms of the current one. */
export interface MigratedManifest extends Manifest {
  /** Where its fingerprint function, which no longer exists, was too weak. Elsewhere it equals a current one. */
  readonly weakHash?: "always" | "under symmetry";
}

/** Returns the files that only the checkpoint needs, and not a running search. */
export function describingFiles({ files: { values, features, sample }, reduced }: Checkpoint): readonly StoredFile[] {
  const own = [values, features, sample?.file].filter((file) => file !== undefined);
  return reduced === undefined ? own : [...own, ...describingFiles(reduced)];
}

/** Returns all files of a checkpoint except its manifest. */
export function filesOf({ outgrown, reduced, ...own }: Checkpoint): readonly StoredFile[] {
  const { links, current, next, graph } = own.files;
  const earlier = [outgrown, reduced].flatMap((other) => (other === undefined ? [] : filesOf(other)));
  return [...links, ...current, ...next, ...describingFiles(own), ...(graph ? filesOfGraph(graph) : []), ...earlier];
}

/** Returns the JSON of a manifest. Its spans have module names instead of paths, so the spec can be moved. */
export function manifestText(manifest: Manifest, model: Model): string {
  const content = JSON.stringify(manifest, renamingFiles(portableNames(model)));
  return `{"format":${checkpointFormat},"digest":"${digestOf(content)}","content":${content}}\n`;
}

/** Reads the folder's manifest; null if there is none. Throws `CannotResume` if it is damaged or of a later format. */
export function readManifest(folder: string, model: Model): MigratedManifest | null {
  const path = join(folder, manifestName);
  if (!fs.existsSync(path)) return null;
  const { format, digest, content = null } = parseOrEmpty(new TextDecoder().decode(fs.readFileSync(path)));
  if (typeof format === "number" && format > checkpointFormat)
    throw new CannotResume(`the checkpoint has format ${format}, and this version reads up to ${checkpointFormat}`);
  const text = JSON.stringify(content);
  const manifest: Manifest = JSON.parse(text, renamingFiles(portableNames(model).map(([file, name]) => [name, file])));
  if (digestOf(text) !== digest || !filesOf(manifest.search).every(({ name }) => dataFileName.test(name)))
    throw new CannotResume(`${manifestName} is damaged or was edited`);
  return migrated(manifest);
}

/** Earlier formats are recognized by their content, since the digest does not cover the number. */
function migrated({ builds, model, search: old }: Manifest): MigratedManifest {
  const search = withAllFields(old);
  const stored: { readonly fingerprints?: string; readonly hasLegacyFingerprints?: boolean } = search;
  if (builds === undefined || stored.hasLegacyFingerprints === true || stored.fingerprints === "legacy")
    return { builds: builds ?? [], model, search, weakHash: "always" };
  if (![undefined, "enumerated", "sorted"].includes(stored.fingerprints)) return { builds, model, search };
  return { builds, model, search: { ...search, fingerprints: "enumerated sum" }, weakHash: "under symmetry" };
}

/** Adds the fields that later formats have introduced, with the values that an earlier search had for them. */
function withAllFields(search: Checkpoint): Checkpoint {
  const { counts, queue, outgrown, reduced } = search;
  const added = { hashSeed: 0, growth: 1, expanded: counts.distinct - queue };
  const inner = { outgrown: outgrown && withAllFields(outgrown), reduced: reduced && withAllFields(reduced) };
  return { ...added, ...search, ...inner };
}

function parseOrEmpty(text: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

type Renaming = readonly (readonly [from: string, to: string])[];

/** Maps each file of the model to a name that does not depend on its location. */
function portableNames({ modules, files: { config } }: Model): Renaming {
  const names: Renaming = modules.map(({ file, name }) => [file, `module ${name}`]);
  return config === null ? names : [[config, "configuration"], ...names];
}

/** Returns a replacer or reviver for JSON that renames the `file` of each span. */
function renamingFiles(renaming: Renaming): (key: string, value: unknown) => unknown {
  const names = new Map<unknown, string>(renaming);
  return (key, value) => (key === "file" ? (names.get(value) ?? value) : value);
}
