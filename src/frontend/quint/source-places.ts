import { dirname, relative, resolve } from "node:path";
import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import type { FileHost } from "../module/loaded.ts";
import { bodyOf, childrenOf, type Declaration, declarationsOf, lastSegment, type QuintExpr } from "./quint-ir.ts";
import type { Named, QuintModule, QuintOutput } from "./quint-ir.ts";

/** The locations of the nodes of a compiled spec by their ids, and the texts of the files. */
export interface SourceLocations {
  readonly spans: ReadonlyMap<number, Span>;
  readonly sources: ReadonlyMap<string, string>;
}

export const noLocations: SourceLocations = { spans: new Map(), sources: new Map() };

/** The output of `quint parse --source-map`. Indices count code points, and the end is included. */
interface SourceMap {
  readonly sourceIndex: Readonly<Record<string, string>>;
  readonly map: Readonly<
    Record<string, readonly [fileIndex: number, first: { index: number }, last: { index?: number }]>
  >;
}

/** Returns the locations of the nodes of `flat`. Flattening gives new ids to the declarations of an instance, which are
 *  located by a parsed declaration of the same name and structure. A node without such a match has no location. */
export function sourcePlaces(
  flat: QuintModule,
  parsed: QuintOutput,
  sourceMap: string,
  spec: string,
  host: FileHost,
): SourceLocations {
  const { spans, sources } = parsedPlaces(JSON.parse(sourceMap), spec, host);
  const originals = new Map<string, { readonly module: string; readonly ids: readonly number[] }[]>();
  for (const module of parsed.modules)
    for (const declaration of declarationsOf(module)) {
      const { key, ids } = structureOf(declaration);
      originals.set(key, [...(originals.get(key) ?? []), { module: module.name, ids }]);
    }
  for (const declaration of declarationsOf(flat)) {
    if (spans.has(declaration.id) || declaration.name.startsWith("q::")) continue;
    const { key, ids } = structureOf(declaration);
    const candidates = originals.get(key) ?? [];
    const original = candidates.find(({ module }) => declaration.name.split("::").includes(module)) ?? candidates[0];
    for (const [i, id] of ids.entries()) {
      const span = original && spans.get(original.ids[i]);
      if (span !== undefined) spans.set(id, span);
    }
  }
  return { spans, sources };
}

/** Converts the source map to spans of the parsed nodes, reading the files that it names. */
function parsedPlaces(
  { sourceIndex, map }: SourceMap,
  spec: string,
  host: FileHost,
): SourceLocations & { spans: Map<number, Span> } {
  const sources = new Map<string, string>();
  const files = new Map<number, { readonly file: string; readonly offsets: readonly number[] }>();
  for (const [index, path] of Object.entries(sourceIndex)) {
    const file = path === resolve(spec) ? spec : inDirectory(directoryOf(spec), relative(dirname(spec), path));
    const text = host.read(file);
    if (text === null) continue;
    const offsets = [0]; // the UTF-16 offset of each code point
    for (const character of text) offsets.push(offsets[offsets.length - 1] + character.length);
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

function bindersOf(e: QuintExpr): readonly Named[] {
  if (e.kind === "lambda") return e.params;
  return e.kind === "let" ? [e.opdef] : [];
}

/** Returns the operator of an application or the value of a literal; "" for any other node. */
function labelOf(e: QuintExpr): string {
  if (e.kind === "app") return lastSegment(e.opcode);
  return "value" in e ? `${e.value}` : "";
}

/** Returns a key that flattening does not change, and the ids of all nodes in preorder. */
export function structureOf(declaration: Declaration): { readonly key: string; readonly ids: readonly number[] } {
  const words = [declaration.kind, lastSegment(declaration.name)];
  const ids = [declaration.id];
  const visit = (e: QuintExpr): void => {
    const binders = bindersOf(e);
    ids.push(e.id, ...binders.map(({ id }) => id));
    // the compiler renames bound names that shadow others
    words.push(`${e.kind} ${labelOf(e).replace(/_\d+$/, "")} ${binders.length} ${childrenOf(e).length}`);
    childrenOf(e).forEach(visit);
  };
  const body = bodyOf(declaration);
  if (body !== null) visit(body);
  return { key: words.join("\n"), ids };
}
