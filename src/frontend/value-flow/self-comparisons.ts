import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, NamedExpr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";

const comparisons: ReadonlySet<string> = new Set(["=", "#", "<", ">", "\\leq", "\\geq", "\\subseteq"]);

/** Reports each comparison in a property whose two sides are the same expression (W368), as in `log[i] = log[i]`. It
 *  leaves out `x = x` for a plain name, which is the usual way to mention x, and sides without a variable or a local. */
export function selfComparisons(
  program: Program,
  properties: readonly NamedExpr[],
  sources: Sources,
): readonly Diagnostic[] {
  const textOf = ({ span }: Argument): string | undefined => sources.get(span.file)?.slice(span.start, span.end);
  const found = new Map<string, Diagnostic>(); // by place, since each instance of a module has its own copy
  for (const { name, expr } of properties)
    for (const e of reachable(expr, (part) => evaluatedParts(part, program))) {
      if (e.kind !== "builtin" || !comparisons.has(e.operator) || e.span.file.startsWith("<")) continue;
      const [left, right] = e.arguments;
      const locals = new Map([...freeLocals(left).keys()].map((id) => [id, id]));
      // the texts differ where an instance substitutes one expression for two names
      if (!sameExpression(left, right, locals) || textOf(left) !== textOf(right)) continue;
      if ((e.operator === "=" && isPlainName(left)) || !mayVary(program, left)) continue;
      found.set(`${e.span.start}:${e.span.file}`, valueFlowDiagnostic("W368", { property: name }, e.span));
    }
  return [...found.values()];
}

const isPlainName = (e: Argument): boolean =>
  e.kind === "variable" || e.kind === "local" || (e.kind === "apply" && e.arguments.length === 0);

const mayVary = (program: Program, e: Argument): boolean =>
  freeLocals(e).size > 0 ||
  reachable(e, (part) => evaluatedParts(part, program)).some(({ kind }) => kind === "variable");
