import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import { declarationOf, identityOf, type Occurrence } from "./occurrence.ts";
import type { Place, View } from "./view.ts";

/** A reader of views that remembers them. */
export type ViewOf = (path: string) => View | null;

/** The places of the name at an occurrence in all files that can know it: those beside the one where it is declared, and in the
 *  libraries. In the order of files and places. */
export function mentionsOf(
  view: View,
  { meaning, span: { start, end } }: Occurrence,
  place: Place,
  viewOf: ViewOf,
): readonly Span[] {
  const identity = identityOf(meaning);
  const name = view.text.slice(start, end);
  const from = [declarationOf(meaning)?.file ?? view.path, view.path];
  const files =
    meaning.kind === "local" || meaning.kind === "field" ? from.slice(0, 1) : filesNaming(name, from, place);
  return files.flatMap((path) =>
    (viewOf(path)?.occurrences ?? []).filter((one) => identityOf(one.meaning) === identity).map(({ span }) => span),
  );
}

/** Modules and configurations whose text has the name. A module sees only files of its own folder and of the libraries. */
function filesNaming(name: string, from: readonly string[], { host, libraries }: Place): readonly string[] {
  const directories = new Set([...from.map(directoryOf), ...libraries]);
  const files = [...directories].flatMap((directory) =>
    (host.list?.(directory) ?? []).map((file) => inDirectory(directory, file)),
  );
  return [...new Set([...from, ...files])].filter(
    (path) => /\.(?:tla|cfg)$/.test(path) && host.read(path)?.includes(name) === true,
  );
}
