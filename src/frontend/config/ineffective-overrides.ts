import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import { configDiagnostic } from "./catalogue.ts";
import { assignmentText, replacementText } from "./trace-config.ts";

/**
 * Warns about an overridden definition that `formulas` still use through an INSTANCE (W339), and about a replacement
 * that they do not use (W340). W340 requires `isWholeModel`: `formulas` are everything that the configuration names.
 */
export function ineffectiveOverrides(
  { program, overridden }: Lowered,
  formulas: readonly Expr[],
  isWholeModel: boolean,
): readonly Diagnostic[] {
  if (overridden.length === 0) return [];
  const used = reachableDefinitions(program.definitions, formulas);
  return overridden.flatMap(({ entry, module, replacement, originals }) => {
    const name = entry.name.text;
    const live = originals.filter((id) => used.has(id) && id !== replacement);
    // a replacement may wrap the original on purpose: MCSend == I!Send /\ ...
    const direct = live.length === 0 ? used : reachableDefinitions(program.definitions, formulas, replacement);
    const original = live.find((id) => direct.has(id));
    if (original === undefined)
      return isWholeModel && replacement !== null && !used.has(replacement)
        ? [configDiagnostic("W340", { name }, entry.span)]
        : [];
    const fixed = {
      ...entry,
      name: { ...entry.name, text: name.replace(/^.*!/, "") },
      module: { ...entry.name, text: module },
    };
    const text = "target" in fixed ? replacementText(fixed) : assignmentText(fixed);
    const related = [{ message: "this definition is still used", span: program.definitions[original].span }];
    return [
      {
        ...configDiagnostic("W339", { name, module }, entry.span, related),
        hint: `to override it there too, write ${text}`,
      },
    ];
  });
}
