import { checksumOf, type Found, linesOf, type Options, type Translation } from "../pluscal/index.ts";
import { parseUnits } from "../syntax/index.ts";
import type { ExprNode, Unit } from "../syntax/tree.ts";
import { compareDefinitions } from "./compare-definitions.ts";

/** How the translation in a file relates to its algorithm. Only a stale one is replaced by a fresh translation. */
export type TranslationStatus =
  | { readonly kind: "current" | "stale" | "edited" }
  /** It is the translation under an option that the file does not state. */
  | { readonly kind: "option"; readonly option: string };

/** The translation in a file. */
export interface WrittenTranslation {
  /** The line with BEGIN TRANSLATION. */
  readonly head: string;
  readonly text: string;
  readonly units: readonly Unit[];
  /** Definitions in which it differs from a fresh translation. */
  readonly different: readonly string[];
}

/**
 * Decides whether the algorithm or its translation has changed since the translator ran.
 *
 * The BEGIN TRANSLATION line may record a checksum of each. "current" requires equal syntax trees, or a checksum that
 * the user has switched off with `\in STRING`. A matching checksum is not enough: it misses indentation, most options,
 * and all of a `--fair` algorithm. `translateWith` translates the algorithm under other options.
 */
export function translationStatus(
  found: Found,
  fresh: Translation,
  written: WrittenTranslation,
  translateWith: (options: Partial<Options>) => Translation | null,
): TranslationStatus {
  const algorithmChecksum = recordedChecksum("p(?:lus)?cal", written.head);
  const textChecksum = recordedChecksum("tla\\+?", written.head);
  const isTextUntouched = textChecksum === checksumOf(written.text.replace(/\r?\n/g, ""));
  const isTextEdited = textChecksum !== null && textChecksum !== "any" && !isTextUntouched;
  if (algorithmChecksum === "any") return { kind: isTextEdited ? "edited" : "current" };
  const hasChecksum = algorithmChecksum !== null && !found.fair;
  // the checksum depends on the fairness option that the translator was given
  const fairnessOptions = ["", "weak", "strong"] as const;
  if (hasChecksum && fairnessOptions.every((fairness) => fresh.checksum(fairness) !== algorithmChecksum))
    return { kind: "stale" };
  if (isTextEdited) return { kind: "edited" };
  if (written.different.length === 0) return { kind: "current" };

  // The definitions differ, although no checksum shows a change. A command-line option may explain that.
  const differences = (options: Partial<Options>): readonly string[] => {
    const { definitions } = translateWith(options) ?? fresh;
    return compareDefinitions(parseUnits(linesOf(definitions).join("\n"), "").units, written.units).different;
  };
  const sameSteps = written.different.every(
    (name) => frameDefinitions.has(name) && !(name === "Next" && fresh.nextIsStep),
  );
  const candidates = sameSteps ? commandLines.filter(([, { fairness }]) => !(fairness && fresh.statesFairness)) : [];
  const [option] = candidates.find(([, options]) => differences(options).length === 0) ?? [];
  if (option !== undefined) return { kind: "option", option };
  if (isTextUntouched) return { kind: "stale" };
  if (hasChecksum) return { kind: textChecksum === "any" ? "current" : "edited" };

  // No checksum decides. Keep anything that a translator would not write: dropping a disjunct that was added to Next
  // would hide behaviours.
  const hasCustomNext =
    sameSteps && [true, false].every((stutterWhenDone) => differences({ stutterWhenDone }).includes("Next"));
  const isCustom = hasCustomNext || hasCustomSpec(written.units) || hasAddedDefinition(written.units);
  return { kind: isCustom ? "edited" : "stale" };
}

function hasCustomSpec(units: readonly Unit[]): boolean {
  return units.some((unit) => unit.kind === "operator" && unit.name.text === "Spec" && !isGenerated(unit.body));
}

/** A translator ends with Spec and Termination. The model may use a definition that was added below them. */
function hasAddedDefinition(units: readonly Unit[]): boolean {
  const names = units.flatMap((unit) => (unit.kind === "operator" || unit.kind === "function" ? [unit.name.text] : []));
  return names.includes("Spec") && names.slice(names.indexOf("Spec") + 1).some((name) => name !== "Termination");
}

/** The definitions that translator options change, and that people extend. */
const frameDefinitions: ReadonlySet<string> = new Set(["vars", "Next", "Spec"]);

/** Options on the translator's command line leave no mark in the file: translating with -wf gives the same text,
 *  checksums included, as translating `fair process` and then deleting `fair`. */
const commandLines: readonly (readonly [flag: string, options: Partial<Options>])[] = [
  ["-wf", { fairness: "weak" }],
  ["-sf", { fairness: "strong" }],
  ["-wfNext", { fairness: "next" }],
  ["-noDoneDisjunct", { stutterWhenDone: false }],
];

/** Whether a formula has the form of a translator's Spec. */
function isGenerated(e: ExprNode): boolean {
  const isName = (item: ExprNode, name: string): boolean => item.kind === "name" && item.path[0].name.text === name;
  if (e.kind === "junction") return e.operator === "and" && e.items.every(isGenerated);
  if (e.kind === "quantifier" || e.kind === "let") return isGenerated(e.body);
  if (e.kind === "operator-application") return e.operator.text === "[]" && isGenerated(e.arguments[0]);
  if (e.kind === "box-action") return isName(e.action, "Next");
  return e.kind === "fairness" || isName(e, "Init");
}

/**
 * Reads a checksum from the BEGIN TRANSLATION line: "12ab" for `chksum(subject) = "12ab"`, "any" for
 * `chksum(subject) \in STRING`, and null if there is neither.
 */
function recordedChecksum(subject: string, head: string): string | null {
  const found = new RegExp(`ch(?:ec)?ksum\\(${subject}\\)\\s*(?:=\\s*"([0-9a-f]+)"|\\\\in)`, "i").exec(head);
  return found === null ? null : (found[1]?.toLowerCase() ?? "any");
}
