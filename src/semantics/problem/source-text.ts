import { lookUp, type Part } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Argument, Expr } from "../../core/ir/ir.ts";
import { children } from "../../core/ir/children.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { readableValue } from "../../core/trace/index.ts";

type Local = Extract<Expr, { kind: "local" }>;

/** The text of a part as the user wrote it, on one line, without comments, and with the values of bound variables (and
 *  the text of arguments) in place of their names: `commitIndex[s2] <= Len(log[s2])`. "" where the text is not at
 *  hand. */
export function sourceText({ expr, frames }: Part, sources: Sources): string {
  const text = sources.get(expr.span.file);
  if (text === undefined) return "";
  const { start, end } = expr.span;
  const implicit = implicitText({ expr, frames }, text.slice(start, end), sources);
  if (implicit !== null) return implicit;
  const places = localsIn(expr)
    .filter(({ span }) => span.file === expr.span.file && span.start >= start && span.end <= end)
    .sort((a, b) => a.span.start - b.span.start);
  let written = "";
  let at = start;
  for (const local of places) {
    if (local.span.start < at) continue; // the same place, seen twice
    const meant = meaningOf(local, frames, sources);
    if (meant === null || text.slice(local.span.start, local.span.end) !== local.name) continue;
    written += text.slice(at, local.span.start) + meant;
    at = local.span.end;
  }
  return oneLine(written + text.slice(at, end));
}

/** An operator that is passed by name, as in `Everywhere(Fits)`, is lowered to `LAMBDA p1, p2 : Fits(p1, p2)`. That call
 *  and its arguments have no text but the `name`. Returns the text that they stand for; null for any other expression. */
function implicitText({ expr, frames }: Part, name: string, sources: Sources): string | null {
  const isImplicit = (e: Argument): e is Local =>
    e.kind === "local" && e.name !== name && e.span.start === expr.span.start && e.span.end === expr.span.end;
  const textOf = (local: Local): string | null => meaningOf(local, frames, sources);
  const isOperand = (local: Local): boolean => /^p\d+$/.test(local.name);
  // a call also passes on the parameters of the instances and operators around its definition
  if (isImplicit(expr)) return textOf(expr) ?? (isOperand(expr) ? "" : expr.name);
  const operands = children(expr).filter(isImplicit).filter(isOperand);
  if (operands.length === 0) return null;
  const texts = operands.map((local) => textOf(local) ?? "_");
  if (/^[\w!]+$/.test(name)) return `${name}(${texts.join(", ")})`;
  return texts.length === 2 ? texts.join(` ${name} `) : name.startsWith("^") ? texts[0] + name : `${name} ${texts[0]}`;
}

function meaningOf({ id }: Local, frames: Part["frames"], sources: Sources): string | null {
  const found = lookUp(frames, id);
  return found && standsFor({ expr: found.definition.body, frames: found.scope }, found.isLet, sources);
}

/** Returns the value or the argument text that replaces a name. A LET name stays, unless it only renames another. */
function standsFor(part: Part, isLet: boolean, sources: Sources): string | null {
  const { expr } = part;
  if (expr.kind === "literal") return upTo(24, readableValue(expr.value));
  if (isLet && expr.kind !== "local") return null;
  const text = upTo(48, sourceText(part, sources));
  if (text === null || text === "") return null;
  return atomic.has(expr.kind) || /^[\w!']+$/.test(text) ? text : `(${text})`;
}

/** Long texts stay behind their names. */
function upTo(length: number, text: string): string | null {
  return text.length <= length ? text : null;
}

const atomic: ReadonlySet<Expr["kind"]> = new Set([
  "variable",
  "local",
  "apply",
  "select",
  "record",
  "set",
  "tuple",
  "map",
  "filter",
  "function",
  "except",
]);

function localsIn(e: Expr): readonly Local[] {
  return [...reachable(e)].filter((part) => part.kind === "local");
}

/** Without comments and line breaks. */
export function oneLine(text: string): string {
  return text
    .replace(/\(\*[\s\S]*?\*\)/g, " ")
    .replace(/\\\*.*$/gm, " ")
    .replace(/\s+/g, " ")
    .trim();
}
