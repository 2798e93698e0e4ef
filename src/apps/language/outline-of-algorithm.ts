import type { Span } from "../../base/span.ts";
import { findAlgorithm, readAlgorithm } from "../../frontend/pluscal/index.ts";
import { allStatements, type Statement } from "../../frontend/pluscal/tree.ts";
import type { OutlineEntry } from "./outline-entry.ts";

/** The PlusCal algorithm of a file with its processes, procedures, macros and labels; null where it has none, or one with
 *  mistakes. */
export function outlineOfAlgorithm(text: string, file: string): OutlineEntry | null {
  const found = findAlgorithm(text);
  const algorithm = found === null ? null : readAlgorithm(text, file, found);
  if (found === null || algorithm === null) return null;
  const { name, variables, macros, procedures, processes, body } = algorithm;
  const named = (kind: OutlineEntry["kind"], { text: called, span }: typeof name): OutlineEntry => ({
    kind,
    name: called,
    span,
    at: span,
    children: [],
  });
  const block = (kind: OutlineEntry["kind"], called: typeof name, statements: readonly Statement[]): OutlineEntry => {
    const children = labelsOf(statements);
    const end = Math.max(called.span.end, ...allStatements(statements).map(({ span }) => span.end));
    return { ...named(kind, called), span: { ...called.span, end }, children };
  };
  const children = [
    ...variables.map((one) => named("variable", one.name)),
    ...macros.map((one) => block("macro", one.name, one.body)),
    ...procedures.map((one) => block("procedure", one.name, one.body)),
    ...(processes ?? []).map((one) => block("process", one.name, one.body)),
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
