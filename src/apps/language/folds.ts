import { findAlgorithm } from "../../frontend/pluscal/index.ts";
import type { View } from "./view.ts";

/** A range of zero-based lines. Folding hides all but the first. */
export interface Fold {
  readonly start: number;
  readonly end: number;
  readonly kind: "comment" | "region";
}

/** Returns the folding ranges: multi-line definitions, expressions, proofs and comments, and the PlusCal translation.
 *  Of several ranges that start on one line, only the longest is kept. */
export function foldsOf({ text, path, loaded }: View): readonly Fold[] {
  const starts = lineStarts(text);
  const folds = new Map<number, Fold>();
  const add = (from: number, to: number, kind: Fold["kind"]): void => {
    const start = lineOf(starts, from);
    const end = lineOf(starts, to);
    if (end > start && (folds.get(start)?.end ?? -1) < end) folds.set(start, { start, end, kind });
  };
  const stack: unknown[] = [loaded.root, ...loaded.modules.values()].filter(({ span }) => span.file === path);
  while (stack.length > 0) {
    const part = stack.pop();
    if (typeof part !== "object" || part === null) continue;
    if ("file" in part && "start" in part && "end" in part) {
      if (part.file === path) add(Number(part.start), Number(part.end) - 1, "region");
    } else stack.push(...Object.values(part));
  }
  for (const { index, 0: comment } of text.matchAll(/^[ \t]*\\\*.*(?:\r?\n[ \t]*\\\*.*)+|\(\*[^]*?\*\)/gm))
    add(index + comment.search(/\S/), index + comment.length - 1, "comment");
  const body = findAlgorithm(text)?.translation?.body ?? null;
  if (body !== null) add(body.start - 1, body.end, "region");
  return [...folds.values()].sort((a, b) => a.start - b.start);
}

function lineStarts(text: string): readonly number[] {
  return [0, ...[...text.matchAll(/\r\n|\n|\r/g)].map(({ index, 0: end }) => index + end.length)];
}

/** The last line that begins at or before `offset`. */
function lineOf(starts: readonly number[], offset: number): number {
  let low = 0;
  for (let high = starts.length; low + 1 < high; ) {
    const middle = (low + high) >> 1;
    if (starts[middle] <= offset) low = middle;
    else high = middle;
  }
  return low;
}
