import { joinSpans, type Span } from "../../base/span.ts";
import type { ModuleNode, Name, Unit } from "../../frontend/syntax/tree.ts";
import { outlineOfAlgorithm } from "./outline-of-algorithm.ts";
import type { View } from "./view.ts";
import type { OutlineEntry } from "./outline-entry.ts";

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
