import { readdirSync, readFileSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("../..", import.meta.url));

export interface SourceFile {
  readonly path: string; // from the root of the project, with slashes
  readonly text: string;
}

/** The output of `npm run bench`, `npm run site` and `npm run vscode`. */
const generated = /^(bench\/results|docs\/\.vitepress\/(dist|cache)|editors\/vscode\/out)\//;

/** These files, and those below these folders, whose names end in one of `endings`, sorted by path. Throws if one
 *  is missing: a rule about a folder that has moved would hold of nothing. */
export function sourceFiles(places: readonly string[], endings: readonly string[]): readonly SourceFile[] {
  const paths = places.flatMap((place) =>
    statSync(`${root}${place}`).isFile()
      ? [place]
      : readdirSync(`${root}${place}`, { recursive: true }).map(
          (path) => `${place}/${String(path).replaceAll("\\", "/")}`,
        ),
  );
  return paths
    .filter((path) => endings.some((ending) => path.endsWith(ending)) && !generated.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(`${root}${path}`, "utf8") }));
}

/** TypeScript text with comments, strings, templates and regular expressions blanked out; lines and columns stay. */
export function codeOnly(text: string): string {
  const token =
    /\/\/[^\n]*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[\s\S]|[^`\\])*`|(?<=[(,=:[!&|?{};\n]\s*)\/(?![/*])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\/[a-z]*/g;
  return text.replace(token, (found) => found.replace(/[^\n]/g, " "));
}
