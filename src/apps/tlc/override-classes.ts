// Finds the Java classes from which TLC would load overrides, in the folders and jars of its class path.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import * as zlib from "node:zlib"; // a named import of ZipFile would stop every run before Node 26.8

/** Returns the path and the bytes, one in each character, of the class with this name, such as `tlc2/module/M`. */
type ClassLoader = (name: string) => readonly [path: string, text: string] | null;

/** The folders and jars in which TLC looks for classes, in its order, and the classes that list annotated overrides. */
export interface ClassPath {
  readonly folders: readonly string[];
  /** A jar, or a folder followed by `*` for all its jars. */
  readonly jars: readonly string[];
  readonly indexes: readonly string[];
}

/** Thrown if a jar of the class path exists, but cannot be read. */
export class UnreadableJar extends Error {}

/**
 * Returns the texts of the classes that may override operators of these modules, by their paths. TLC loads the class
 * that has the name of a module, and those that an index names, whose methods have annotations.
 */
export function overrideClasses(modules: readonly string[], classPath: ClassPath): ReadonlyMap<string, string> {
  using opened = new DisposableStack();
  const seen = new Set<string>();
  /** The entries that a jar's manifest names follow it. */
  const loadersOfJar = (jar: string): readonly ClassLoader[] => {
    if (seen.has(resolve(jar))) return [];
    seen.add(resolve(jar));
    const read = entryReader(jar, opened);
    const own: ClassLoader = (name) => {
      const text = read(`${name}.class`, "latin1");
      return text === null ? null : [`${jar}!/${name}.class`, text];
    };
    const named = manifestClassPath(read("META-INF/MANIFEST.MF", "utf8") ?? "", jar);
    return [own, ...named.flatMap((path) => (isFile(path) ? loadersOfJar(path) : [folderLoader(path)]))];
  };
  const loaders = [...classPath.folders.map(folderLoader), ...classPath.jars.flatMap(jarsAt).flatMap(loadersOfJar)];
  const load: ClassLoader = (name) => loaders.reduce<ReturnType<ClassLoader>>((found, one) => found ?? one(name), null);
  const loadNamed = (name: string): ReturnType<ClassLoader> => load(name) ?? load(`tlc2/module/${name}`);
  const indexes = classPath.indexes.map((name) => load(name.replaceAll(".", "/"))?.[1] ?? "");
  const annotated = indexes.flatMap(namesIn).map(load);
  const isAnnotated = (text: string): boolean =>
    /tlc2\/overrides\/(TLAPlusOperator|TLAPlusCallable|Evaluation);/.test(text);
  return new Map(
    [...modules.map(loadNamed), ...annotated.filter((one) => one !== null && isAnnotated(one[1]))].filter(
      (one) => one !== null,
    ),
  );
}

/** Returns the strings of a class's constant pool that may name a class. Each follows the tag 1 and its length. */
function namesIn(text: string): readonly string[] {
  const strings = text.matchAll(/\x01\x00(?=([^])([\w$./]+))/g);
  return [...strings].map(([, length, rest]) => rest.slice(0, length.charCodeAt(0)).replaceAll(".", "/"));
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

const folderLoader =
  (folder: string): ClassLoader =>
  (name) => {
    const path = join(folder, `${name}.class`);
    return isFile(path) ? [path, readFileSync(path, "latin1")] : null;
  };

/** Java ignores an entry that does not exist. */
function jarsAt(entry: string): readonly string[] {
  if (!entry.endsWith("*")) return [entry].filter(isFile);
  const folder = dirname(entry);
  const names = statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true ? readdirSync(folder).sort() : [];
  return names.flatMap((name) => (/\.jar$/i.test(name) ? [join(folder, name)] : [])).filter(isFile);
}

/** Returns the local paths of the attribute Class-Path, which lists URLs relative to the jar. A line that begins with a
 *  blank continues the previous one. */
function manifestClassPath(manifest: string, jar: string): readonly string[] {
  const value = /^Class-Path:(.*)/im.exec(manifest.replace(/(\r\n?|\n) /g, ""))?.[1] ?? "";
  return (value.match(/\S+/g) ?? []).flatMap((entry) => {
    const url = URL.parse(entry, pathToFileURL(jar).href);
    try {
      return url?.protocol === "file:" ? [fileURLToPath(url)] : [];
    } catch {
      return []; // it names another host, or has a malformed escape
    }
  });
}

/** Returns the reader of a jar's entries, which gives null for a missing one. */
function entryReader(jar: string, opened: DisposableStack): (entry: string, encoding: BufferEncoding) => string | null {
  const reading = <T>(read: () => T): T => {
    try {
      return read();
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new UnreadableJar(`cannot read ${jar}, which may override operators: ${reason}`);
    }
  };
  const zip = opened.adopt(
    reading(() => zlib.ZipFile.openSync(jar)),
    (one) => one.closeSync(),
  );
  return (entry, encoding) =>
    zip.has(entry) ? reading(() => zip.getSync(entry).contentSync().toString(encoding)) : null;
}
