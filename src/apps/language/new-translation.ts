import { inspectTranslation } from "../../frontend/module/inspect-translation.ts";
import { findAlgorithm, hasTranslation, translate, withTranslation } from "../../frontend/pluscal/index.ts";

/** Returns the text with its PlusCal translation regenerated. Null if it has no translation, or if the algorithm has
 *  errors. */
export function newTranslation(text: string, path: string): string | null {
  const found = findAlgorithm(text);
  if (found === null || !hasTranslation(text, found)) return null;
  const { translation } = translate(text, path, found, { addLabels: true });
  return translation === null ? null : withTranslation(text, found, translation);
}

/** Whether `newTranslation` loses nothing: neither an edit, nor an option that the translator was given. */
export function mayRetranslate(text: string, path: string): boolean {
  const found = findAlgorithm(text);
  if (found === null || !hasTranslation(text, found)) return true;
  const { status, isGenerated } = inspectTranslation(text, path, found);
  return isGenerated && (status === "current" || status === "stale" || status === "standard");
}
