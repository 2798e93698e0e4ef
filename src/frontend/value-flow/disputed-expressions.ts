// The expressions on whose value the tools may disagree: divisions, and the translation of a Quint `Map(...)`.
import { isBuiltIn } from "../../base/span.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { equalValues } from "../../core/value/index.ts";

export type Call = Extract<Expr, { kind: "builtin" }>;

/** Whether it is a `\div` or `%` of the spec, and not of a library module. */
export const isDivision = (e: Argument): e is Call & { readonly operator: "\\div" | "%" } =>
  e.kind === "builtin" && (e.operator === "\\div" || e.operator === "%") && e.span.file !== "" && !isBuiltIn(e.span);

export const operandsOf = ({ arguments: all }: Call): readonly Expr[] => all.filter((e) => e.kind !== "lambda");

/** Returns the keys and values of the translation of a Quint `Map(...)`, a chain of `@@`; null for any other expression. Its
 *  parts have no source text of their own, unlike a map to which `put` adds an entry. */
export function entriesOf(chain: Call): readonly (readonly Expr[])[] | null {
  const lists = operandsOf(chain).map((part) => {
    if (part.kind !== "builtin" || part.span.start < part.span.end) return null;
    return part.operator === ":>" ? [operandsOf(part)] : part.operator === "@@" ? entriesOf(part) : null;
  });
  return lists.every((list) => list !== null) ? lists.flat() : null;
}

/** Whether it is a `Map(...)` in which two keys may be equal. */
export function mayRepeatKey(program: Program, chain: Argument): chain is Call & { readonly operator: "@@" } {
  if (chain.kind !== "builtin" || chain.operator !== "@@" || isBuiltIn(chain.span)) return false;
  const keys = chain.span.start < chain.span.end ? (entriesOf(chain) ?? []).map(([key]) => key) : [];
  return keys.some((key, i) => keys.slice(0, i).some((other) => !differByForm(program, key, other)));
}

/** Whether two expressions differ in a literal, or in the name of a field. */
function differByForm(program: Program, left: Expr, right: Expr): boolean {
  const [a, b] = [throughNames(program, left), throughNames(program, right)];
  if (a.kind === "literal" && b.kind === "literal") return !equalValues(a.value, b.value);
  if (a.kind === "tuple" && b.kind === "tuple")
    return a.elements.some((item, i) => i >= b.elements.length || differByForm(program, item, b.elements[i]));
  if (a.kind !== "record" || b.kind !== "record") return false;
  return a.fields.some(({ name, value }) => {
    const other = b.fields.find((field) => field.name === name);
    return other === undefined || differByForm(program, value, other.value);
  });
}
