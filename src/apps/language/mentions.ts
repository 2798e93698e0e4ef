import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import { declarationOf, identityOf, type Occurrence } from "./occurrence.ts";
import type { Environment, View } from "./view.ts";

/** A caching function that returns the view of a file. */
export type ViewOf = (path: string) => View | null;

/** Returns all references to the name at an occurrence, by file and then by position. It searches the files that can
 *  see the name: those next to the declaring file or to this one, and those in the library folders. */
export function mentionsOf(
  view: View,
  { meaning, span: { start, end } }: Occurrence,
  environment: Environment,
  viewOf: ViewOf,
): readonly Span[] {
  const identity = identityOf(meaning);
  const name = view.text.slice(start, end);
  const declaringFile = declarationOf(meaning)?.file ?? view.path;
  const isFileLocal = meaning.kind === "local" || meaning.kind === "field";
  const files = isFileLocal ? [declaringFile] : filesNaming(name, [declaringFile, view.path], environment);
  return files.flatMap((path) =>
    (viewOf(path)?.occurrences ?? [])
      .filter((occurrence) => identityOf(occurrence.meaning) === identity)
      .map(({ span }) => span),
  );
}

/** Returns the modules and configurations whose text contains the name. A module can see only files in its own folder
 *  and in the library folders. */
function filesNaming(name: string, startFiles: readonly string[], { host, libraries }: Environment): readonly string[] {
  const directories = new Set([...startFiles.map(directoryOf), ...libraries]);
  const files = [...directories].flatMap((directory) =>
    (host.list?.(directory) ?? []).map((file) => inDirectory(directory, file)),
  );
  return [...new Set([...startFiles, ...files])].filter(
    (path) => /\.(?:tla|cfg)$/.test(path) && host.read(path)?.includes(name) === true,
  );
}
