import type { Span } from "../../base/span.ts";
import { fileAndLine } from "../../core/diagnostic/index.ts";
import type { Checked } from "../answer/index.ts";

const maxQuoted = 60;

/** Returns the file and line of an expression, or "an inferred type" for text that the user never wrote. Empty if it has no
 *  source. */
export function placeOf(span: Span, { model: { sources }, details: { induction } }: Checked): string {
  const text = sources.get(span.file) ?? "";
  const line = text.slice(text.lastIndexOf("\n", span.start) + 1).split("\n", 1)[0];
  const types = span.file === "--inv" && induction?.addedTypes !== undefined ? induction.missing : [];
  return types.some((type) => line.includes(type)) ? "an inferred type" : fileAndLine(span, sources);
}

/** Returns a reason with the place of its expression and the start of its text, as in "..., in Queue.tla:6 (SortSeq(q, <))". */
export function withPlace(reason: string, span: Span | undefined, answer: Checked): string {
  const place = span === undefined ? "" : placeOf(span, answer);
  if (span === undefined || place === "") return reason;
  const text = (answer.model.sources.get(span.file) ?? "").slice(span.start, span.end).replaceAll(/\s+/g, " ");
  return `${reason}, in ${place} (${text.length > maxQuoted ? `${text.slice(0, maxQuoted - 4)} ...` : text})`;
}
