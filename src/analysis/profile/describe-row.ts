import { positionOf, type Sources } from "../../core/diagnostic/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { type Algorithm, inAlgorithm } from "../../core/trace/index.ts";

/** Where an expression stands, and its text on one line. */
export interface Described {
  readonly file: string;
  readonly line: number; // from 1
  readonly column: number; // from 1
  readonly text: string;
}

/** The text of an expression with its place; what no source text stands for is described by its kind. Text that only the
 *  translation of an algorithm has is placed at its step. */
export function describeExpr(e: Expr, sources: Sources, algorithms: readonly Algorithm[] = []): Described {
  const source = sources.get(e.span.file);
  const { file, start } = inAlgorithm(e.span, algorithms);
  const { line, column } = positionOf(sources.get(file) ?? "", start);
  const text =
    source === undefined ? "" : withoutComments(source.slice(e.span.start, e.span.end)).replaceAll(/\s+/g, " ").trim();
  return { file, line, column, text: text === "" ? e.kind : text };
}

function withoutComments(text: string): string {
  return text.replaceAll(/\(\*[^]*?\*\)/g, " ").replaceAll(/\\\*[^\n]*/g, " ");
}

/** At most `length` characters of a text. */
export function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 3)}...`;
}
