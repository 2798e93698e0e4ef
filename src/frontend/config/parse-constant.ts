import { joinSpans } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { stringValue } from "../syntax/string-value.ts";
import type { Name } from "../syntax/tree.ts";
import { makeInteger, makeRecord, makeSet, makeTuple, modelValue } from "../../core/value/construct.ts";
import { integerWithinLimit, isTooLong, largeInteger, longString } from "../../core/value/input-limits.ts";
import type { Value } from "../../core/value/value.ts";
import { configDiagnostic } from "./catalogue.ts";
import type { ConstantAssignment, ConstantReplacement } from "./config.ts";
import { scanConfig } from "./scan-config.ts";
import { describe, isName, parseName, TokenReader } from "./token-reader.ts";

export type ParsedConstant =
  | { readonly kind: "assignment"; readonly assignment: ConstantAssignment }
  | { readonly kind: "replacement"; readonly replacement: ConstantReplacement };

/** Reads a text that is one entry of CONSTANTS and nothing else; null, with what is wrong, where it is not. */
export function readConstant(
  text: string,
  file: string,
): { readonly constant: ParsedConstant | null; readonly diagnostics: readonly Diagnostic[] } {
  const { tokens, diagnostics } = scanConfig(text, file);
  const reader = new TokenReader(tokens, () => false);
  const constant = parseConstant(reader);
  const rest = reader.peek();
  if (constant !== null && rest.kind !== "end")
    reader.report(configDiagnostic("E305", { after: "=", found: describe(rest) }, rest.span));
  const found = [...diagnostics, ...reader.diagnostics].filter(({ severity }) => severity === "error");
  return { constant: found.length === 0 ? constant : null, diagnostics: found };
}

/** Reads one entry of CONSTANTS: `C = v`, `Op(a, b) = v`, `C = [M] v`, `C <- D`, `C <- [M] D`. After an error it reads
 *  on to what looks like the next entry and returns null. Always takes a token. */
export function parseConstant(reader: TokenReader): ParsedConstant | null {
  const name = parseName(reader);
  const parsed = name === null ? null : parseRest(reader, name);
  if (parsed === null) recover(reader);
  return parsed;
}

function parseRest(reader: TokenReader, name: Name): ParsedConstant | null {
  if (reader.accept("<-") !== null || reader.accept("←") !== null) return parseReplacement(reader, name);
  const args = reader.accept("(") === null ? null : parseValues(reader, ")");
  if (args === "error") return null;
  const equals = reader.accept("=");
  if (equals === null) {
    const found = reader.peek();
    reader.report(
      configDiagnostic(
        "E304",
        { name: name.text, found: describe(found) },
        found.kind === "end" ? name.span : found.span,
      ),
    );
    return null;
  }
  const module = parseModule(reader, "=");
  if (module === "error") return null;
  const value = parseValue(reader, module === null ? "=" : "]");
  if (value === null) return null;
  const span = joinSpans(name.span, reader.peek(-1).span);
  return { kind: "assignment", assignment: { name, module, arguments: args, value, span } };
}

function parseReplacement(reader: TokenReader, name: Name): ParsedConstant | null {
  const module = parseModule(reader, "<-");
  if (module === "error") return null;
  const found = reader.peek();
  if (module === null && beginsValue(reader)) {
    const refusal = configDiagnostic("E317", { after: "<-", found: describe(found) }, found.span);
    reader.report({
      ...refusal,
      hint: `'<-' takes the name of a definition; a value comes after '=': ${name.text} = ...`,
    });
    return null;
  }
  const target = parseTarget(reader, module === null ? "<-" : "]");
  return target === null
    ? null
    : { kind: "replacement", replacement: { name, module, target, span: joinSpans(name.span, target.span) } };
}

/** Whether a value follows that no definition has as its name. */
function beginsValue(reader: TokenReader): boolean {
  const { kind, text } = reader.peek();
  if (kind === "symbol") return ["{", "<<", "⟨"].includes(text) || (text === "-" && reader.peek(1).kind === "number");
  return kind === "number" || kind === "string";
}

/** The definition on the right of `<-`: a name, a path, or an operator symbol. */
function parseTarget(reader: TokenReader, after: string): Name | null {
  const found = reader.peek();
  const isSymbol =
    found.kind === "symbol" &&
    !["(", ")", "[", "]", "{", "}", ",", "!", "=", "<-", "<<", ">>", '"'].includes(found.text);
  if (!reader.atSection() && (isName(found) || isSymbol)) return parseName(reader);
  reader.report(configDiagnostic("E317", { after, found: describe(found) }, found.span));
  return null;
}

/** `[M]`, or null where there is none. */
function parseModule(reader: TokenReader, after: string): Name | null | "error" {
  const open = reader.peek();
  const beforeName = reader.peek(2);
  // "[a |-> 1]" and "[x \in S |-> 1]" are not modules; the value parser refuses them by name.
  if (
    open.text !== "[" ||
    open.kind !== "symbol" ||
    beforeName.text === "|->" ||
    beforeName.text === "\\in" ||
    beforeName.text === ":"
  )
    return null;
  reader.next();
  const found = reader.peek();
  if (!isName(found)) {
    reader.report(configDiagnostic("E317", { after: `${after} [`, found: describe(found) }, found.span));
    return "error";
  }
  reader.next();
  if (reader.accept("]") === null) {
    reader.report(configDiagnostic("E307", { found: describe(reader.peek()) }, reader.peek().span));
    return "error";
  }
  return { text: found.text, span: found.span };
}

/** Sets inside of sets; no value that means something comes near. */
const deepest = 1000;

