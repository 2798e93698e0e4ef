// A Quint spec is checked by translating it to a TLA+ module. This file stores and reads the source map of that
// translation, so that diagnostics and traces point into the Quint text.
import type { Span } from "../../base/span.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { QuintSpec } from "../../core/trace/quint-notation.ts";
import type { Type } from "../../core/trace/type.ts";
import type { FileHost, ParseFile } from "../module/loaded.ts";
import { parseFile } from "../module/parse-file.ts";
import { relocate } from "../module/relocate.ts";
import { parse } from "../syntax/index.ts";

/** A range of a generated module, and the span of the source text that it translates. */
export type SourceMark = readonly [start: number, end: number, source: Span];

/** Relates a generated module to its Quint spec. It is stored as a file of the host, so that jobs carry it along. */
export interface Translation
  extends Pick<
    QuintSpec,
    | "visibleVariables"
    | "uncheckedAssumptions"
    | "omissions"
    | "partialCalls"
    | "decisionPoints"
    | "checkedFolds"
    | "everyOrder"
  > {
  /** The path of the Quint spec. */
  readonly source: string;
  readonly files: { readonly spec: string; readonly config: string };
  /** Inner ranges precede those around them. */
  readonly marks: readonly SourceMark[];
  /** `name` is the variable's name in the generated module, and `original` its name in Quint's flattened module. */
  readonly variables: readonly { readonly name: string; readonly original: string; readonly type: Type }[];
}

/** Serializes a translation as JSON. The only maps in it are the `fields` of types, which become lists of entries. */
export const translationText = (translation: Translation): string =>
  JSON.stringify(translation, (_, value) => (value instanceof Map ? [...value] : value));

export interface ReadTranslation extends Translation {
  readonly sources: Sources;
  readonly quint: QuintSpec;
  /** Parses the generated module with the locations of its source, and other files as usual. */
  readonly parse: ParseFile;
}

/** Reads what `translationText` has written; null if the host has no such file. */
export function readTranslation(path: string, host: FileHost): ReadTranslation | null {
  const text = host.read(path);
  if (text === null) return null;
  const translation: Translation = JSON.parse(text, (key, value) => (key === "fields" ? new Map(value) : value));
  const { source, files, marks, variables, uncheckedAssumptions, omissions, partialCalls, everyOrder } = translation;
  const paths = new Set(marks.map(([, , { file }]) => file));
  return {
    ...translation,
    quint: {
      source,
      uncheckedAssumptions,
      omissions,
      partialCalls,
      checkedFolds: translation.checkedFolds,
      visibleVariables: translation.visibleVariables,
      everyOrder,
      decisionPoints: translation.decisionPoints,
      types: new Map(variables.map(({ name, type }) => [name, type])),
      names: new Map(variables.map(({ name, original }) => [name, original])),
    },
    sources: new Map([...paths].map((file) => [file, host.read(file) ?? ""])),
    // a string of the spec may look like PlusCal
    parse: (module, file) =>
      file === files.spec ? relocate(parse(module, file), locator(module, file, marks)) : parseFile(module, file),
  };
}

/**
 * Returns a function that maps a range of the generated `text` to a span of the source. A range that translates a
 * source expression gets its span. A part of such a range, like the `i + 1` of a list index, gets an empty span there,
 * so that no explanation shows it under a text with another value.
 */
function locator(text: string, file: string, marks: readonly SourceMark[]): (start: number, end: number) => Span {
  /** The parser's spans may lack the parentheses that a mark includes, so these are ignored. */
  const keyOf = (start: number, end: number): string => {
    let [from, to] = [start, end];
    while (text[from] === "(") from++;
    while (text[to - 1] === ")") to--;
    return `${from} ${to}`;
  };
  const exact = new Map(marks.map(([start, end, source]) => [keyOf(start, end), source]));
  // for each offset, the index of the innermost mark around it, or -1
  const innermost = new Int32Array(text.length).fill(-1);
  for (let i = marks.length - 1; i >= 0; i--) innermost.fill(i, marks[i][0], marks[i][1]);
  return (start, end) => {
    const exactSpan = exact.get(keyOf(start, end));
    if (exactSpan !== undefined) return exactSpan;
    const enclosing = marks[innermost[start]]?.[2];
    return enclosing === undefined ? { file, start, end } : { ...enclosing, end: enclosing.start };
  };
}
