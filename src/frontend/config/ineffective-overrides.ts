import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Definition, Expr } from "../../core/ir/ir.ts";
import type { Lowered, Overridden } from "../lower/lowered.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import { configDiagnostic } from "./catalogue.ts";
import { assignmentText, replacementText } from "./trace-config.ts";

/**
 * Warns about overrides in the configuration that probably do not do what the user meant:
 * - W339: `formulas` still use the original definition through an INSTANCE, which `Op <- New` does not affect.
 * - W340: `formulas` never use the replacement. This is only reported if `isWholeModel`, that is, if `formulas` are
 *   everything that the configuration names.
 */
export function ineffectiveOverrides(
  { program, overridden }: Lowered,
  formulas: readonly Expr[],
  isWholeModel: boolean,
): readonly Diagnostic[] {
  if (overridden.length === 0) return [];
  const used = reachableDefinitions(program.definitions, formulas);
  return overridden.flatMap((override) => {
    const { entry, replacement, originals } = override;
    const usedOriginals = originals.filter((id) => used.has(id) && id !== replacement);
    // a replacement may wrap the original on purpose: MCSend == I!Send /\ ...
    const usedOutsideReplacement =
      usedOriginals.length === 0 ? used : reachableDefinitions(program.definitions, formulas, replacement);
    const original = usedOriginals.find((id) => usedOutsideReplacement.has(id));
    if (original !== undefined) return [originalStillUsed(override, program.definitions[original])];
    const isUnused = isWholeModel && replacement !== null && !used.has(replacement);
    return isUnused ? [configDiagnostic("W340", { name: entry.name.text }, entry.span)] : [];
  });
}

/** Builds W339. Its hint is the entry in the form `Op <- [Module] New`, which applies inside that module. */
function originalStillUsed({ entry, module }: Overridden, original: Definition): Diagnostic {
  const name = entry.name.text;
  const inModule = {
    ...entry,
    name: { ...entry.name, text: name.replace(/^.*!/, "") },
    module: { ...entry.name, text: module },
  };
  const text = "target" in inModule ? replacementText(inModule) : assignmentText(inModule);
  const related = [{ message: "this definition is still used", span: original.span }];
  return {
    ...configDiagnostic("W339", { name, module }, entry.span, related),
    hint: `to override it there too, write ${text}`,
  };
}
