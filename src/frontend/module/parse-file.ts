import type { Span } from "../../base/span.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/diagnostic.ts";
import {
  findAlgorithm,
  hasTranslation,
  type Found,
  type Options,
  printed,
  translate,
  type Translation,
} from "../pluscal/index.ts";
import type { Algorithm } from "../../core/trace/algorithm.ts";
import { type ModuleNode, parse, parseExpression, type ParseResult, parseUnits, type Unit } from "../syntax/index.ts";
import { moduleDiagnostic } from "./catalogue.ts";
import { compareDefinitions } from "./compare-definitions.ts";
import { relocate } from "./relocate.ts";
import { translationStatus } from "./translation-status.ts";

export interface ParsedFile extends ParseResult {
  /** The text of a translation that was made of the file, the `file` of the spans that are in it, and what the algorithm says
   *  of traces. */
  readonly translated?: { readonly file: string; readonly text: string; readonly algorithm: Algorithm };
}

type FreshUnits = ReturnType<typeof parseUnits> & Required<Pick<ParsedFile, "translated">>;

/** The modules of a file. A PlusCal algorithm counts as the definitions that it means, with spans in the algorithm, where
 *  the file has no translation of it, or one that is older than the algorithm (W207). Another translation stands as it is,
 *  with a warning if it was edited (W208), needs an option (W210), or the algorithm does not translate (W211); definitions
 *  that the algorithm has as well get their place in the algorithm. */
export function parseFile(text: string, file: string): ParsedFile {
  const found = findAlgorithm(text);
  if (found === null) return parse(text, file);
  const { translation: old } = found;
  if (old?.body == null || !hasTranslation(text, found)) return withoutTranslation(text, file, found);
  const { start, end } = old.body;
  const parsed = parse(text, file);
  // whoever made the translation may have had labels added
  const translateWith = (options: Partial<Options>): ReturnType<typeof translate> =>
    translate(text, file, found, { ...options, addLabels: true });
  const { translation, diagnostics } = translateWith({});
  if (translation === null) return withFindings(parsed, diagnostics.map(asWarning));
  const fresh = unitsOf(translation);
  if (hasErrors(fresh.diagnostics)) return withFindings(parsed, [...diagnostics, ...fresh.diagnostics].map(asWarning));
  const name = translation.name.text;
  const units = unitsBetween(parsed.modules, start, end);
  const { alike, different } = compareDefinitions(fresh.units, units);
  const written = { head: old.head.text, text: text.slice(start, end), units, different };
  const status = translationStatus(found, translation, written, (options) => translateWith(options).translation);
  if (status.kind === "stale") {
    const rest = parse(text.slice(0, start) + written.text.replace(/[^\r\n]/g, " ") + text.slice(end), file);
    const warning = moduleDiagnostic("W207", { name }, translation.name.span);
    return withFindings(withUnits(rest, fresh, old.head.start), [...diagnostics, warning]);
  }
  const span = { file, start: old.head.start, end: old.head.start + old.head.text.length };
  const replaced = new Set(units.filter((unit) => unit.kind === "operator" && alike.has(unit.name.text)));
  return withFindings(withPlaces(parsed, fresh, replaced), [
    ...diagnostics,
    ...(status.kind === "edited" ? [moduleDiagnostic("W208", { name }, span)] : []),
    ...(status.kind === "option" ? [moduleDiagnostic("W210", { name, option: status.option }, span)] : []),
  ]);
}

/** An error in an algorithm does not block the translation in the file: to TLA+, the algorithm is a comment. */
function asWarning(diagnostic: Diagnostic): Diagnostic {
  const { severity, message, span } = diagnostic;
  return severity === "error" ? { ...diagnostic, ...moduleDiagnostic("W211", { reason: message }, span) } : diagnostic;
}

function unitsBetween(units: readonly Unit[], start: number, end: number): readonly Unit[] {
  return units
    .flatMap((unit) => (unit.kind === "module" ? unitsBetween(unit.units, start, end) : [unit]))
    .filter(({ span }) => start <= span.start && span.start < end);
}

/** An algorithm outside of the module is not checked (W209), and neither is one without a place for its translation in a
 *  module with variables of its own, which is a specification by hand (W206). */
