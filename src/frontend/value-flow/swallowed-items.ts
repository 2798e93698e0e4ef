import { type Diagnostic, type Sources, positionOf } from "../../core/diagnostic/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";

type Quantifier = Extract<Expr, { kind: "exists" | "forall" }>;

/**
 * Reports a disjunct that an `\E` swallows, and a conjunct that an `\A` swallows (W365): it is lost when the set is
 * empty. The item must begin a line to the left of the quantifier's body, and neither it nor a later one may use the
 * bound variables. A body in parentheses or with bullets is deliberate.
 */
export function swallowedItems(program: Program, roots: readonly Expr[], sources: Sources): readonly Diagnostic[] {
  const [first] = roots;
  if (first === undefined) return [];
  const all: Expr = { kind: "and", items: roots, span: first.span };
  const found = new Map<string, Diagnostic>(); // by place, since each instance of a module has its own copy
  for (const e of reachable(all, (part) => evaluatedParts(part, program))) {
    if (e.kind !== "exists" && e.kind !== "forall") continue;
    const item = e.bindings.every(({ set }) => hasElements(program, set)) ? null : swallowedBy(e, sources);
    if (item === null) continue;
    const names = e.bindings.map(({ variable }) => variable.name).join(", ");
    const warning = valueFlowDiagnostic("W365", { isExists: e.kind === "exists", names }, item.span);
    found.set(`${item.span.start}:${item.span.file}`, warning);
  }
  return [...found.values()];
}

/** Whether a set is evidently not empty. */
function hasElements(program: Program, set: Argument): boolean {
  const e = set.kind === "lambda" ? null : throughNames(program, set);
  if (e?.kind === "set") return e.elements.length > 0;
  if (e?.kind === "literal")
    return typeof e.value === "object" && e.value.kind === "set" && e.value.elements.length > 0;
  if (e?.kind !== "builtin") return false;
  if (e.operator === "BOOLEAN" || e.operator === "SUBSET") return true;
  if (e.operator === "\\union") return e.arguments.some((operand) => hasElements(program, operand));
  const [low, high] = e.arguments.map((bound) => (bound.kind === "lambda" ? null : throughNames(program, bound)));
  return e.operator === ".." && low?.kind === "literal" && high?.kind === "literal" && low.value <= high.value;
}

/** These match the text between two items. Their group ends at the first token of the second item's line. */
const leadingOperator = /^([\s)]*\n[ \t]*)(?:\\\/|\/\\|[∨∧])[\s(]*$/;
const trailingOperator = /^([ \t)]*(?:\\\/|\/\\|[∨∧])\s*\n[ \t]*)(?:\([\s(]*)?$/;

/** Returns the first item of a quantifier's body that is laid out as if it came after the quantifier. */
function swallowedBy(quantifier: Quantifier, sources: Sources): Expr | null {
  let innermost = quantifier;
  while (innermost.body.kind === quantifier.kind) innermost = innermost.body;
  const { body } = innermost;
  const { file, start } = quantifier.span;
  const text = sources.get(file);
  if (body.kind !== (quantifier.kind === "exists" ? "or" : "and") || text === undefined) return null;
  const isBound = (item: Expr): boolean =>
    quantifier.bindings.some(({ variable }) =>
      [variable, ...(variable.tuple ?? [])].some(({ id }) => freeLocals(item).has(id)),
    );
  const lastBound = body.items.findLastIndex(isBound);
  const [head] = body.items;
  if (lastBound < 0 || file.startsWith("<") || body.items.some(({ span }) => span.file !== file)) return null;
  const code = (from: number, to: number): string => withoutComments(text.slice(from, to));
  if (!/^(?:\\[EA]|\\exists|\\forall|[∃∀]).*:[\s(]*$/s.test(code(start, head.span.start))) return null;
  const isOutside = (item: Expr, i: number): boolean => {
    if (i <= lastBound) return false;
    const from = body.items[i - 1].span.end;
    const between = code(from, item.span.start);
    const gap = leadingOperator.exec(between) ?? trailingOperator.exec(between);
    if (gap === null) return false;
    const firstToken = from + gap[1].length;
    const before = code(start, firstToken);
    const isEnclosed = before.split("(").length > before.split(")").length;
    const { column } = positionOf(text, firstToken);
    // after a trailing operator, any indentation under the quantifier continues its body
    const isIndented = !leadingOperator.test(between) && column > positionOf(text, start).column;
    return !isEnclosed && !isIndented && column < positionOf(text, body.span.start).column;
  };
  return body.items.find(isOutside) ?? null;
}

/** Blanks out comments and strings, so that offsets stay the same. */
function withoutComments(text: string): string {
  return text.replaceAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"|\(\*[\s\S]*?\*\)|\\\*.*/g, (skipped) =>
    skipped.replaceAll(/[^\n]/g, " "),
  );
}
