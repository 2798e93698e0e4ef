import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { newTranslation } from "./new-translation.ts";
import type { TextEdit } from "./rename.ts";
import type { View } from "./view.ts";

/** An edit that fixes a diagnostic. */
export interface QuickFix {
  readonly title: string;
  readonly edits: readonly TextEdit[];
}

/** Returns the fix that a diagnostic offers, or null. `view` is the view of the diagnostic's file. */
export function quickFixOf({ code, repair, span }: Diagnostic, view: View | null): QuickFix | null {
  const translated = code === "W207" && view !== null ? newTranslation(view.text, view.path) : null;
  if (translated !== null && view !== null) {
    const edits = [{ span: { file: view.path, start: 0, end: view.text.length }, text: translated }];
    return { title: "Translate the algorithm", edits };
  }
  switch (repair?.kind) {
    case undefined:
      return null;
    case "replace":
      return {
        title: repair.text.trim() === "" ? "Remove it" : `Write ${repair.text}`,
        edits: [{ span, text: repair.text }],
      };
    case "extend": {
      const edit = view === null ? null : extendEdit(view, span.start, repair.module);
      return edit === null ? null : { title: `Extend ${repair.module}`, edits: [edit] };
    }
  }
}

/** Returns the edit that adds `module` to the EXTENDS list of the module around `offset`. */
export function extendEdit({ loaded, text, path }: View, offset: number, module: string): TextEdit | null {
  const around = [loaded.root, ...loaded.modules.values()].find(
    ({ span }) => span.file === path && span.start <= offset && offset <= span.end,
  );
  if (around === undefined) return null;
  const last = around.extends.at(-1);
  if (last !== undefined)
    return { span: { file: path, start: last.span.end, end: last.span.end }, text: `, ${module}` };
  const end = text.indexOf("\n", around.name.span.end);
  const at = end < 0 ? text.length : end;
  return { span: { file: path, start: at, end: at }, text: `\nEXTENDS ${module}` };
}