function withoutTranslation(text: string, file: string, found: Found): ParsedFile {
  const rest = parse(text, file);
  const { translation, diagnostics } = translate(text, file, found);
  const at = found.translation?.head.start ?? found.end;
  const place = translation?.name.span ?? { file, start: found.start, end: found.start };
  if (rest.modules.length > 0 && !rest.modules.some((module) => isInside(module, at)))
    return withFindings(rest, [moduleDiagnostic("W209", undefined, place)]);
  // after a BEGIN TRANSLATION that has no end, variables belong to a translation
  const own = rest.modules
    .flatMap(({ units }) => units)
    .filter(({ span }) => found.translation === null || span.start >= at);
  if (found.translation?.body == null && own.some(({ kind }) => kind === "variables"))
    return withFindings(rest, [moduleDiagnostic("W206", undefined, place)]);
  return withFindings(translation === null ? rest : withUnits(rest, unitsOf(translation), at), diagnostics);
}

function isInside({ span }: ModuleNode, at: number): boolean {
  return span.start <= at && at < span.end;
}

function withFindings(result: ParsedFile, more: readonly Diagnostic[]): ParsedFile {
  return { ...result, diagnostics: [...result.diagnostics, ...more].sort((a, b) => a.span.start - b.span.start) };
}

/** The definitions of an algorithm between the units of the module around `at`. */
function withUnits({ modules, diagnostics }: ParseResult, fresh: FreshUnits, at: number): ParsedFile {
  const { units, diagnostics: findings, translated } = fresh;
  return {
    translated,
    modules: modules.map((module) => {
      if (!isInside(module, at)) return module;
      const next = module.units.findIndex((unit) => unit.span.start >= at);
      const index = next < 0 ? module.units.length : next;
      return { ...module, units: [...module.units.slice(0, index), ...units, ...module.units.slice(index)] };
    }),
    diagnostics: [...diagnostics, ...findings],
  };
}

/** The modules with the definitions of the algorithm in place of those that are alike. */
function withPlaces(result: ParseResult, fresh: FreshUnits, alike: ReadonlySet<Unit>): ParsedFile {
  const { units, translated } = fresh;
  const ours = new Map(units.flatMap((unit) => (unit.kind === "operator" ? [[unit.name.text, unit] as const] : [])));
  const steps: Algorithm["steps"][number][] = [];
  const placed = (unit: Unit): Unit => {
    const own = unit.kind === "operator" && alike.has(unit) ? ours.get(unit.name.text) : undefined;
    if (own === undefined || unit.kind !== "operator" || own.body.span.file === translated.file) return own ?? unit;
    steps.push({ algorithm: own.body.span, translation: unit.body.span });
    return own;
  };
  const modules = result.modules.map((module) => ({ ...module, units: module.units.map(placed) }));
  const { algorithm } = translated;
  return {
    ...result,
    modules,
    translated: { ...translated, algorithm: { ...algorithm, steps: [...steps, ...algorithm.steps] } },
  };
}

/** The definitions of an algorithm. A step has its place there; definitions that no part of the algorithm stands for, such as
 *  Next, have that of its name. What is written nowhere, such as UNCHANGED, has its place in the text of the translation. */
function unitsOf(translation: Translation): FreshUnits {
  const { name, definitions, owners } = translation;
  const file = `<translation of ${name.span.file}>`;
  const { text, placeOf } = printed(definitions, file);
  const parsed = parseUnits(text, "");
  const { units, diagnostics } = relocate(parsed, placeOf);
  const wrong = hasErrors(diagnostics) ? mistakesIn(translation, file) : [];
  const placed = <N extends { readonly span: Span }>(node: N, span = name.span): N =>
    node.span.file === file ? { ...node, span } : node;
  const steps = units.flatMap((unit, i) => {
    const written = parsed.units[i];
    if (unit.kind !== "operator" || written.kind !== "operator") return [];
    const { span } = unit.body;
    return [{ algorithm: span.file === file ? name.span : span, translation: { ...written.body.span, file } }];
  });
  return {
    units: units.map((unit) => {
      if (unit.kind === "variables") return placed({ ...unit, names: unit.names.map((one) => placed(one)) });
      if (unit.kind !== "operator") return placed(unit);
      const named = placed(unit.name);
      return placed({ ...unit, name: named }, named.span);
    }),
    diagnostics: wrong.length > 0 ? wrong : diagnostics,
    translated: { file, text, algorithm: { ...owners, steps } },
  };
}

/** The findings about expressions read one by one, without what the translation puts around them. */
function mistakesIn({ expressions, define }: Translation, file: string): readonly Diagnostic[] {
  const findings = (
    block: Translation["define"],
    read: typeof parseUnits | typeof parseExpression,
  ): readonly Diagnostic[] => {
    const { text, placeOf } = printed(block, file);
    return block.length === 0 ? [] : relocate(read(text, "").diagnostics, placeOf);
  };
  return [...findings(define, parseUnits), ...expressions.flatMap((one) => findings(one, parseExpression))];
}
