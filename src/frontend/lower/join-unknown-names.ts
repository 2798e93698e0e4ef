import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

const unknownNameCodes: ReadonlySet<string> = new Set(["E220", "E221"]);

/** Keeps only the first diagnostic for each unknown name in a file, and adds the number of further uses to it. */
export function joinUnknownNames(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const uses = new Map<string, number>();
  const keyOf = ({ span, message }: Diagnostic): string => `${span.file}\0${message}`;
  const kept = diagnostics.filter((diagnostic) => {
    if (!unknownNameCodes.has(diagnostic.code)) return true;
    const key = keyOf(diagnostic);
    const before = uses.get(key) ?? 0;
    uses.set(key, before + 1);
    return before === 0;
  });
  return kept.map((diagnostic) => {
    const more = (uses.get(keyOf(diagnostic)) ?? 1) - 1;
    if (more === 0) return diagnostic;
    return { ...diagnostic, message: `${diagnostic.message} (and ${more} more ${more === 1 ? "use" : "uses"})` };
  });
}
