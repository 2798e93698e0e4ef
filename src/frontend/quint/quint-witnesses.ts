import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { parseExpression } from "../syntax/parse.ts";
import type { TranslatedSpec } from "./translate-spec.ts";

/** Translates the spec with its witnesses, except those that Quint rejects and that parse as TLA+. They refer to the
 *  translation, as `x = 2` or the name of an action with parameters does. */
export async function withQuintWitnesses(
  witnesses: readonly string[],
  translate: (witnesses: readonly string[]) => Promise<TranslatedSpec | Diagnostic>,
): Promise<TranslatedSpec | Diagnostic> {
  const withAll = await translate(witnesses);
  if (!("code" in withAll) || witnesses.length === 0) return withAll;
  const withNone = await translate([]);
  if ("code" in withNone) return withNone;
  const inQuint: string[] = [];
  for (const text of witnesses) {
    const parsesAsTla = parseExpression(text, "--witness").diagnostics.length === 0;
    const staysTla = parsesAsTla && "code" in (await translate([text]));
    if (!staysTla) inQuint.push(text);
  }
  return inQuint.length === 0 ? withNone : translate(inQuint);
}
