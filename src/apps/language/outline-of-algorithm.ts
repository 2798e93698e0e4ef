import type { Span } from "../../base/span.ts";
import { findAlgorithm, readAlgorithm } from "../../frontend/pluscal/index.ts";
import { allStatements, type Statement } from "../../frontend/pluscal/tree.ts";
import type { OutlineEntry } from "./outline-entry.ts";

/** The PlusCal algorithm of a file with its processes, procedures, macros and labels; null where it has none, or one
 *  with mistakes. */
export function outlineOfAlgorithm(text: string, file: string): OutlineEntry | null {
  const found = findAlgorithm(text);
  const algorithm = found === null ? null : readAlgorithm(text, file, found);
  if (found === null || algorithm === null) return null;
  const { name, variables, macros, procedures, processes, body } = algorithm;
  const named = (kind: OutlineEntry["kind"], { text: identifier, span }: typeof name): OutlineEntry => ({
    kind,
    name: identifier,
    span,
    at: span,
    children: [],
  });
  const block = (
    kind: OutlineEntry["kind"],
    identifier: typeof name,
    statements: readonly Statement[],
  ): OutlineEntry => {
    const children = labelsOf(statements);
    const end = Math.max(identifier.span.end, ...allStatements(statements).map(({ span }) => span.end));
    return { ...named(kind, identifier), span: { ...identifier.span, end }, children };
  };
  const children = [
    ...variables.map((item) => named("variable", item.name)),
    ...macros.map((item) => block("macro", item.name, item.body)),
    ...procedures.map((item) => block("procedure", item.name, item.body)),
    ...(processes ?? []).map((item) => block("process", item.name, item.body)),
    ...labelsOf(body),
  ];
  const span: Span = { file, start: found.start, end: found.end };
  return { kind: "algorithm", name: name.text, span, at: name.span, children };
}

function labelsOf(statements: readonly Statement[]): readonly OutlineEntry[] {
  return allStatements(statements).flatMap(({ label }) =>
    label === null
      ? []
      : [{ kind: "label" as const, name: label.name, span: label.span, at: label.span, children: [] }],
  );
}
