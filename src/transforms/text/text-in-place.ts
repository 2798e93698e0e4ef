import type { Span } from "../../base/span.ts";
import type { Sources } from "../../core/diagnostic/index.ts";

/** The text of an expression, on lines of its own where it has several, so that the bullets of its lists stay below one another; null
 *  where there is no file with it. */
export function textInPlace({ file, start, end }: Span, sources: Sources): string | null {
  const source = sources.get(file);
  if (source === undefined || file.startsWith("<")) return null;
  const text = source.slice(start, end);
  const column = start - (source.lastIndexOf("\n", start - 1) + 1);
  return text.includes("\n") ? `\n${" ".repeat(column)}${text}\n` : text;
}
