import { fileName } from "../../base/path.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { foldRecursionOf } from "../../core/ir/fold-recursion.ts";
import type { Program } from "../../core/ir/ir.ts";
import { moduleDiagnostic } from "../module/catalogue.ts";

/** Notes the folds in a project's copy of Apalache.tla that are recursions of another form than the usual one. */
export function changedFolds({ definitions }: Program): readonly Diagnostic[] {
  const notes = new Map<string, Diagnostic>(); // each instance has its own definitions
  for (const definition of definitions) {
    const { span, recursive } = definition;
    if (!recursive || fileName(span.file) !== "Apalache.tla" || foldRecursionOf(definition) !== null) continue;
    const name = definition.name.slice(definition.name.lastIndexOf("!") + 1);
    if (name === "ApaFoldSet" || name === "ApaFoldSeqLeft")
      notes.set(name, moduleDiagnostic("N261", { name, path: span.file }, span));
  }
  return [...notes.values()];
}
