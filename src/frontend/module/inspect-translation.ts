import { hasErrors } from "../../core/diagnostic/diagnostic.ts";
import { type Found, linesOf, type Options, translate, type Translation } from "../pluscal/index.ts";
import { parseUnits } from "../syntax/index.ts";
import { compareDefinitions } from "./compare-definitions.ts";
import { textEvidence, type TranslationStatus, translationStatus } from "./translation-status.ts";

/** The facts about the text between BEGIN TRANSLATION and END TRANSLATION that decide whether it may be replaced. */
export interface Inspection {
  /** Null if there is no definition, or nothing to compare it with. */
  readonly status: TranslationStatus["kind"] | null;
  /** Whether all of it provably comes from a translator, so that replacing it loses nothing. */
  readonly isGenerated: boolean;
}

/** Strings, which may contain anything, and the comments that translators write. */
const generatedRemarks = new RegExp(
  [
    String.raw`"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"`,
    String.raw`\(\* (?:Global variables|define statement|(?:Process|Procedure) \w+) \*\)`,
    String.raw`\(\* (?:Allow infinite stuttering|Disjunct) to prevent deadlock on termination\.? \*\)`,
    String.raw`^\\\* (?:Label|Process|Procedure|Parameter)[\w ]* at line \d+ col \d+ changed to \w+ *$`,
  ].join("|"),
  "gm",
);

/** Inspects the translation in a file. It is generated if its checksum matches, or if a translator writes the same
 *  definitions and comments for the algorithm. */
export function inspectTranslation(text: string, file: string, found: Found): Inspection {
  if (found.translation?.body == null) return { status: null, isGenerated: true };
  const { head, body } = found.translation;
  const written = { head: head.text, text: text.slice(body.start, body.end) };
  const isUntouched = textEvidence(written) === "unchanged";
  const { units, diagnostics } = parseUnits(written.text, file);
  const hasOwnText = hasErrors(diagnostics) || /\(\*|\\\*|----|====/.test(written.text.replace(generatedRemarks, ""));
  const translateWith = (options: Partial<Options>): Translation | null =>
    translate(text, file, found, { ...options, addLabels: true }).translation;
  const fresh = units.length === 0 ? null : translateWith({});
  if (fresh === null) return { status: null, isGenerated: isUntouched || (units.length === 0 && !hasOwnText) };
  const comparison = compareDefinitions(parseUnits(linesOf(fresh.definitions).join("\n"), "").units, units);
  const status = translationStatus(found, fresh, { ...written, units, different: comparison.different }, translateWith);
  const isExact = status.isExact ?? comparison.isExact;
  return { status: status.kind, isGenerated: isUntouched || (isExact && !hasOwnText) };
}
