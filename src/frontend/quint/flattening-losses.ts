// `quint compile` flattens all modules into one. This loses information in two ways, which are detected here by
// comparing the flat module with the output of `quint parse`: it merges declarations that have the same name, and it
// drops assumptions. Names that start with "q::" are the compiler's entry points, such as `q::init`.
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { quintDiagnostic } from "./catalogue.ts";
import { bodyOf, childrenOf, type Declaration, declarationsOf, lastSegment } from "./quint-ir.ts";
import type { QuintExpr, QuintModule, QuintOutput } from "./quint-ir.ts";
import { reach } from "./reach.ts";
import { type SourceLocations, structureOf } from "./source-places.ts";

/** Lists the nodes in preorder, so that expressions of the same structure correspond by index. */
const nodesOf = (e: QuintExpr | null): readonly QuintExpr[] => (e ? [e, ...childrenOf(e).flatMap(nodesOf)] : []);

/** Returns the name that a node refers to or calls, or "". */
function referenceOf(e: QuintExpr): string {
  if (e.kind === "name") return e.name;
  return e.kind === "app" ? e.opcode : "";
}

const importsOf = ({ declarations }: QuintModule) => declarations.filter((item) => "protoName" in item);

/** Quint's flattening keeps one declaration for each name, even if two imported modules use the name for different
 *  things. Returns E291 if this changes the meaning of a name that the entry points reach. */
export function findMergedName(flat: QuintModule, parsed: QuintOutput, places: SourceLocations): Diagnostic | null {
  const all = parsed.modules.flatMap(declarationsOf);
  const byId = new Map(all.map((item) => [item.id, item]));
  const byStructure = new Map<string, readonly Declaration[]>();
  for (const item of all) {
    const { key } = structureOf(item);
    byStructure.set(key, [...(byStructure.get(key) ?? []), item]);
  }
  // the parsed declarations that a flat one may come from; those of an instance have new ids, so match by structure
  const originsOf = (item: Declaration): readonly Declaration[] => {
    const own = byId.get(item.id);
    return own === undefined ? (byStructure.get(structureOf(item).key) ?? []) : [own];
  };
  // the declaration that a name referred to before flattening
  const targetOf = (e: QuintExpr): Declaration | undefined => byId.get(parsed.table?.[e.id]?.id ?? Number.NaN);
  const isEquivalent = (a: Declaration | undefined, b: Declaration | undefined): boolean => {
    if (a === b) return true;
    if (a?.kind !== "def" || b?.kind !== "def" || structureOf(a).key !== structureOf(b).key) return false;
    const others = nodesOf(b.expr);
    return nodesOf(a.expr).every(
      (e, i) => referenceOf(e) === referenceOf(others[i]) && isEquivalent(targetOf(e), targetOf(others[i])),
    );
  };
  const globals = new Map(declarationsOf(flat).map((item) => [item.name, item]));
  // whether `name` in the flat module still means the declaration `intended`
  const isPreserved = (name: string, intended: Declaration | undefined): boolean => {
    const found = globals.get(name);
    // an instance replaces a constant by a definition
    if (found === undefined || intended === undefined || (intended.kind === "const" && found.kind === "def"))
      return true;
    const origins = originsOf(found);
    return origins.length === 0 || origins.some((item) => isEquivalent(item, intended));
  };
  const entries = declarationsOf(flat).filter((item) => item.kind === "assume" || item.name.startsWith("q::"));
  const roots = entries.flatMap((item) => bodyOf(item) ?? []);
  for (const declaration of [...entries, ...reach(roots, globals).declarations]) {
    const isEntryPoint = declaration.name.startsWith("q::");
    const copies = originsOf(declaration).map((item) => nodesOf(bodyOf(item)));
    for (const [i, e] of nodesOf(bodyOf(declaration)).entries()) {
      const name = referenceOf(e);
      const intended = isEntryPoint
        ? visibleDeclarations(name, flat.name, parsed)
        : copies.map((nodes) => targetOf(nodes[i]));
      if (intended.length === 0 || intended.some((item) => isPreserved(name, item))) continue;
      const span = places.spans.get(intended[0]?.id ?? e.id) ?? noSpan;
      return quintDiagnostic("E291", { name: lastSegment(name) }, span);
    }
  }
  return null;
}

/** Returns the declarations that an unqualified name in the main module refers to, itself or by a direct import. */
function visibleDeclarations(name: string, main: string, { modules }: QuintOutput): readonly Declaration[] {
  const named = (wanted: string) => modules.filter((item) => item.name === wanted);
  const imported = named(main)
    .flatMap(importsOf)
    .filter(({ kind, defName }) => kind === "import" && (defName === "*" || defName === name));
  return [main, ...imported.map(({ protoName }) => protoName)]
    .flatMap(named)
    .flatMap(declarationsOf)
    .filter((item) => item.name === name);
}

/** Returns W290 for each assumption of the main module, or of one that it imports, that flattening has dropped. */
export function droppedAssumptions(
  flat: QuintModule,
  parsed: QuintOutput,
  places: SourceLocations,
): readonly Diagnostic[] {
  const used = new Set(parsed.modules.filter(({ name }) => name === flat.name));
  for (const module of used)
    for (const { protoName } of importsOf(module))
      for (const item of parsed.modules) if (item.name === protoName) used.add(item);
  const kept = new Set(declarationsOf(flat).map(({ id }) => id));
  return [...used]
    .flatMap(declarationsOf)
    .filter(({ kind, id }) => kind === "assume" && !kept.has(id))
    .map(({ name, id }) => quintDiagnostic("W290", { name }, places.spans.get(id) ?? noSpan));
}
