import { joinSpans, type Span } from "../../base/span.ts";
import type { ModuleNode, Name, Unit } from "../../frontend/syntax/tree.ts";
import type { View } from "./view.ts";
import { findAlgorithm, readAlgorithm } from "../../frontend/pluscal/index.ts";
import { allStatements, type Statement } from "../../frontend/pluscal/tree.ts";

/** Returns the outline of a file: its modules, with their declarations and definitions. A PlusCal algorithm is one more
 *  child of its module, and replaces the definitions that are generated from it. */
export function outlineOf({ path, text, loaded }: View): readonly OutlineEntry[] {
  const algorithm = outlineOfAlgorithm(text, path);
  const modules = [...new Set([loaded.root, ...loaded.modules.values()])].filter(({ span }) => span.file === path);
  const isGenerated = ({ at }: OutlineEntry): boolean =>
    algorithm !== null && algorithm.span.start <= at.start && at.start < algorithm.span.end;
  const isWritten = (entry: OutlineEntry): boolean => entry.at.file === path && !isGenerated(entry);
  const withAlgorithm = (entry: OutlineEntry): OutlineEntry => {
    const children = entry.children.filter(isWritten).map(withAlgorithm);
    const containsAlgorithm = algorithm !== null && entry.kind === "module" && isInside(algorithm.span, entry.span);
    return containsAlgorithm
      ? { ...entry, children: sortByPosition([...children, algorithm]) }
      : { ...entry, children };
  };
  return sortByPosition(modules.map(moduleEntry).map(withAlgorithm));
}

function moduleEntry(module: ModuleNode): OutlineEntry {
  const { name, span, units } = module;
  return { kind: "module", name: name.text, span, at: name.span, children: units.flatMap(unitEntries) };
}

function unitEntries(unit: Unit): readonly OutlineEntry[] {
  const entry = (kind: OutlineEntry["kind"], { text, span: at }: Name, whole?: Span): OutlineEntry => {
    const span = whole?.file === at.file ? joinSpans(whole, at) : at;
    return { kind, name: text, span, at, children: [] };
  };
  switch (unit.kind) {
    case "constants":
      return unit.declarations.map(({ name }) => entry("constant", name));
    case "variables":
      return unit.names.map((name) => entry("variable", name));
    case "operator":
    case "function":
      return [entry(unit.kind, unit.name, unit.span)];
    case "instance-definition":
      return [entry("instance", unit.name, unit.span)];
    case "theorem":
    case "assume":
      return unit.name === null ? [] : [entry(unit.kind === "assume" ? "assumption" : "theorem", unit.name, unit.span)];
    case "module":
      return [moduleEntry(unit)];
    case "recursive":
    case "instance":
    case "facts":
      return [];
  }
}

const isInside = (inner: Span, outer: Span): boolean => outer.start <= inner.start && inner.end <= outer.end;

function sortByPosition(entries: readonly OutlineEntry[]): readonly OutlineEntry[] {
  return [...entries].sort((a, b) => a.span.start - b.span.start);
}

/** A named part of a file, as shown in the outline. */
export interface OutlineEntry {
  readonly kind:
    | "module"
    | "constant"
    | "variable"
    | "operator"
    | "function"
    | "instance"
    | "theorem"
    | "assumption"
    | "algorithm"
    | "process"
    | "procedure"
    | "macro"
    | "label";
  readonly name: string;
  /** `span` covers the whole entry, and `at` only its name. */
  readonly span: Span;
  readonly at: Span;
  readonly children: readonly OutlineEntry[];
}

/** A name in the algorithm. */
interface Identifier {
  readonly text: string;
  readonly span: Span;
}

/** Returns the outline of a file's PlusCal algorithm: its variables, macros, procedures, processes and labels. Returns
 *  null if there is no algorithm, or if it has errors. */
function outlineOfAlgorithm(text: string, file: string): OutlineEntry | null {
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
