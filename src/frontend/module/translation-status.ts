import { checksumOf, type Found, linesOf, type Options, type Translation } from "../pluscal/index.ts";
import { parseUnits } from "../syntax/index.ts";
import type { Unit } from "../syntax/tree.ts";
import { type Comparison, compareDefinitions } from "./compare-definitions.ts";
import { showsEdit } from "./shows-edit.ts";

/** How the translation in a file relates to its algorithm. */
export type TranslationStatus =
  /** "current": the definitions are equal. "stale": it is a translator's unedited output for an earlier algorithm.
   *  "exempt": the algorithm is unchanged, and `\in STRING` allows edits of the translation. "differs": the file does not
   *  show which of the two was changed, or both were. "looks-edited": no translator writes it, but the algorithm may have changed too.
   *  "standard": it is the output of the standard translator, which has a fault on this algorithm.
   *  `isExact` is that of the `Comparison` with another form of translation. */
  | {
      readonly kind: "current" | "stale" | "edited" | "exempt" | "differs" | "looks-edited" | "standard";
      readonly isExact?: boolean;
      /** Of "differs": the algorithm is unchanged, or options of the translator explain the difference. */
      readonly isExplained?: boolean;
    }
  /** It is the translation under an option that the file does not state. */
  | { readonly kind: "option"; readonly option: string; readonly isExact: boolean };

/** The translation in a file. */
export interface WrittenTranslation {
  /** The line with BEGIN TRANSLATION. */
  readonly head: string;
  readonly text: string;
  readonly units: readonly Unit[];
  /** Definitions in which it differs from a fresh translation. */
  readonly different: readonly string[];
}

/** The result of comparing a text with its checksum. "exempt": the user has written `\in STRING`. */
type Evidence = "unchanged" | "changed" | "exempt" | "unknown";

/**
 * Decides whether the algorithm or its translation has changed since the translator ran.
 *
 * The BEGIN TRANSLATION line may record a checksum of each. They only explain a difference between the definitions: that
 * of the text changes with its layout, and that of the algorithm misses most options, and in some releases indentation.
 * `translateWith` translates the algorithm under other options.
 */
export function translationStatus(
  found: Found,
  fresh: Translation,
  written: WrittenTranslation,
  translateWith: (options: Partial<Options>) => Translation | null,
): TranslationStatus {
  if (written.different.length === 0) return { kind: "current" };
  const asStandard: typeof translateWith = (options) => translateWith({ ...options, standard: true });
  if (fresh.traps.length === 0) return statusOfDifferent(found, fresh, written, asStandard);
  const standard = asStandard({}) ?? fresh;
  const { different, isExact } = compareWith(standard, written);
  if (different.length === 0) return { kind: "standard", isExact };
  const status = statusOfDifferent(found, standard, { ...written, different }, asStandard);
  if (status.kind === "option") return { kind: "differs", isExplained: true }; // in more than fairness
  return status.kind === "current" ? { ...status, kind: "standard" } : status;
}

function compareWith({ definitions }: Translation, { units }: WrittenTranslation): Comparison {
  return compareDefinitions(parseUnits(linesOf(definitions).join("\n"), "").units, units);
}

/** Explains why the translation in a file differs from `fresh`, the output of the standard translator. */
function statusOfDifferent(
  found: Found,
  fresh: Translation,
  written: WrittenTranslation,
  translateWith: (options: Partial<Options>) => Translation | null,
): TranslationStatus {
  const text = textEvidence(written);
  const algorithm = algorithmEvidence(found, fresh, written.head);
  if (text === "changed" && algorithm === "changed") return { kind: "differs" };

  const compare = (other: Translation): Comparison => compareWith(other, written);
  const old = algorithm === "unknown" && text === "unknown" ? translateWith({ unsimplified: true }) : null;
  const asOld = old && compare(old);
  if (asOld?.different.length === 0) return { kind: "current", isExact: asOld.isExact };
  const isFrame = (name: string): boolean => frameDefinitions.has(name) && !(name === "Next" && fresh.nextIsStep);
  const sameSteps = written.different.every(isFrame);
  const unsimplified = !sameSteps && asOld?.different.every(isFrame) === true;
  const frameOptions = commandLines.filter(
    ([, { fairness }]) => (sameSteps || unsimplified) && !(fairness && fresh.statesFairness),
  );
  for (const [option, options] of [...frameOptions, ...labelRoots(written)]) {
    const other = translateWith({ ...options, unsimplified }) ?? fresh;
    const { different, isExact } = compare(other);
    if (different.length === 0 && algorithmEvidence(found, other, written.head) !== "changed")
      return { kind: "option", option, isExact: isExact && text !== "changed" };
  }

  // the standard translator has a fault of its own, and takes the first algorithm even above the module
  const mayDeviate = fresh.deviates || found.others.some((at) => at < found.start);
  const explains = (options: Partial<Options>): boolean =>
    compare(translateWith(options) ?? fresh).different.length === 0;
  const mayBeOptions = (): boolean => sameSteps && combinedOptions.some(explains);
  const hasCustomNext = (): boolean =>
    sameSteps &&
    [true, false].every((stutterWhenDone) =>
      compare(translateWith({ stutterWhenDone }) ?? fresh).different.includes("Next"),
    );
  const isExplained = (): boolean => algorithm === "unchanged" || (algorithm === "unknown" && mayBeOptions());
  const inDoubt = (): TranslationStatus =>
    hasCustomNext() || showsEdit(written) ? { kind: "looks-edited" } : { kind: "differs", isExplained: isExplained() };
  if (text === "unchanged") {
    // no checksum tells an edit of a `--fair` algorithm from options that have the same effect
    if (isExplained()) return { kind: "differs", isExplained: true };
    return { kind: mayDeviate ? "differs" : "stale" };
  }
  if (text === "changed") {
    // Only blanks may have changed. So this is an edit only if the algorithm cannot be the cause of the difference.
    if (algorithm === "unknown") return inDoubt();
    const isEdit = !mayDeviate && !mayBeOptions() && !differsInLayout(fresh, written);
    return isEdit ? { kind: "edited" } : { kind: "differs", isExplained: true };
  }
  if (algorithm === "unchanged") return { kind: text === "exempt" ? "exempt" : "edited" };
  return algorithm === "changed" ? { kind: "differs" } : inDoubt();
}

