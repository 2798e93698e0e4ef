// Parses a file, and decides which PlusCal translation it uses: the one in the file, or a fresh one.
import type { Span } from "../../base/span.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/diagnostic.ts";
import {
  findAlgorithm,
  hasTranslation,
  type Found,
  type Options,
  printed,
  type Renaming,
  translate,
  type Translation,
} from "../pluscal/index.ts";
import type { Algorithm } from "../../core/trace/algorithm.ts";
import { type ModuleNode, parse, parseExpression, type ParseResult, parseUnits, type Unit } from "../syntax/index.ts";
import { moduleDiagnostic } from "./catalogue.ts";
import { compareDefinitions } from "./compare-definitions.ts";
import { relocate } from "./relocate.ts";
import { addedDefinitions } from "./shows-edit.ts";
import { isDoubtful, type TranslationStatus, translationStatus } from "./translation-status.ts";

/** One of the two texts of a translated PlusCal module. */
export type PlusCalText = "algorithm" | "translation";

/** Selects the text where an algorithm and its translation differ. */
export interface TextChoice {
  /** Check this text of every such module. Default: the one that the file shows to be current, or else both. */
  readonly pluscal?: PlusCalText | undefined;
  /** Set by Talus, for one of the two runs that check both: the text of the modules that do not show it. */
  readonly inDoubt?: PlusCalText | undefined;
}

/** A file whose algorithm and translation differ, and the text that was read. */
export interface Divergence {
  readonly file: string;
  readonly status: TranslationStatus["kind"];
  readonly text: PlusCalText;
  /** Both texts have the same behaviours up to fairness, the names of added labels and stuttering at the end. */
  readonly onlyInFairness?: true;
  /** The algorithm may have behaviours that the translation lacks, and neither an option nor an edit of the translation
   *  explains that. */
  readonly isUnexplained?: true;
}

export interface ParsedFile extends ParseResult {
  /**
   * For a PlusCal file: the generated translation, the `file` name that its spans use, the algorithm's facts for
   * traces, and the names that it changes.
   */
  readonly translated?: {
    readonly file: string;
    readonly text: string;
    readonly algorithm: Algorithm;
    readonly renamings: readonly Renaming[];
  };
  readonly divergence?: Divergence;
}

/** The parsed definitions of a fresh translation. */
type FreshUnits = ReturnType<typeof parseUnits> & Required<Pick<ParsedFile, "translated">>;

/**
 * Parses the modules of a file.
 *
 * If the file has a PlusCal algorithm without a translation, or with a stale one (W207), a fresh translation is used,
 * with spans in the algorithm. The translation in the file is kept if it is current or was edited (W208). Its
 * definitions that match the fresh translation get their spans in the algorithm. In doubt (W210, W216, or a fault of
 * the standard translator) one text is read, and the `divergence` asks for the other. An algorithm that does not
 * translate is an error. `choice` overrides all this.
 */
export function parseFile(text: string, file: string, choice: TextChoice = {}): ParsedFile {
  const found = findAlgorithm(text);
  if (found === null) return parse(text, file);
  const ignored = found.others.map((end) =>
    moduleDiagnostic("W219", undefined, { file, start: end - "algorithm".length, end }),
  );
  const { translation: existing } = found;
  const parsed =
    existing?.body == null || !hasTranslation(text, found)
      ? withoutTranslation(text, file, found, choice)
      : withWrittenTranslation(text, file, found, { head: existing.head, ...existing.body }, choice);
  return withDiagnostics(parsed, ignored);
}

/** The BEGIN TRANSLATION line, and the offsets of the text below it. */
interface Markers {
  readonly head: { readonly text: string; readonly start: number };
  readonly start: number;
  readonly end: number;
}

