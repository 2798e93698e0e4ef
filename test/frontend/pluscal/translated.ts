import { findAlgorithm, type Options, translate, withTranslation } from "../../../src/frontend/pluscal/index.ts";

/** Returns the module with the translation of its algorithm inserted. */
export function translated(text: string, options: Partial<Options> = {}): string {
  const found = findAlgorithm(text);
  const translation = found === null ? null : translate(text, "M.tla", found, options).translation;
  if (found === null || translation === null) throw new Error("the algorithm does not translate");
  return withTranslation(text, found, translation);
}

export const withoutChecksums = (text: string): string => text.replace(/\(chksum.*/, "");
