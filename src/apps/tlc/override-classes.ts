// Finds the Java classes from which TLC would load overrides, in the folders and jars of its class path.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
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
  const loaders = [
    ...classPath.folders.map(folderLoader),
    ...classPath.jars.flatMap(jarsAt).map((jar) => jarLoader(jar, opened)),
  ];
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

function jarLoader(jar: string, opened: DisposableStack): ClassLoader {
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
  return (name) => {
    const entry = `${name}.class`;
    return zip.has(entry)
      ? [`${jar}!/${entry}`, reading(() => zip.getSync(entry).contentSync().toString("latin1"))]
      : null;
  };
}
