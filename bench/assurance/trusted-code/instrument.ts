import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { pathToFileURL } from "node:url";
import { outputOf } from "../../run-process.ts";
import { areas, excluded } from "./areas.ts";

export interface Source {
  readonly name: string;
  readonly area: string;
  readonly content: string;
}

export interface Mutant {
  /** The index among all mutants. */
  readonly id: number;
  readonly area: string;
  readonly file: string;
  readonly line: number;
  readonly original: string;
  readonly replacement: string;
}

interface Instrumented {
  readonly files: readonly { readonly name: string; readonly content: string }[];
  readonly mutants: readonly {
    readonly id: string;
    readonly fileName: string;
    readonly replacement: string;
    readonly location: Readonly<Record<"start" | "end", { readonly line: number; readonly column: number }>>;
  }[];
}

/** Returns the files of all areas, in a fixed order. */
export function trustedSources(root: string): readonly Source[] {
  const filesOf = (path: string): readonly string[] =>
    path.endsWith(".ts") ? [path] : readdirSync(join(root, path)).map((name) => `${path}/${name}`);
  return Object.entries(areas).flatMap(([area, paths]) =>
    paths
      .flatMap((path) => filesOf(posix.join("src", path)).toSorted())
      .filter((name) => name.endsWith(".ts") && !excluded.test(name))
      .map((name) => ({ name, area, content: readFileSync(join(root, name), "utf8") })),
  );
}

/** Returns all mutants of StrykerJS, and the sources with a switch for each. Installs the instrumenter into `folder`,
 *  which keeps Babel out of `npm ci`. */
export async function instrument(
  sources: readonly Source[],
  folder: string,
): Promise<{ readonly files: Instrumented["files"]; readonly mutants: readonly Mutant[] }> {
  const entry = join(folder, "node_modules/@stryker-mutator/instrumenter/dist/src/index.js");
  if (!existsSync(entry)) outputOf(["npm", "install", "--prefix", folder, "@stryker-mutator/instrumenter@10.3.0"]);
  const { Instrumenter } = await import(pathToFileURL(entry).href);
  const logger = { debug() {}, info() {}, warn: console.warn, isDebugEnabled: () => false };
  const { files, mutants }: Instrumented = await new Instrumenter(logger).instrument(
    sources.map((source) => ({ ...source, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [], noHeader: true },
  );
  const described = sources.flatMap(({ name, area, content }) => {
    const starts = [0, ...[...content.matchAll(/\n/g)].map(({ index }) => index + 1)];
    return mutants
      .filter(({ fileName }) => fileName === name)
      .map(({ id, replacement, location: { start, end } }) => {
        const original = content.slice(starts[start.line] + start.column, starts[end.line] + end.column);
        return { id: Number(id), area, file: name, line: start.line + 1, original, replacement };
      });
  });
  return { files, mutants: described };
}
