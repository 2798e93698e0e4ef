import { posix } from "node:path";
import { parse } from "@humanwhocodes/momoa";
import { ownValue } from "../../base/own-value.ts";
import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import { contradictionIn, type Expectation, fields, secondFields, quintFields, quintSpecOf } from "./expectation.ts";
import { canonical, folderOf } from "./find-files.ts";
import { unsupportedFormat } from "../../base/stored-formats.ts";

/** Name of the files that hold expectations. */
export const expectationFile = "talus.json";

/** A parsed `talus.json`: its text, and each model's entry by the path of its configuration. */
export interface Expectations {
  readonly path: string;
  readonly text: string;
  readonly models: ReadonlyMap<string, { readonly expected: Expectation; readonly span: Span }>;
}

/** Parses a `talus.json`. Raises E741 to E745 and E749, with locations. */
export function readExpectations(
  path: string,
  text: string,
): { readonly expectations: Expectations; readonly diagnostics: readonly Diagnostic[] } {
  const models = new Map<string, { readonly expected: Expectation; readonly span: Span }>();
  const result = (...diagnostics: readonly Diagnostic[]) => ({ expectations: { path, text, models }, diagnostics });
  const start: Span = { file: path, start: 0, end: 0 };
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    return result(syntaxError(path, text, error));
  }
  const reason = unsupportedFormat("expectations", json);
  if (reason !== null) return result(suiteDiagnostic("E749", { reason }, start));
  const listed = isObject(json) ? json["models"] : null;
  if (!isObject(listed))
    return result(suiteDiagnostic("E742", { field: "models", words: "an object with an entry for each model" }, start));
  const diagnostics: Diagnostic[] = [];
  for (const [name, entry] of Object.entries(listed)) {
    // JSON.parse silently keeps the last of two equal keys, so look for a duplicate in the text.
    const [span = start, duplicate] = keysIn(text, path, name);
    const model = canonical(posix.join(folderOf(path), name));
    if (duplicate !== undefined)
      diagnostics.push(suiteDiagnostic("E745", { model }, duplicate, [{ message: "here", span }]));
    const errors = validateEntry(name, entry, span);
    diagnostics.push(...errors);
    if (errors.length === 0) models.set(model, { expected: entry as Expectation, span }); // validated above
  }
  return result(...diagnostics);
}

/**
 * Returns E741 at the first syntax error. JSON.parse, which threw `original`, gives a position for only some errors.
 * For the others, the text is parsed again with Momoa. An unexpected end is reported at the end of the text.
 */
export function syntaxError(file: string, text: string, original: unknown): Diagnostic {
  const message = original instanceof Error ? original.message : String(original);
  const [, description = message, position] = /^(.*?)(?: in JSON)? at position (\d+)/.exec(message) ?? [];
  const at = (reason: string, start: number): Diagnostic =>
    suiteDiagnostic("E741", { reason }, { file, start, end: Math.min(start + 1, text.length) });
  if (position !== undefined) return at(description, Number(position));
  try {
    if (!message.startsWith("Unexpected end")) parse(text);
  } catch (error) {
    if (error instanceof Error && "offset" in error)
      return at(error.message.replace(/(?: found)?\.? \(\d+:\d+\)$/, ""), Number(error.offset));
  }
  return at(description, text.trimEnd().length);
}

function validateEntry(name: string, entry: unknown, span: Span): readonly Diagnostic[] {
  if (!isObject(entry)) return [suiteDiagnostic("E742", { field: name, words: "an object" }, span)];
  const errorsIn = (object: object, known: readonly string[], prefix: string): readonly Diagnostic[] =>
    Object.entries(object).flatMap(([key, value]) => {
      const [field, kind] = [prefix + key, ownValue(fields, key)];
      if (kind === undefined || !known.includes(key)) return [suiteDiagnostic("E743", { field, known }, span)];
      if (!kind.accepts(value)) return [suiteDiagnostic("E742", { field, words: kind.words }, span)];
      return key === "withoutDeadlock" ? errorsIn(value, secondFields, `${key}.`) : [];
    });
  const errors = errorsIn(entry, Object.keys(fields), "");
  if (errors.length > 0) return errors;
  const reason = misplacedField(name, entry) ?? contradictionIn(entry as Expectation); // validated above
  return reason === null ? errors : [suiteDiagnostic("E744", { reason }, span)];
}

/** Returns why a field does not apply to the language of the model; null if all do. */
function misplacedField(name: string, entry: object): string | null {
  if (quintSpecOf(name) !== null)
    return "spec" in entry ? "a Quint model is named after its spec, and has no 'spec'" : null;
  const field = quintFields.find((one) => one in entry);
  return field === undefined ? null : `'${field}' is only for a Quint model, whose name is FILE.qnt or FILE.qnt#LABEL`;
}

/** Returns the locations at which `name` occurs as an object key. */
function keysIn(text: string, file: string, name: string): readonly Span[] {
  const key = JSON.stringify(name);
  const found: Span[] = [];
  for (let at = text.indexOf(key); at >= 0; at = text.indexOf(key, at + 1))
    if (/^\s*:/.test(text.slice(at + key.length))) found.push({ file, start: at, end: at + key.length });
  return found;
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Parses JSON; null if the text is malformed. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