/** Parses a file that has an algorithm and a translation. */
function withWrittenTranslation(
  text: string,
  file: string,
  found: Found,
  markers: Markers,
  choice: TextChoice,
): ParsedFile {
  const { head, start, end } = markers;
  const headSpan = { file, start: head.start, end: head.start + head.text.length };
  const parsed = parse(text, file);
  // the existing translation may have been made with -label
  const translateWith = (options: Partial<Options>): ReturnType<typeof translate> =>
    translate(text, file, found, { ...options, addLabels: true });
  const untranslatable = (errors: readonly Diagnostic[]): ParsedFile =>
    withDiagnostics(
      parsed,
      choice.pluscal === "translation"
        ? errors.map(asWarning)
        : [...errors, moduleDiagnostic("N262", undefined, headSpan)],
    );
  const { translation, diagnostics } = translateWith({});
  if (translation === null) return untranslatable(diagnostics);
  const fresh = parseTranslation(translation);
  if (hasErrors(fresh.diagnostics)) return untranslatable([...diagnostics, ...fresh.diagnostics]);
  const units = unitsBetween(parsed.modules, start, end);
  const { alike, different } = compareDefinitions(fresh.units, units);
  const written = { head: head.text, text: text.slice(start, end), units, different };
  const status = translationStatus(found, translation, written, (options) => translateWith(options).translation);
  const fromTranslation = (): ParsedFile => {
    const replaced = new Set(units.filter((unit) => unit.kind === "operator" && alike.has(unit.name.text)));
    return withAlgorithmSpans(parsed, fresh, replaced);
  };
  // blank out the translation, so that all other offsets stay the same
  const fromAlgorithm = (): ParsedFile => {
    const rest = parse(text.slice(0, start) + written.text.replace(/[^\r\n]/g, " ") + text.slice(end), file);
    const added = isDoubtful(status.kind) ? addedDefinitions(written, fresh.units, text) : [];
    return withFreshUnits(rest, { ...fresh, units: [...fresh.units, ...added] }, head.start);
  };
  if (status.kind === "current") return withDiagnostics(fromTranslation(), diagnostics);

  const checked = choice.pluscal ?? defaultText(status, choice);
  const about = { name: translation.name.text, checked };
  const warnings = (): readonly Diagnostic[] => {
    if (status.kind === "stale") return [moduleDiagnostic("W207", about, translation.name.span)];
    if (status.kind === "edited") return [moduleDiagnostic("W208", about, headSpan)];
    if (status.kind === "option")
      return [moduleDiagnostic("W210", { ...about, checked: choice.pluscal ?? null, option: status.option }, headSpan)];
    if (status.kind === "standard" || status.kind === "exempt") return [];
    const first = units.find((unit) => unit.kind === "operator" && different.includes(unit.name.text));
    const span = first?.kind === "operator" ? first.name.span : headSpan;
    return [moduleDiagnostic("W216", { ...about, checked: choice.pluscal ?? null, different }, span)];
  };
  const result = checked === "algorithm" ? fromAlgorithm() : fromTranslation();
  const onlyInFairness = status.kind === "option" || (status.kind === "standard" && different.join() === "Spec");
  const isUnexplained =
    status.kind === "differs"
      ? status.isExplained !== true
      : ["stale", "standard"].includes(status.kind) && !onlyInFairness;
  const marks = { ...(onlyInFairness && { onlyInFairness }), ...(isUnexplained && { isUnexplained }) };
  const divergence = { file, status: status.kind, text: checked, ...marks };
  const traps = checked === "translation" || status.kind === "standard" ? translation.traps : [];
  return withDiagnostics({ ...result, divergence }, [...diagnostics, ...traps, ...warnings()]);
}

function defaultText({ kind }: TranslationStatus, { inDoubt }: TextChoice): PlusCalText {
  if (inDoubt !== undefined && isDoubtful(kind)) return inDoubt;
  return kind === "stale" || kind === "differs" ? "algorithm" : "translation";
}

/** An error in an algorithm does not block a user who has asked for the translation in the file. */
function asWarning(diagnostic: Diagnostic): Diagnostic {
  const { severity, message, span } = diagnostic;
  return severity === "error" ? { ...diagnostic, ...moduleDiagnostic("W211", { reason: message }, span) } : diagnostic;
}

function unitsBetween(units: readonly Unit[], start: number, end: number): readonly Unit[] {
  return units
    .flatMap((unit) => (unit.kind === "module" ? unitsBetween(unit.units, start, end) : [unit]))
    .filter(({ span }) => start <= span.start && span.start < end);
}

/**
 * Parses a file whose algorithm has no translation. The algorithm is ignored if it lies outside the module (W209), or
 * if the module has its own variables and no place for a translation, and so is a hand-written spec (W206).
 */
function withoutTranslation(text: string, file: string, found: Found, choice: TextChoice): ParsedFile {
  const rest = parse(text, file);
  const { translation, diagnostics } = translate(text, file, found);
  const offset = found.translation?.head.start ?? found.end;
  const span = translation?.name.span ?? { file, start: found.start, end: found.start };
  if (rest.modules.length > 0 && !rest.modules.some((module) => isInside(module, offset)))
    return withDiagnostics(rest, [moduleDiagnostic("W209", undefined, span)]);
  // after a BEGIN TRANSLATION that has no end, variables belong to a translation
  const own = rest.modules
    .flatMap(({ units }) => units)
    .filter((unit) => found.translation === null || unit.span.start >= offset);
  if (found.translation?.body == null && own.some(({ kind }) => kind === "variables")) {
    const hidesAlgorithm = found.translation !== null && choice.pluscal !== "translation";
    return withDiagnostics(rest, [moduleDiagnostic(hidesAlgorithm ? "E263" : "W206", undefined, span)]);
  }
  return withDiagnostics(
    translation === null ? rest : withFreshUnits(rest, parseTranslation(translation), offset),
    diagnostics,
  );
}

