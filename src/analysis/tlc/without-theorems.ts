import { parse } from "../../frontend/syntax/index.ts";
import type { ModuleNode } from "../../frontend/syntax/tree.ts";

/** The text of one module, as a file of its own: blanks stand in place of everything around it, of proofs, and of
 *  theorems that nothing can refer to; lines stay where they are. TLC does not use them, and would want every fact that a
 *  proof names, from modules that it does not bring along. Null where the text has no such module at its top. */
export function moduleWithoutTheorems(text: string, file: string, name: string): string | null {
  const module = parse(text, file).modules.find((m) => m.name.text === name);
  if (module === undefined) return null;
  const { start, end } = module.span;
  const cuts = [{ start: 0, end: start }, ...theoremsOf(module, text), { start: end, end: text.length }];
  return cuts.reduceRight(
    (rest, cut) =>
      rest.slice(0, cut.start) + rest.slice(cut.start, cut.end).replace(/[^\n]/g, " ") + rest.slice(cut.end),
    text,
  );
}

interface Cut {
  readonly start: number;
  readonly end: number;
}

/** From each theorem, or from behind the statement of one with a name, to what comes after its proof. */
function theoremsOf(module: ModuleNode, text: string): readonly Cut[] {
  const units = [...module.units].sort((a, b) => a.span.start - b.span.start);
  const closing = /\n[ \t]*={4,}\s*$/.exec(text.slice(module.span.start, module.span.end));
  const last = closing === null ? module.span.end : module.span.start + closing.index;
  return units.flatMap((unit, i): readonly Cut[] => {
    if (unit.kind === "module") return theoremsOf(unit, text);
    if (unit.kind !== "theorem") return [];
    const start = unit.name === null || unit.statement.assumptions !== null ? unit.span.start : unit.statement.span.end;
    return [{ start, end: Math.max(start, units[i + 1]?.span.start ?? last) }];
  });
}
