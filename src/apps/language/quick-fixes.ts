import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { mayRetranslate, newTranslation } from "./new-translation.ts";
import type { TextEdit } from "./rename.ts";
import type { View } from "./view.ts";

/** An edit that fixes a diagnostic. */
export interface QuickFix {
  readonly title: string;
  readonly edits: readonly TextEdit[];
}

/** Returns the fix that a diagnostic offers, or null. `view` is the view of the diagnostic's file. */
export function quickFixOf({ code, repair, span }: Diagnostic, view: View | null): QuickFix | null {
  const isStaleTranslation = code === "W207";
  const retranslation = isStaleTranslation && view !== null ? translationFix(view) : null;
  if (retranslation !== null) return retranslation;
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

/** Returns the fix that replaces the whole file by one with a new PlusCal translation. */
function translationFix({ text, path }: View): QuickFix | null {
  const translated = mayRetranslate(text, path) ? newTranslation(text, path) : null;
  if (translated === null) return null;
  const wholeFile = { file: path, start: 0, end: text.length };
  return { title: "Translate the algorithm", edits: [{ span: wholeFile, text: translated }] };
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
  // there is no EXTENDS yet, so it goes after the module's header line
  const headerEnd = text.indexOf("\n", around.name.span.end);
  const at = headerEnd < 0 ? text.length : headerEnd;
  return { span: { file: path, start: at, end: at }, text: `\nEXTENDS ${module}` };
}
