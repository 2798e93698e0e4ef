import { createHash } from "node:crypto";
import type { Span } from "../../../src/base/span.ts";
import type { Argument } from "../../../src/core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../src/core/ir/reachable.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";

export interface Typo {
  readonly span: Span;
  readonly right: string;
  readonly wrong: string;
  /** The whole file with the typo. */
  readonly text: string;
}

/** A number that depends only on `seed`. */
export const hashOf = (seed: string): number => createHash("sha256").update(seed).digest().readUInt32BE();

/** Misspells one quoted word of three or more letters that Next or a property compares with. Null if there is none. */
export function plantTypo(model: Model, seed: string): Typo | null {
  const { problem } = pose(model);
  if (problem?.next == null) return null;
  const formulas = [problem.next, ...[...problem.checks, ...problem.liveness].map(({ expr }) => expr)];
  const parts = formulas.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, problem.program))]);
  const textOf = ({ file, start, end }: Span): string => model.sources.get(file)?.slice(start, end) ?? "";
  const spans = [...new Set(parts.flatMap(comparedOperands))]
    .map(({ span }) => span)
    .filter((span) => !span.file.startsWith("<") && /^"[A-Za-z][A-Za-z_-]{2,}"$/.test(textOf(span)));
  if (spans.length === 0) return null;
  const span = spans[hashOf(`place ${seed}`) % spans.length];
  const right = textOf(span).slice(1, -1);
  const wrong = misspell(right, seed);
  const source = model.sources.get(span.file) ?? "";
  return { span, right, wrong, text: `${source.slice(0, span.start)}"${wrong}"${source.slice(span.end)}` };
}

/** The operands of `=` and `#`, and the listed elements after `\in` and `\notin`, except in `x' = e` and `x' \in S`. */
function comparedOperands(e: Argument): readonly Argument[] {
  if (e.kind !== "builtin" || !["=", "#", "\\in", "\\notin"].includes(e.operator)) return [];
  const [left, right] = e.arguments;
  return left.kind === "prime" ? [] : [left, ...(right.kind === "set" ? right.elements : [right])];
}

/** Deletes, doubles or replaces a letter, or swaps two. */
function misspell(word: string, seed: string): string {
  const i = hashOf(`letter ${seed}`) % (word.length - 1);
  const [before, after] = [word.slice(0, i), word.slice(i + 2)];
  const [a, b] = [word[i], word[i + 1]];
  const edits = [a, a + b + b, a + (b.toLowerCase() === "e" ? "a" : "e"), b + a].filter((edit) => edit !== a + b);
  return before + edits[hashOf(`edit ${seed}`) % edits.length] + after;
}
