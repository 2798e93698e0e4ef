import { remember } from "../../base/remember.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { oneLine, sourceText } from "../../semantics/problem/source-text.ts";
import type { Part } from "../../frontend/config/part.ts";
import { findAlgorithm, type Found } from "../../frontend/pluscal/find-algorithm.ts";
import { inlineText } from "../../frontend/print/inline-text.ts";
import type { Scene } from "./scene.ts";

/** Returns the text of a formula on one line. A formula of PlusCal need not be one piece of the algorithm, as when it
 *  joins a macro and its arguments; then its translation is printed. */
export function quote(scene: Scene, part: Part): string {
  return (isScattered(scene, part) ? translationOf(scene, part) : null) ?? sourceText(part, scene.sources);
}

const algorithmsOf = remember(
  (sources: Scene["sources"]): ReadonlyMap<string, Found | null> =>
    new Map([...sources].map(([file, text]) => [file, findAlgorithm(text)])),
  new WeakMap(),
);

/** Returns the algorithm of a file, if the offset lies in it. */
export function algorithmAt({ sources }: Scene, file: string, offset: number): Found | null {
  const found = algorithmsOf(sources).get(file) ?? null;
  return found !== null && found.start <= offset && offset < found.end ? found : null;
}

/** Whether a formula of an algorithm has a part outside its span, or a span that crosses the end of a statement. */
function isScattered(scene: Scene, { expr }: Part): boolean {
  const { file, start, end } = expr.span;
  if (algorithmAt(scene, file, start) === null) return false;
  const text = oneLine((scene.sources.get(file) ?? "").slice(start, end).replaceAll(/"(?:[^"\\\n]|\\.)*"/g, ""));
  if (/;|:=|^(?:with|either|if|while)\b/.test(text)) return true;
  return [...reachable(expr)].some(({ span }) => span.file === file && (span.start < start || span.end > end));
}

/** Prints the translation of a formula, with the values of its bound variables in their places. */
function translationOf({ program, sources }: Scene, { expr, frames }: Part): string | null {
  const free = freeLocals(expr);
  const locals = [...reachable(expr)].flatMap((e) => {
    if ((e.kind !== "local" && e.kind !== "apply-local") || !free.has(e.id)) return [];
    const span = { file: "", start: 0, end: e.name.length };
    const alone: Part = { expr: { kind: "local", id: e.id, name: e.name, span }, frames };
    return [[e.id, sourceText(alone, new Map([...sources, ["", e.name]]))] as const];
  });
  return inlineText(program, expr, Infinity, new Map(locals));
}