function isInside({ span }: ModuleNode, offset: number): boolean {
  return span.start <= offset && offset < span.end;
}

function withDiagnostics(result: ParsedFile, more: readonly Diagnostic[]): ParsedFile {
  return { ...result, diagnostics: [...result.diagnostics, ...more].sort((a, b) => a.span.start - b.span.start) };
}

/** Inserts the translated definitions at `offset` of the module that contains it. */
function withFreshUnits(parsed: ParseResult, fresh: FreshUnits, offset: number): ParsedFile {
  const { modules, diagnostics, laterHeaders } = parsed;
  const { units, diagnostics: translationErrors, translated } = fresh;
  return {
    translated,
    laterHeaders,
    modules: modules.map((module) => {
      if (!isInside(module, offset)) return module;
      const next = module.units.findIndex((unit) => unit.span.start >= offset);
      const index = next < 0 ? module.units.length : next;
      return { ...module, units: [...module.units.slice(0, index), ...units, ...module.units.slice(index)] };
    }),
    diagnostics: [...diagnostics, ...translationErrors],
  };
}

/** Replaces the definitions in `alike` by their freshly translated equivalents, which have spans in the algorithm. */
function withAlgorithmSpans(result: ParseResult, fresh: FreshUnits, alike: ReadonlySet<Unit>): ParsedFile {
  const { units, translated } = fresh;
  const freshOperators = new Map(
    units.flatMap((unit) => (unit.kind === "operator" ? [[unit.name.text, unit] as const] : [])),
  );
  const steps: Algorithm["steps"][number][] = [];
  const withSpan = (unit: Unit): Unit => {
    if (unit.kind !== "operator" || !alike.has(unit)) return unit;
    const freshUnit = freshOperators.get(unit.name.text);
    if (freshUnit === undefined) return unit;
    if (freshUnit.body.span.file === translated.file) return freshUnit; // generated, so not a step
    steps.push({ algorithm: freshUnit.body.span, translation: unit.body.span });
    return freshUnit;
  };
  const modules = result.modules.map((module) => ({ ...module, units: module.units.map(withSpan) }));
  const { algorithm } = translated;
  return {
    ...result,
    modules,
    translated: { ...translated, algorithm: { ...algorithm, steps: [...steps, ...algorithm.steps] } },
  };
}

/**
 * Parses a fresh translation. Each step gets its span in the algorithm, and generated definitions such as Next get the
 * span of the algorithm's name. Generated subexpressions such as UNCHANGED keep their spans in the translation.
 */
function parseTranslation(translation: Translation): FreshUnits {
  const { name, definitions, owners, renamings, traps } = translation;
  const file = `<translation of ${name.span.file}>`;
  const { text, placeOf } = printed(definitions, file);
  const parsed = parseUnits(text, "");
  const { units, diagnostics } = relocate(parsed, placeOf);
  const syntaxErrors = hasErrors(diagnostics) ? syntaxErrorsIn(translation, file) : [];
  /** Gives a node the span `span` if it has none in the algorithm. */
  const withSpan = <N extends { readonly span: Span }>(node: N, span = name.span): N =>
    node.span.file === file ? { ...node, span } : node;
  const steps = units.flatMap((unit, i) => {
    const written = parsed.units[i];
    if (unit.kind !== "operator" || written.kind !== "operator") return [];
    const { span } = unit.body;
    return [{ algorithm: span.file === file ? name.span : span, translation: { ...written.body.span, file } }];
  });
  return {
    units: units.map((unit) => {
      if (unit.kind === "variables") return withSpan({ ...unit, names: unit.names.map((item) => withSpan(item)) });
      if (unit.kind !== "operator") return withSpan(unit);
      const named = withSpan(unit.name);
      return withSpan({ ...unit, name: named }, named.span);
    }),
    diagnostics: syntaxErrors.length > 0 ? syntaxErrors : diagnostics,
    translated: {
      file,
      text,
      algorithm: { ...owners, steps, ...(traps.length > 0 && { isNonstandard: true }) },
      renamings,
    },
  };
}

/**
 * Returns the syntax errors of the algorithm's expressions, each parsed alone, without the generated text around it.
 */
function syntaxErrorsIn({ expressions, define }: Translation, file: string): readonly Diagnostic[] {
  const errorsOf = (
    block: Translation["define"],
    read: typeof parseUnits | typeof parseExpression,
  ): readonly Diagnostic[] => {
    const { text, placeOf } = printed(block, file);
    return block.length === 0 ? [] : relocate(read(text, "").diagnostics, placeOf);
  };
  return [...errorsOf(define, parseUnits), ...expressions.flatMap((item) => errorsOf(item, parseExpression))];
}
