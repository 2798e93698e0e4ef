import type { Span } from "../../../src/base/span.ts";
import { FALSE, type Term } from "../../../src/solver/term/term-table.ts";
import { mostCharacters } from "../../../src/core/value/sizes.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { alternativesOf } from "../values/alternatives.ts";
import { type Context, Unsupported, fail, under } from "../context.ts";
import { mergeAll } from "../values/merge.ts";
import { isInteger, partsOf } from "../values/parts.ts";
import type { Ground, Guarded, Sym } from "../values/sym.ts";
import { inspectStrings } from "../actions/fresh-strings.ts";

type Operator = (inside: Context, s: Sym) => Sym;

/** An operator on sequences that TLC applies to strings, too: `onText` where `s` is a string, `otherwise` elsewhere. */
export function onTextOr(cx: Context, s: Sym, onText: Operator, otherwise: Operator): Sym {
  const { m } = cx;
  const parts = partsOf(s).flatMap(({ guard, value }): readonly Guarded<Sym>[] => {
    if (value.kind !== "choice") return [{ guard, value }];
    return value.alternatives.map((a) => ({ guard: m.terms.and(guard, a.guard), value: a.value }));
  });
  const texts = parts.filter((p) => isText(p.value));
  if (texts.length === parts.length) return onText(cx, s);
  if (texts.length === 0) return otherwise(cx, s);
  const others = parts.filter((p) => !texts.includes(p));
  const apply = (list: readonly Guarded<Sym>[], operator: Operator): readonly Guarded<Sym>[] => {
    const guard = m.terms.any(list.map((p) => p.guard));
    const inside = under(cx, guard);
    return inside === null ? [] : [{ guard, value: operator(inside, mergeAll(m, list)) }];
  };
  return mergeAll(m, [...apply(texts, onText), ...apply(others, otherwise)]);
}

const isText = (s: Sym): boolean => s.kind === "ground" && typeof s.value === "string";

/** An operator on strings, computed for each combination of values that the arguments may have. A result of null is a
 *  failure. */
export function onTexts(
  cx: Context,
  args: readonly Sym[],
  kind: "subseq" | "tail" | "kind",
  span: Span,
  result: (...values: Value[]) => Value | null,
): Sym {
  inspectStrings(cx, span);
  let rows: readonly { readonly guard: Term; readonly values: readonly Ground[] }[] = [
    { guard: cx.m.terms.all([]), values: [] },
  ];
  for (const arg of args) {
    const alternatives = alternativesOf(cx, arg, cx.machine.limits.expansion);
    if (alternatives === null) throw new Unsupported("a string operator has too many possible arguments", span);
    rows = rows
      .flatMap((row) =>
        alternatives.map((a) => ({ guard: cx.m.terms.and(row.guard, a.guard), values: [...row.values, a.value] })),
      )
      .filter((row) => row.guard !== FALSE);
  }
  const parts: Guarded<Sym>[] = [];
  for (const row of rows) {
    const value = result(...row.values.map((v) => v.value));
    if (value === null) fail(cx, row.guard, kind, span);
    else parts.push({ guard: row.guard, value: cx.m.ground(value) });
  }
  return parts.length === 0 ? cx.m.ground("") : mergeAll(cx.m, parts);
}

/** Len of a string. */
export function lengthOfText(cx: Context, text: Sym, span: Span): Sym {
  return onTexts(cx, [text], "kind", span, (s) => (typeof s === "string" ? s.length : null));
}

/** A string \o something, which has to be a string as well. */
export function joinText(cx: Context, text: Sym, other: Sym, span: Span): Sym {
  return onTexts(cx, [text, other], "kind", span, (s, t) => {
    if (typeof s !== "string" || typeof t !== "string") return null;
    if (s.length + t.length > mostCharacters)
      throw new Unsupported(`a string of more than ${mostCharacters} characters is too large`, span);
    return s + t;
  });
}

/** Tail of a string, which has to have a first character. */
export function tailOfText(cx: Context, text: Sym, span: Span): Sym {
  return onTexts(cx, [text], "tail", span, (s) => (typeof s === "string" && s !== "" ? s.slice(1) : null));
}

/** SubSeq on a string. */
export function subText(cx: Context, text: Sym, first: Sym, last: Sym, span: Span): Sym {
  return onTexts(cx, [text, first, last], "subseq", span, (s, from, to) => {
    if (typeof s !== "string" || !isInteger(from) || !isInteger(to)) return null;
    if (from > to) return "";
    return from >= 1 && to <= s.length ? s.slice(Number(from) - 1, Number(to)) : null;
  });
}
