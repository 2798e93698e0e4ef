// In-memory workspaces for tests of the language service.
import {
  parseAlgorithms,
  type Environment,
  rememberParsed,
  type View,
  viewOf,
} from "../../../src/apps/language/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { Span } from "../../../src/base/span.ts";

export type Files = Readonly<Record<string, string>>;

/** Returns an environment in which the editor has these files. */
export function placeOf(files: Files): Environment {
  const parse = rememberParsed();
  return { host: memoryHost(files), libraries: [], parse, parseAlgorithms: parseAlgorithms(parse) };
}

/** Opens the file that contains `¦`, with the marker removed and the cursor at its offset. */
export function withCursor(files: Files): {
  readonly place: Environment;
  readonly view: View;
  readonly offset: number;
  readonly viewOf: (path: string) => View | null;
} {
  const [path, marked] = Object.entries(files).find(([, text]) => text.includes("¦")) ?? ["", ""];
  const place = placeOf({ ...files, [path]: marked.replace("¦", "") });
  const view = viewOf(path, place);
  if (view === null) throw new Error(`${path} has no module`);
  return { place, view, offset: marked.indexOf("¦"), viewOf: (other) => viewOf(other, place) };
}

/** Formats a span as `Spec.tla:3:5 text`. */
export function shown(span: Span, { host }: Environment): string {
  const text = host.read(span.file) ?? "";
  const lines = text.slice(0, span.start).split("\n");
  return `${span.file}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1} ${text.slice(span.start, span.end)}`;
}
