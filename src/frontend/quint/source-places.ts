import { dirname, relative, resolve } from "node:path";
import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import type { FileHost } from "../module/loaded.ts";

/** The locations of the nodes of a compiled spec by their ids, and the texts of the files. */
export interface SourceLocations {
  readonly spans: ReadonlyMap<number, Span>;
  readonly sources: ReadonlyMap<string, string>;
}

export const noLocations: SourceLocations = { spans: new Map(), sources: new Map() };

/** The output of `quint parse --source-map`. Indices count code points, and the end is included. */
export interface SourceMap {
  readonly sourceIndex: Readonly<Record<string, string>>;
  readonly map: Readonly<
    Record<string, readonly [fileIndex: number, first: { index: number }, last: { index?: number }]>
  >;
}

/** Converts the source map to spans, reading the files that it names. */
export function sourcePlaces({ sourceIndex, map }: SourceMap, spec: string, host: FileHost): SourceLocations {
  const sources = new Map<string, string>();
  const files = new Map<number, { readonly file: string; readonly offsets: readonly number[] }>();
  for (const [index, path] of Object.entries(sourceIndex)) {
    const file = path === resolve(spec) ? spec : inDirectory(directoryOf(spec), relative(dirname(spec), path));
    const text = host.read(file);
    if (text === null) continue;
    const offsets = [0]; // the UTF-16 offset of each code point
    // Quint reads an imported file with LF in place of CRLF
    for (const character of file === spec ? text : (text.match(/\r\n|./gsu) ?? []))
      offsets.push(offsets[offsets.length - 1] + character.length);
    sources.set(file, text);
    files.set(Number(index), { file, offsets });
  }
  const spans = new Map<number, Span>();
  for (const [id, [index, first, last]] of Object.entries(map)) {
    const { file = "", offsets = [] } = files.get(index) ?? {};
    const start = offsets[first.index];
    const end = offsets[(last.index ?? first.index) + 1];
    if (start <= end) spans.set(Number(id), { file, start, end }); // false if either is undefined
  }
  return { spans, sources };
}
