// Lets the symbolic evaluator choose from the infinite set STRING, by trying finitely many representatives.
import type { Span } from "../../../src/base/span.ts";
import { domainList, isFunction, rangeList } from "../../../src/core/value/apply.ts";
import { typeSuffix } from "../../../src/core/value/type-suffix.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { type Context, Unsupported } from "../context.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import type { Numbered } from "../operators/numbered-strings.ts";
import { omit } from "../omit.ts";
import { mayContain } from "../values/parts.ts";

/** NOTE(fresh strings): a choice from STRING ranges over the strings of the spec, those of earlier choices, and one new
 *  string. Every behaviour is among these up to a renaming of the strings that the spec does not mention.
 *  Precondition: strings are only tested for equality. Otherwise the search has an omission. */
export interface FreshStrings {
  /** Returns every string that the problem mentions. */
  readonly mentioned: () => ReadonlySet<string>;
  /** The strings that were invented for choices so far. */
  readonly fresh: Set<Value>;
  /** The placeholders of NOTE(numbered strings), which are among the fresh ones. */
  readonly numbered: Map<string, Numbered>;
  /** The location of the first choice from STRING. */
  chosenAt: Span | null;
  /** Whether an operator has computed or inspected a string, or ordered fresh strings. */
  areInspected: boolean;
  /** Set for a proof: an evaluation error that depends on the order of fresh strings counts as inspecting them. */
  readonly isStrict?: true;
}

/** Returns the candidates for one more choice from STRING. With a `suffix`, they are of that uninterpreted type of
 *  Apalache, or of no known type. The names of the former start with "v". */
export function nextStrings(cx: Context, strings: FreshStrings, span: Span, suffix?: string): readonly Value[] {
  const mentioned = strings.mentioned();
  let name = `${suffix === undefined ? "s" : "v"}${strings.fresh.size + 1}`;
  while (mentioned.has(name + (suffix ?? ""))) name += "_";
  strings.fresh.add(name + (suffix ?? ""));
  strings.chosenAt ??= span;
  if (strings.areInspected || strings.numbered.size > 0) inspectStrings(cx, span);
  const isOfType = (text: Value): boolean => suffix === undefined || typeSuffix(String(text)) === suffix;
  const fresh = [...strings.fresh].filter((text) => isOfType(text) || !String(text).startsWith("v"));
  return [...[...mentioned].filter(isOfType), ...fresh];
}

/** Records that the precondition of NOTE(fresh strings) does not hold. Throws `Unsupported` if there are numbered
 *  strings. */
export function inspectStrings({ machine }: Context, span: Span): void {
  const { strings } = machine;
  if (strings === null) return;
  if (strings.numbered.size > 0) throw inspectedNumbered(span);
  strings.areInspected = true;
  const text = "only some elements of STRING were tried, and the spec computes or orders strings";
  if (strings.chosenAt !== null) omit(machine, text, strings.chosenAt);
}

/** The error for a spec that breaks the precondition of NOTE(numbered strings). */
export const inspectedNumbered = (span: Span): Unsupported =>
  new Unsupported(
    "ToString of an integer with too many possible values is supported only if strings are just compared",
    span,
  );

/** Records that the cells are being sorted, which distinguishes fresh strings. */
export function orderStrings(cx: Context, cells: readonly Guarded<Sym>[], span: Span): void {
  const fresh = cx.machine.strings?.fresh;
  if (fresh !== undefined && fresh.size > 0 && cells.some(({ value }) => mayContainFresh(value, fresh)))
    inspectStrings(cx, span);
}

/** Whether `isStrict` is set, and the strings that fresh ones stand for may put these elements in another order. */
export function hasOpenOrder({ machine: { strings } }: Context, elements: readonly { readonly value: Sym }[]): boolean {
  if (strings?.isStrict !== true || strings.fresh.size === 0) return false;
  return elements.some(({ value }) => mayContainFresh(value, strings.fresh));
}

/** Whether the symbolic value may contain a fresh string. */
function mayContainFresh(sym: Sym, fresh: ReadonlySet<Value>): boolean {
  const containsFresh = (value: Value): boolean => {
    if (typeof value !== "object" || value.kind === "model") return fresh.has(value);
    return isFunction(value)
      ? domainList(value).some(containsFresh) || rangeList(value).some(containsFresh)
      : value.elements.some(containsFresh);
  };
  return mayContain(sym, containsFresh);
}