function parseValue(reader: TokenReader, after: string, depth = 0): Value | null {
  const token = reader.peek();
  const refuse = (what: string): null => {
    reader.report(configDiagnostic("E311", { what }, token.span));
    return null;
  };
  if (reader.atSection()) {
    reader.report(configDiagnostic("E305", { after, found: describe(token) }, token.span));
    return null;
  }
  if (token.kind === "number" || (token.text === "-" && reader.peek(1).kind === "number")) return parseNumbers(reader);
  switch (token.kind) {
    case "string": {
      const text = stringValue(reader.next().text);
      if (!isTooLong(text)) return text;
      reader.report(configDiagnostic("E346", { what: longString }, token.span));
      return null;
    }
    case "word":
      reader.next();
      return token.text === "TRUE" ? true : token.text === "FALSE" ? false : modelValue(token.text);
    default:
  }
  if (depth === deepest && ["{", "<<", "⟨", "["].includes(token.text)) {
    reader.report(configDiagnostic("E340", {}, token.span));
    return null;
  }
  if (reader.accept("{") !== null) {
    const elements = reader.accept("}") === null ? parseValues(reader, "}", depth + 1) : [];
    return elements === "error" ? null : makeSet(elements);
  }
  if (reader.accept("<<") !== null || reader.accept("⟨") !== null) {
    const close = token.text === "<<" ? ">>" : "⟩";
    const elements = reader.accept(close) === null ? parseValues(reader, close, depth + 1) : [];
    if (elements === "error") return null;
    reader.report(configDiagnostic("W307", { what: "tuple" }, joinSpans(token.span, reader.peek(-1).span)));
    return makeTuple(elements);
  }
  if (token.text === "[") return reader.peek(2).text === "|->" ? parseRecord(reader, depth + 1) : refuse("function");
  reader.report(configDiagnostic("E305", { after, found: describe(token) }, token.span));
  return null;
}

/** Numbers in a range that is listed; more than that a model can hardly use, and `Lo..Hi` in a module need not list. */
const longestRange = 100_000n;

/** `3`, `-3` or `1..3`. */
function parseNumbers(reader: TokenReader): Value | null {
  const from = reader.peek().span;
  const low = parseInteger(reader);
  if (low === null) return null;
  if (reader.accept("..") === null) return makeInteger(low);
  const found = reader.peek();
  if (found.kind !== "number" && (found.text !== "-" || reader.peek(1).kind !== "number")) {
    reader.report(configDiagnostic("E305", { after: "..", found: describe(found) }, found.span));
    return null;
  }
  const high = parseInteger(reader);
  if (high === null) return null;
  const span = joinSpans(from, reader.peek(-1).span);
  const size = high < low ? 0n : high - low + 1n;
  if (size > longestRange) {
    reader.report(configDiagnostic("E311", { what: `set of ${size} numbers` }, span));
    return null;
  }
  reader.report(configDiagnostic("W307", { what: "range" }, span));
  return makeSet(Array.from({ length: Number(size) }, (_, i) => makeInteger(low + BigInt(i))));
}

/** A number, with its sign; null if it is too large. */
function parseInteger(reader: TokenReader): bigint | null {
  const sign = reader.accept("-");
  const digits = reader.next();
  const value = integerOf(digits.text);
  if (value === null) reader.report(configDiagnostic("E346", { what: largeInteger }, digits.span));
  if (value === null || sign === null) return value;
  reader.report(configDiagnostic("W307", { what: "negative number" }, joinSpans(sign.span, digits.span)));
  return -value;
}

/** `[a |-> 1, b |-> 2]` */
function parseRecord(reader: TokenReader, depth: number): Value | null {
  const from = reader.peek().span;
  const fields = new Map<string, Value>();
  do {
    reader.next();
    const name = reader.next();
    if (!isName(name) || fields.has(name.text) || reader.accept("|->") === null) {
      reader.report(configDiagnostic("E341", { what: "record", close: "]", found: describe(name) }, name.span));
      return null;
    }
    const value = parseValue(reader, "|->", depth);
    if (value === null) return null;
    fields.set(name.text, value);
  } while (reader.peek().text === ",");
  const end = reader.peek();
  if (reader.accept("]") === null) {
    reader.report(configDiagnostic("E341", { what: "record", close: "]", found: describe(end) }, end.span));
    return null;
  }
  reader.report(configDiagnostic("W307", { what: "record" }, joinSpans(from, end.span)));
  return makeRecord(fields);
}

/** One or more values with commas between them, up to `close`. */
function parseValues(reader: TokenReader, close: ")" | "}" | ">>" | "⟩", depth = 0): readonly Value[] | "error" {
  const values: Value[] = [];
  for (let after = reader.peek(-1).text; ; after = ",") {
    const value = parseValue(reader, after, depth);
    if (value === null) return "error";
    values.push(value);
    if (reader.accept(",") !== null) continue;
    if (reader.accept(close) !== null) return values;
    const found = reader.peek();
    reader.report(
      close === ")" || close === "}"
        ? configDiagnostic(close === ")" ? "E308" : "E306", { found: describe(found) }, found.span)
        : configDiagnostic("E341", { what: "tuple", close, found: describe(found) }, found.span),
    );
    return "error";
  }
}

/** "12", "\\b101", "\\o17", "\\hFF". */
function integerOf(text: string): bigint | null {
  const radix = { b: "0b", o: "0o", h: "0x" }[text.charAt(1).toLowerCase()];
  return integerWithinLimit(text.startsWith("\\") && radix !== undefined ? radix + text.slice(2) : text);
}

/** Skips to the next section, or to a name that `=`, `<-` or an argument list follows. */
function recover(reader: TokenReader): void {
  while (!reader.atSection()) {
    const following = reader.peek(1);
    if (isName(reader.peek()) && following.kind === "symbol" && ["=", "<-", "←", "!"].includes(following.text)) return;
    reader.next();
  }
}
