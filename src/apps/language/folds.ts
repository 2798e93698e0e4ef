import type { Span } from "../../base/span.ts";
import { findAlgorithm } from "../../frontend/pluscal/index.ts";
import type { View } from "./view.ts";
import { lineIndexOf } from "../../core/diagnostic/position.ts";

/** A range of zero-based lines. Folding hides all but the first. */
export interface Fold {
  readonly start: number;
  readonly end: number;
  readonly kind: "comment" | "region";
}

/** Two or more consecutive line comments, or a block comment. */
const commentPattern = /^[ \t]*\\\*.*(?:\r?\n[ \t]*\\\*.*)+|\(\*[^]*?\*\)/gm;

/** Returns the folding ranges: multi-line definitions, expressions, proofs and comments, and the PlusCal translation.
 *  Of several ranges that start on one line, only the longest is kept. */
export function foldsOf({ text, path, loaded }: View): readonly Fold[] {
  const folds = new Map<number, Fold>(); // by first line
  const add = (from: number, to: number, kind: Fold["kind"]): void => {
    const start = lineIndexOf(text, from);
    const end = lineIndexOf(text, to);
    if (end > start && (folds.get(start)?.end ?? -1) < end) folds.set(start, { start, end, kind });
  };
  const modules = [loaded.root, ...loaded.modules.values()].filter(({ span }) => span.file === path);
  for (const { start, end } of spansIn(modules, path)) add(start, end - 1, "region");
  for (const { index, 0: comment } of text.matchAll(commentPattern))
    add(index + comment.search(/\S/), index + comment.length - 1, "comment");
  const translation = findAlgorithm(text)?.translation?.body ?? null;
  // from the line of BEGIN TRANSLATION to the line of END TRANSLATION
  if (translation !== null) add(translation.start - 1, translation.end, "region");
  return [...folds.values()].sort((a, b) => a.start - b.start);
}

/** Yields the spans in `file` of all nodes of these syntax trees. It walks them as plain objects, so it needs no case
 *  for each kind of node. */
function* spansIn(trees: readonly unknown[], file: string): Generator<Span> {
  const stack = [...trees];
  while (stack.length > 0) {
    const part = stack.pop();
    if (typeof part !== "object" || part === null) continue;
    const isSpan = "file" in part && "start" in part && "end" in part;
    if (!isSpan) stack.push(...Object.values(part));
    else if (part.file === file) yield { file, start: Number(part.start), end: Number(part.end) };
  }
}
