import { findAlgorithm, hasTranslation, translate, withTranslation } from "../../frontend/pluscal/index.ts";

/** The text with a translation that is as new as its PlusCal algorithm; null where it has none, or an algorithm with
 *  mistakes. */
export function newTranslation(text: string, path: string): string | null {
  const found = findAlgorithm(text);
  if (found === null || !hasTranslation(text, found)) return null;
  const { translation } = translate(text, path, found, { addLabels: true });
  return translation === null ? null : withTranslation(text, found, translation);
}
