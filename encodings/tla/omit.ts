import type { Span } from "../../src/base/span.ts";
import type { Machine } from "./context.ts";

/** Records that the encoding covers only some values of a choice. Counterexamples stay valid, but no success is. */
export function omit({ omissions }: Machine, detail: string, span: Span): void {
  const isKnown = omissions.some(
    (known) => known.detail === detail && known.span?.file === span.file && known.span.start === span.start,
  );
  if (!isKnown) omissions.push({ reason: "values", detail, span });
}
