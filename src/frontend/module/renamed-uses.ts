import type { Span } from "../../base/span.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { plusCalDiagnostic } from "../pluscal/catalogue.ts";
import { findAlgorithm, type Renaming } from "../pluscal/index.ts";
import type { ExprNode, ModuleNode, Unit } from "../syntax/tree.ts";
import { instancedModules } from "./instanced-modules.ts";
import type { LoadedModules } from "./loaded.ts";

/** A string, which may be a label, or a name, which may be a variable. */
interface Use {
  readonly kind: Renaming["kind"];
  readonly text: string;
  readonly span: Span;
}

/**
 * Warns where a formula quotes the old name of a renamed label, or uses that of a renamed variable (W143). A definition
 * that also has the new name is taken to mean what it says. Each renaming is reported once for each definition.
 */
export function renamedUses(
  { root, modules }: LoadedModules,
  renamings: readonly Renaming[],
  sources: Sources,
): readonly Diagnostic[] {
  const all = [root, ...[...modules.values()].filter(({ name }) => name.text !== root.name.text)];
  return [...new Set(renamings.map(({ span }) => span.file))].flatMap((file) => {
    const isWritten = writtenByUser(file, sources.get(file) ?? "");
    const own = renamings.filter(({ span }) => span.file === file);
    return dependentUnits(all, file).flatMap((unit) => {
      const uses = usesIn(unit).filter(isWritten);
      return own.flatMap((renaming) => {
        const useOf = (name: string): Use | undefined =>
          uses.find(({ kind, text }) => kind === renaming.kind && text === name);
        const use = useOf(renaming.to) === undefined ? useOf(renaming.from) : undefined;
        const declaration = { message: "declared here", span: renaming.span };
        return use === undefined ? [] : [plusCalDiagnostic("W143", renaming, use.span, [declaration])];
      });
    });
  });
}

/** Returns a test that excludes what the translator has written or rewritten in the file of an algorithm. */
function writtenByUser(file: string, source: string): (use: Use) => boolean {
  const found = findAlgorithm(source);
  const body = found?.translation?.body;
  return ({ kind, span }) => {
    if (span.file.startsWith("<")) return false;
    if (span.file !== file || found === null) return true;
    if (body != null && body.start <= span.start && span.start < body.end) return false;
    // inside the algorithm, variables are renamed along with their declarations, but strings are not
    return kind === "label" ? source[span.start] === '"' : span.start >= found.end;
  };
}

/** Returns the units of the modules in `file`, and of all modules that extend or instantiate them. */
function dependentUnits(modules: readonly ModuleNode[], file: string): readonly Unit[] {
  const imports = modules.map((module) => [...module.extends, ...instancedModules(module)].map(({ text }) => text));
  const dependents = new Set(modules.filter(({ span }) => span.file === file));
  for (const { name } of dependents)
    for (const [i, module] of modules.entries()) if (imports[i].includes(name.text)) dependents.add(module);
  return [...dependents].flatMap(({ units }) => units);
}

function usesIn(unit: Unit): readonly Use[] {
  const uses: Use[] = [];
  const work: unknown[] = [unit]; // a stack of our own: expressions may be nested deeply
  while (work.length > 0) {
    const part = work.pop();
    if (typeof part !== "object" || part === null) continue;
    const e = part as ExprNode; // other nodes fail the tests below
    if (e.kind === "string") uses.push({ kind: "label", text: e.value, span: e.span });
    if (e.kind === "name" && "path" in e) uses.push({ kind: "variable", text: e.path[0].name.text, span: e.span });
    for (const child of Object.values(part).reverse()) work.push(child);
  }
  return uses;
}
