// Encodes strings such as `"key" \o ToString(n)` for a symbolic integer n that has too many values to enumerate. Such a
// string is represented by a placeholder, whose real text is filled in when a model is decoded.
import type { Assignment } from "../../../src/solver/term/assignment.ts";
import type { Span } from "../../../src/base/span.ts";
import { domainList, isFunction, rangeList } from "../../../src/core/value/apply.ts";
import { makeFunction, makeSet } from "../../../src/core/value/construct.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { TRUE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { type Context, type Failure, type Machine, Unsupported, derive } from "../context.ts";
import { evaluate } from "../evaluate.ts";
import { type Scoped, operandsOf } from "../see-through.ts";
import { integerOf } from "../values/integer-of.ts";
import type { BuiltinExpr } from "./operands.ts";
import { isInteger } from "../values/parts.ts";
import type { Ground, Guarded, IntegerTerm, Sym } from "../values/sym.ts";
import { type FreshStrings, inspectedNumbered } from "../actions/fresh-strings.ts";

/** NOTE(numbered strings): under `Limits.numbered`, `"key" \o ToString(n)` is the spec's string with that text, or that of
 *  an earlier evaluation with an equal number, or else a new placeholder. Equality of strings is then exact.
 *  Precondition: no other operator computes, inspects, orders or chooses strings, and different patterns share no text. */
export interface Numbered {
  readonly prefix: string;
  readonly number: IntegerTerm;
  readonly suffix: string;
}

/** Returns the value of an integer input. Terms are simplified by its range, but its side condition holds only on the
 *  branch that chose it, or until it is eliminated. A placeholder's number is compared with all later ones, on every
 *  branch, so with numbered strings the value is clamped to the range. */
export function inputValue({ m, machine }: Context, input: { readonly value: IntegerTerm; readonly side: Term }): Sym {
  const { low, high } = m.integers.range(input.value);
  const bound = low ?? high;
  if (!machine.limits.numbered || bound === null) return m.integer(input.value);
  return m.integer(m.integers.ite(input.side, input.value, m.integers.constant(bound)));
}

const piecesOf = (e: Scoped): readonly Scoped[] => operandsOf(e, "\\o")?.flatMap(piecesOf) ?? [e];

/** Returns the value of a concatenation of constant strings and one ToString of an integer; null for any other expression. */
export function numberedString(cx: Context, e: BuiltinExpr): Sym | null {
  const { strings, limits } = cx.machine;
  if (strings === null || !limits.numbered) return null;
  const pieces = piecesOf({ cx, expr: e });
  const numberIndex = pieces.findIndex((piece) => operandsOf(piece, "ToString") !== null);
  if (numberIndex < 0) return null;
  const failures: Failure[] = [];
  const values = pieces
    .flatMap((piece, i) => (i === numberIndex ? (operandsOf(piece, "ToString") ?? []) : [piece]))
    .map((piece) => evaluate(derive(piece.cx, { failures }), piece.expr));
  const [prefix, argument, suffix] = [
    textOf(values.slice(0, numberIndex)),
    values[numberIndex],
    textOf(values.slice(numberIndex + 1)),
  ];
  if (prefix === null || suffix === null || argument.kind === "union" || !isNumber(argument)) return null;
  cx.failures.push(...failures);
  return register(cx, strings, { prefix, number: integerOf(cx.m, argument), suffix }, e.span);
}

const isNumber = (s: Sym): boolean =>
  s.kind === "integer" ||
  (s.kind === "ground" && isInteger(s.value)) ||
  (s.kind === "choice" && s.alternatives.every(({ value }) => isNumber(value)));

/** Returns the concatenation of constant strings; null if a value is anything else. */
function textOf(values: readonly Sym[]): string | null {
  const texts = values.flatMap((s) => (s.kind === "ground" && typeof s.value === "string" ? [s.value] : []));
  return texts.length === values.length ? texts.join("") : null;
}

/** Returns the string as a choice among the known strings of its pattern, by equality of their numbers. If none is
 *  equal, it is a new placeholder. */
function register({ m }: Context, strings: FreshStrings, numbered: Numbered, span: Span): Sym {
  if (strings.areInspected || strings.chosenAt !== null) throw inspectedNumbered(span);
  const { prefix, suffix } = numbered;
  const candidates = [...strings.mentioned()].flatMap((text): (readonly [string, IntegerTerm])[] => {
    const digits = text.slice(prefix.length, text.length - suffix.length);
    const fits = /^(0|-?[1-9]\d*)$/.test(digits) && text === `${prefix}${digits}${suffix}`;
    return fits ? [[text, m.integers.constant(BigInt(digits))]] : [];
  });
  for (const [placeholder, other] of strings.numbered)
    if (other.prefix === prefix && other.suffix === suffix) candidates.push([placeholder, other.number]);
    else if (mayOverlap(numbered, other))
      throw new Unsupported("ToString is used in strings of similar patterns", span);
  const alternatives: Guarded<Ground>[] = [];
  let isNew: Term = TRUE;
  for (const [text, number] of candidates) {
    const isEqual = m.integers.equal(numbered.number, number);
    alternatives.push({ guard: m.terms.and(isNew, isEqual), value: m.ground(text) });
    isNew = m.terms.and(isNew, not(isEqual));
  }
  const placeholder = `\0${strings.numbered.size}`; // no string in a module can contain NUL
  if (!candidates.some(([, number]) => number === numbered.number)) {
    strings.numbered.set(placeholder, numbered);
    strings.fresh.add(placeholder);
    alternatives.push({ guard: isNew, value: m.ground(placeholder) });
  }
  return m.choice(alternatives);
}

/** False only if no text fits both patterns. */
function mayOverlap(a: Numbered, b: Numbered): boolean {
  // the longer prefix or suffix may continue with what could be part of a number
  const startsAlike = (x: string, y: string): boolean => x.startsWith(y) && /^([-\d]|$)/.test(x.slice(y.length));
  const endsAlike = (x: string, y: string): boolean => x.endsWith(y) && /(^|\d)$/.test(x.slice(0, x.length - y.length));
  return (
    (startsAlike(a.prefix, b.prefix) || startsAlike(b.prefix, a.prefix)) &&
    (endsAlike(a.suffix, b.suffix) || endsAlike(b.suffix, a.suffix))
  );
}

/** Returns a decoded value with each placeholder replaced by its text. */
export function withoutPlaceholders({ m, strings }: Machine, model: Assignment, value: Value): Value {
  if (strings === null || strings.numbered.size === 0) return value;
  const resolved = (v: Value): Value => {
    if (isFunction(v))
      return makeFunction(domainList(v).map((key, i) => [resolved(key), resolved(rangeList(v)[i])] as const));
    if (typeof v === "object") return v.kind === "set" ? makeSet(v.elements.map(resolved)) : v;
    const found = typeof v === "string" ? strings.numbered.get(v) : undefined;
    return found === undefined ? v : `${found.prefix}${m.integers.decode(found.number, model)}${found.suffix}`;
  };
  return resolved(value);
}
