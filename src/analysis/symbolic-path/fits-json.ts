// The symbolic counterpart of `misfitsOf`.
import type { Context } from "../../../encodings/tla/context.ts";
import type { Sym } from "../../../encodings/tla/index.ts";
import { cardinality } from "../../../encodings/tla/operators/cardinality.ts";
import { identical } from "../../../encodings/tla/values/equal.ts";
import type { FunctionSym, SetSym } from "../../../encodings/tla/values/sym.ts";
import { noSpan } from "../../base/span.ts";
import {
  indexKeys,
  indexValues,
  isComposite,
  isList,
  isObject,
  type Json,
  mapEntries,
  misfitsOf,
  textOf,
  variantOf,
} from "../../core/log/index.ts";
import { makeInteger } from "../../core/value/index.ts";
import { integerWithinLimit } from "../../core/value/input-limits.ts";
import { FALSE, not, type Term, TRUE } from "../../solver/term/term-table.ts";

/** Returns a condition that holds wherever the value matches the logged JSON. It may hold elsewhere too: for a set that
 *  is not enumerated, a composite key, a value in TLA+ syntax, a too large integer, and partial items that compete for
 *  an element. */
export function fitsJson(cx: Context, sym: Sym, logged: Json): Term {
  const { terms } = cx.m;
  if (logged === null) return TRUE;
  const tag = isObject(logged) ? Object.keys(logged).find((key) => key.startsWith("#")) : undefined;
  const content = tag !== undefined && isObject(logged) ? logged[tag] : logged;
  const isText = tag !== undefined && !["#set", "#tup", "#map"].includes(tag);
  switch (sym.kind) {
    case "ground":
      return misfitsOf(sym.value, logged).length === 0 ? TRUE : FALSE;
    case "choice":
    case "union":
      return terms.any(sym.alternatives.map(({ guard, value }) => terms.and(guard, fitsJson(cx, value, logged))));
    case "bool":
      return terms.ite(sym.term, fitsJson(cx, cx.m.ground(true), logged), fitsJson(cx, cx.m.ground(false), logged));
    case "integer":
      return typeof logged === "number" || isText ? isInteger(cx, sym, textOf(content)) : FALSE;
    case "set":
      if (isText) return tag === "#bigint" ? FALSE : TRUE;
      if (tag === undefined && isObject(logged)) return Object.keys(logged).length === 0 ? setFits(cx, sym, []) : FALSE;
      return isList(content) && (tag ?? "#set") === "#set" ? setFits(cx, sym, content) : FALSE;
    case "function":
      if (isText) return tag === "#bigint" ? FALSE : TRUE;
      return tag === "#set" ? FALSE : functionFits(cx, sym, content, tag);
    default:
      return TRUE;
  }
}

function isInteger(cx: Context, sym: Sym, text: string): Term {
  if (!/^-?\d+$/.test(text)) return FALSE;
  const value = integerWithinLimit(text);
  return value === null ? TRUE : identical(cx, sym, cx.m.ground(makeInteger(value)), noSpan);
}

const hasSize = (cx: Context, set: Sym, size: number): Term =>
  identical(cx, cardinality(cx, set, noSpan), cx.m.ground(size), noSpan);

/** Applies an index of values to the ground ones of `syms`. All others are candidates for every item. */
function indexed(syms: readonly Sym[], index: typeof indexValues): (logged: Json) => readonly number[] {
  const ground = syms.flatMap((sym, at) => (sym.kind === "ground" ? [{ at, value: sym.value }] : []));
  const others = syms.flatMap((sym, at) => (sym.kind === "ground" ? [] : [at]));
  const positionsOf = index(ground.map(({ value }) => value));
  return (logged) => [...positionsOf(logged).map((i) => ground[i].at), ...others];
}

function setFits(cx: Context, set: SetSym, items: readonly Json[]): Term {
  const { terms } = cx.m;
  const { cells } = set;
  const candidatesOf = indexed(
    cells.map(({ value }) => value),
    indexValues,
  );
  const pairsOfCell = cells.map((): Term[] => []);
  const areElements = items.map((item) =>
    terms.any(
      candidatesOf(item).map((i) => {
        const pair = terms.and(cells[i].guard, fitsJson(cx, cells[i].value, item));
        pairsOfCell[i].push(pair);
        return pair;
      }),
    ),
  );
  const areLogged = cells.map(({ guard }, i) => terms.implies(guard, terms.any(pairsOfCell[i])));
  return terms.all([...areLogged, ...areElements, hasSize(cx, set, items.length)]);
}

function functionFits(cx: Context, f: FunctionSym, content: Json, tag: string | undefined): Term {
  const { terms } = cx.m;
  const candidatesOf = indexed(
    f.cells.map(({ key }) => key),
    indexKeys,
  );
  /** Whether the key of one of the `candidatesOf` a name may be written as that name. */
  const isNamed = (key: Sym, name: Json): Term => {
    if (key.kind === "ground") return TRUE;
    if (isComposite(name)) return fitsJson(cx, key, name);
    return key.kind === "integer" ? isInteger(cx, key, textOf(name)) : TRUE;
  };
  const hasEntry = (name: Json, item: Json): Term =>
    terms.any(
      candidatesOf(name).map((i) => {
        const { key, guard, value } = f.cells[i];
        const isPresent = terms.and(guard, isNamed(key, name));
        return isPresent === FALSE ? FALSE : terms.and(isPresent, fitsJson(cx, value, item));
      }),
    );
  const hasFields = (entries: readonly (readonly [Json, Json])[]): Term =>
    terms.all(entries.map(([name, item]) => (item === null ? TRUE : hasEntry(name, item))));
  const hasKeys = (count: number): Term =>
    hasSize(cx, cx.m.set(f.cells.map(({ key, guard }) => ({ guard, value: key }))), count);
  if (tag === undefined && isObject(content)) {
    const variant = variantOf(content);
    const hasTag = variant === null || variant.tag === "tag" ? FALSE : hasEntry(variant.tag, variant.value);
    return terms.or(hasFields(Object.entries(content)), hasTag === FALSE ? FALSE : terms.and(hasTag, hasKeys(1)));
  }
  if (tag === "#map") {
    const entries = mapEntries(content);
    return terms.and(hasFields(entries), hasKeys(entries.length));
  }
  if (!isList(content)) return FALSE;
  const names = content.map((_, i) => `${i + 1}`);
  const isIndex = f.cells.map(() => FALSE);
  for (const name of names)
    for (const i of candidatesOf(name)) isIndex[i] = terms.or(isIndex[i], isNamed(f.cells[i].key, name));
  return terms.all([
    ...content.map((item, i) => hasEntry(names[i], item)),
    ...f.cells.map(({ guard }, i) => terms.or(not(guard), isIndex[i])),
  ]);
}
