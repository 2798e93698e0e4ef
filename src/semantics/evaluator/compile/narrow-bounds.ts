// Generates the code that narrows the interval of a quantifier by the leading guards of its body; see
// `runtime/narrow-interval.ts`. Only leading guards count, so a skipped element has neither a successor nor an error.
import { hasEffect } from "../../../core/ir/effects.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { close, type Part, unfoldFully } from "../../../frontend/config/part.ts";
import type { Relation } from "../runtime/narrow-interval.ts";
import { type CompileContext, within } from "./context.ts";
import { compile } from "./expr.ts";
import { type Bound, bindVariable } from "./loops.ts";

/** A conjunct that reads no variable of the quantifier, or that compares two affine functions of one. */
type Guard =
  | { readonly kind: "independent"; readonly test: Expr }
  | { readonly kind: "linear"; readonly relation: Relation; readonly sides: readonly Expr[] };

const relations: readonly Relation[] = ["=", "#", "<", ">", "\\leq", "\\geq"];

/** Returns the bounds of a quantifier without elements for which `condition` is false by its leading guards. That is the
 *  body of an \E, or the premise of an \A, if it has one. */
export function narrowBounds(
  bounds: readonly Bound[],
  condition: Expr | null,
  context: CompileContext,
): readonly Bound[] {
  const { base, analysis } = context.unit;
  if (!base.narrowsIntervals || bounds.some(({ variable }) => variable.tuple !== null)) return bounds;
  const ids = bounds.map(({ variable }) => variable.id);
  return bounds.map((bound) => {
    if (bound.listed && bound.interval === null) return bound;
    const guards = condition === null ? [] : leadingGuards(analysis.program, condition, bound.variable.id, ids);
    return narrowed(bound, guards, context);
  });
}

function narrowed(bound: Bound, guards: readonly Guard[], context: CompileContext): Bound {
  const { base } = context.unit;
  const [result, narrowing] = [base.fresh("t"), base.fresh("n")];
  const { interval } = bound;
  const start =
    interval === null ? `narrowedSet(${bound.set}` : `narrowedEnds({ low: ${interval.low}, high: ${interval.high} }`;
  const head = `const ${result} = ${start}, R.spans[${base.site(bound.span)}], (${narrowing}) =>`;
  const inside = within(context, context.block.braced(head, "});"));
  for (const guard of guards) {
    const at = (x: string, sides: readonly Expr[]): readonly string[] =>
      sides.map((side) => compile(side, bindVariable(bound.variable, x, inside, "int")).code);
    const applied =
      guard.kind === "independent"
        ? `require(${compile(guard.test, inside).code})`
        : `compare(${[JSON.stringify(guard.relation), ...at("0", guard.sides), ...at("1", guard.sides)].join(", ")})`;
    inside.block.line(`if (!${narrowing}.${applied}) return;`);
  }
  return interval === null
    ? { ...bound, set: result }
    : { ...bound, interval: { low: `${result}.low`, high: `${result}.high` } };
}

/** Returns the guards with which the condition begins, up to the last linear one. `ids` are all variables of the quantifier. */
function leadingGuards(
  program: Program,
  condition: Expr,
  variable: LocalId,
  ids: readonly LocalId[],
): readonly Guard[] {
  const reads = (part: Part, id: LocalId): boolean => freeLocals(close(part)).has(id);
  const operandsOf = ({ expr, frames }: Part): readonly Part[] =>
    expr.kind === "builtin"
      ? expr.arguments.flatMap((one) => (one.kind === "lambda" ? [] : { expr: one, frames }))
      : [];
  const isAffine = (written: Part): boolean => {
    if (!reads(written, variable)) return true;
    const part = unfoldFully(program, written);
    const { expr } = part;
    if (expr.kind !== "builtin") return expr.kind === "local" && expr.id === variable;
    const operands = operandsOf(part);
    const isScaling = expr.operator === "*" && operands.some((operand) => !reads(operand, variable));
    return (isScaling || ["+", "-", "-."].includes(expr.operator)) && operands.every(isAffine);
  };
  const guards: Guard[] = [];
  /** Returns whether all conjuncts of the part were guards. */
  const collect = (written: Part): boolean => {
    const part = unfoldFully(program, written);
    const { expr, frames } = part;
    if (expr.kind === "and") return expr.items.every((item) => collect({ expr: item, frames }));
    const test = close(part);
    if (mentionsPrime(program, test) || hasEffect(program, test)) return false;
    if (ids.some((id) => id !== variable && reads(part, id))) return false;
    if (!reads(part, variable)) return guards.push({ kind: "independent", test }) > 0;
    const relation = relations.find((one) => expr.kind === "builtin" && expr.operator === one);
    if (relation === undefined || !operandsOf(part).every(isAffine)) return false;
    guards.push({ kind: "linear", relation, sides: operandsOf(part).map(close) });
    return true;
  };
  collect({ expr: condition, frames: [] });
  return guards.slice(0, guards.findLastIndex(({ kind }) => kind === "linear") + 1);
}
