import type { Span } from "../../base/span.ts";
import { findAlgorithm, readAlgorithm } from "../../frontend/pluscal/index.ts";
import { allStatements, type Statement } from "../../frontend/pluscal/tree.ts";
import type { OutlineEntry } from "./outline-entry.ts";

/** A name in the algorithm. */
interface Identifier {
  readonly text: string;
  readonly span: Span;
}

/** Returns the outline of a file's PlusCal algorithm: its variables, macros, procedures, processes and labels. Returns
 *  null if there is no algorithm, or if it has errors. */
export function outlineOfAlgorithm(text: string, file: string): OutlineEntry | null {
  const found = findAlgorithm(text);
  const algorithm = found === null ? null : readAlgorithm(text, file, found);
  if (found === null || algorithm === null) return null;
  const { name, variables, macros, procedures, processes, body } = algorithm;
  const children = [
    ...variables.map((variable) => leafEntry("variable", variable.name)),
    ...macros.map((macro) => blockEntry("macro", macro.name, macro.body)),
    ...procedures.map((procedure) => blockEntry("procedure", procedure.name, procedure.body)),
    ...(processes ?? []).map((process) => blockEntry("process", process.name, process.body)),
    ...labelsOf(body),
  ];
  const span: Span = { file, start: found.start, end: found.end };
  return { kind: "algorithm", name: name.text, span, at: name.span, children };
}

function leafEntry(kind: OutlineEntry["kind"], { text, span }: Identifier): OutlineEntry {
  return { kind, name: text, span, at: span, children: [] };
}

/** Returns an entry that reaches from the name to the end of the body, with the body's labels as children. */
function blockEntry(kind: OutlineEntry["kind"], name: Identifier, body: readonly Statement[]): OutlineEntry {
  const end = Math.max(name.span.end, ...allStatements(body).map(({ span }) => span.end));
  return { ...leafEntry(kind, name), span: { ...name.span, end }, children: labelsOf(body) };
}

function labelsOf(statements: readonly Statement[]): readonly OutlineEntry[] {
  return allStatements(statements).flatMap(({ label }) =>
    label === null ? [] : [leafEntry("label", { text: label.name, span: label.span })],
  );
}