/** Whether the file leaves open which text the user means, so that both must pass. */
export const isDoubtful = (kind: TranslationStatus["kind"]): boolean =>
  kind === "differs" || kind === "looks-edited" || kind === "option" || kind === "standard";

/** Whether one of the differing definitions has the same text in both, apart from blanks: its bullets have moved. */
function differsInLayout({ definitions }: Translation, written: WrittenTranslation): boolean {
  const differing = (text: string): readonly string[] =>
    parseUnits(text, "").units.flatMap((unit) =>
      unit.kind === "operator" && written.different.includes(unit.name.text)
        ? [text.slice(unit.span.start, unit.span.end).replace(/\s+/g, "")]
        : [],
    );
  const fresh = differing(linesOf(definitions).join("\n"));
  return differing(written.text).some((definition) => fresh.includes(definition));
}

/** Compares a translation with its `chksum(tla)`. */
export function textEvidence({ head, text }: Pick<WrittenTranslation, "head" | "text">): Evidence {
  return evidenceOf("tla\\+?", head, (sum) =>
    sum === checksumOf(text.replace(/[\r\n]/g, "")) ? "unchanged" : "changed",
  );
}

/** Without its checksum, nothing shows that the algorithm is unchanged, even if the user has asked for none. */
function algorithmEvidence({ fair }: Found, translation: Translation, head: string): Evidence {
  const evidence = evidenceOf("p(?:lus)?cal", head, (sum) => {
    if (fair && sum === checksumOf("fair")) return "unknown"; // the same for all `--fair` algorithms
    // the checksum depends on the fairness option that the translator was given
    const fairnessOptions = ["", "weak", "strong"] as const;
    return fairnessOptions.some((fairness) => translation.checksums(fairness).includes(sum)) ? "unchanged" : "changed";
  });
  return evidence === "exempt" ? "unknown" : evidence;
}

/** Reads `chksum(subject) = "12ab"` or `chksum(subject) \in STRING` from the BEGIN TRANSLATION line. */
function evidenceOf(subject: string, head: string, compare: (sum: string) => Evidence): Evidence {
  const found = new RegExp(`ch(?:ec)?ksum\\(${subject}\\)\\s*(?:=\\s*"([0-9a-f]+)"|\\\\in)`, "i").exec(head);
  if (found === null) return "unknown";
  return found[1] === undefined ? "exempt" : compare(found[1].toLowerCase());
}

/** The definitions that translator options change, and that people extend. */
const frameDefinitions: ReadonlySet<string> = new Set(["vars", "Terminating", "Next", "Spec"]);

type CommandLine = readonly [flag: string, options: Partial<Options>];

/** Options on the translator's command line leave no mark in the file: translating with -wf gives the same text,
 *  checksums included, as translating `fair process` and then deleting `fair`. */
const commandLines: readonly CommandLine[] = [
  ["-wf", { fairness: "weak" }],
  ["-sf", { fairness: "strong" }],
  ["-wfNext", { fairness: "next" }],
  ["-noDoneDisjunct", { stutterWhenDone: false }],
];

const combinedOptions = (["weak", "strong", "next", "none"] as const).flatMap((fairness) =>
  [true, false].map((stutterWhenDone) => ({ fairness, stutterWhenDone })),
);

/** Returns the `-labelRoot` that may explain why the first added label has another name in the file. */
function labelRoots({ different }: WrittenTranslation): readonly CommandLine[] {
  if (!different.includes("Lbl_1")) return [];
  const labelRoot = different.find((name) => name !== "Lbl_1" && /^\w*\D1$/.test(name) && !name.startsWith("Lbl_"));
  return labelRoot === undefined
    ? []
    : [[`-labelRoot ${labelRoot.slice(0, -1)}`, { labelRoot: labelRoot.slice(0, -1) }]];
}
