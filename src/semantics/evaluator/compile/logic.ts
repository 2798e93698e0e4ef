import type { Expr } from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { call, type CompileContext, keep, type Piece, type PieceType, within } from "./context.ts";
import { compile, condition, fail } from "./expr.ts";
import { compileWatchedChoose } from "./choice.ts";
import { bindVariable, type Bound, compileBounds, loopOver } from "./loops.ts";
import { reachesCostly } from "./memoize.ts";
import { narrowBounds } from "./narrow-bounds.ts";
import { operandsIn, skipsUndefined } from "./undefined-values.ts";

/** Conjunctions and disjunctions, from left to right, as far as needed. */
export function compileJunction(e: Extract<Expr, { kind: "and" | "or" }>, context: CompileContext): Piece {
  const isAnd = e.kind === "and";
  if (e.items.length === 0) return { code: String(isAnd), type: "bool" };
  const operator = isAnd ? "/\\" : "\\/";
  const result = context.unit.base.fresh("t");
  const label = context.unit.base.fresh("L");
  context.block.line(`let ${result} = ${!isAnd};`);
  const inner = context.block.braced(`${label}:`);
  if (skipsUndefined(context)) {
    const operands = operandsIn({ ...context, block: inner });
    for (const item of e.items) {
      const own = operands.open({ ...context, block: inner });
      own.block.line(`if (${condition(item, own, operator)} === ${!isAnd}) break ${label};`);
    }
    operands.undecided(inner);
    inner.line(`${result} = ${isAnd};`);
    return { code: result, type: "bool" };
  }
  e.items.forEach((item, i) => {
    const test = condition(item, { ...context, block: inner }, operator);
    if (i === e.items.length - 1) inner.line(`${result} = ${test};`);
    else inner.line(`if (${isAnd ? `!${test}` : test}) break ${label};`);
  });
  return { code: result, type: "bool" };
}

export function compileIf(e: Extract<Expr, { kind: "if" }>, context: CompileContext): Piece {
  const test = condition(e.condition, context, "IF");
  const result = context.unit.base.fresh("t");
  context.block.line(`let ${result};`);
  const yes = context.block.braced(`if (${test})`, "} else {");
  const a = compile(e.then, { ...context, block: yes });
  yes.line(`${result} = ${a.code};`);
  const no = context.block.child();
  context.block.line("}");
  const b = compile(e.else, { ...context, block: no });
  no.line(`${result} = ${b.code};`);
  return { code: result, type: joinTypes(a.type, b.type) };
}

export function joinTypes(a: PieceType, b: PieceType): PieceType {
  if (a === b) return a;
  return a === "any" || b === "any" ? "any" : "value";
}

export function compileCase(e: Extract<Expr, { kind: "case" }>, context: CompileContext): Piece {
  const result = context.unit.base.fresh("t");
  context.block.line(`let ${result};`);
  const label = context.unit.base.fresh("L");
  const inner = context.block.braced(`${label}:`);
  let type: PieceType | null = null;
  for (const arm of e.arms) {
    const test = condition(arm.guard, { ...context, block: inner }, "CASE");
    const chosen = inner.braced(`if (${test})`);
    const value = compile(arm.value, { ...context, block: chosen });
    chosen.line(`${result} = ${value.code}; break ${label};`);
    type = type === null ? value.type : joinTypes(type, value.type);
  }
  if (e.other === null) {
    fail({ ...context, block: inner }, "failConstruct", ['"E507"', '""'], e);
    return { code: result, type: type ?? "any" };
  }
  const value = compile(e.other, { ...context, block: inner });
  inner.line(`${result} = ${value.code};`);
  return { code: result, type: type === null ? value.type : joinTypes(type, value.type) };
}

/** The sets of all bindings are evaluated first, then the body is tried for one choice after the other. */
export function compileQuantifier(e: Extract<Expr, { kind: "forall" | "exists" }>, context: CompileContext): Piece {
  const isForall = e.kind === "forall";
  const operator = isForall ? "\\A" : "\\E";
  const result = context.unit.base.fresh("t");
  const label = context.unit.base.fresh("L");
  const selects = isForall ? premiseOf(e.body) : e.body;
  const bounds = narrowBounds(compileBounds(e.bindings, context, operator), selects, context);
  context.block.line(`let ${result} = ${isForall};`);
  const deciders = skipsByOrder(e, bounds, context) ? keep(context, "[]", "any").code : null;
  const outer = context.block.braced(`${label}:`);
  let inner: CompileContext = { ...context, block: outer };
  const operands = operandsIn(inner);
  // TLC's order: the first variable changes fastest
  for (const bound of bounds.toReversed()) inner = loopOver(bound, inner, isForall ? "infinite" : true);
  const bound = inner.environment.get(bounds[0].variable.id);
  const element = deciders !== null && bound?.kind === "value" ? bound.piece.code : null;
  if (element !== null) inner.block.line(`if (!R.interchange.mayPrecede(${element}, ${deciders})) continue;`);
  inner = operands.open(inner);
  const test = condition(e.body, inner, operator);
  const isFixed = bounds.map(({ set }) => `hasFixedOrder(${set})`).join(" && ");
  const stop = `${context.unit.base.findsHiddenErrors ? `if (${isFixed}) ` : ""}break ${label};`;
  const record = element === null ? "" : `${deciders}.push(${element});`;
  inner.block.line(`if (${isForall ? `!${test}` : test}) { ${result} = ${!isForall}; ${stop} ${record} }`);
  // witnesses can decide a quantifier over an infinite set, but cannot exhaust it
  const isAction = !isForall && mentionsPrime(context.unit.analysis.program, e.body);
  for (const { set, variable, span } of bounds.filter(({ listed }) => !listed)) {
    const isExact = isAction ? "R.positive === null" : `R.positive?.has(${variable.id}) !== true`;
    outer.line(`if (R.witnesses !== null && ${isExact}) requireFinite(${set}, ${context.unit.base.site(span)});`);
  }
  operands.undecided(outer);
  return { code: result, type: "bool" };
}

/** Whether a quantifier that continues by NOTE(hidden-errors) skips the elements that follow a deciding one in every
 *  order. That test costs more than a simple body. */
function skipsByOrder({ body }: { readonly body: Expr }, bounds: readonly Bound[], { unit }: CompileContext): boolean {
  const isOverOneSet = bounds.length === 1 && bounds[0].interval === null;
  return unit.base.findsHiddenErrors && isOverOneSet && reachesCostly(unit.analysis.program, body);
}

function premiseOf(e: Expr): Expr | null {
  return e.kind === "builtin" && e.operator === "=>" && e.arguments[0].kind !== "lambda" ? e.arguments[0] : null;
}

export function compileChoose(e: Extract<Expr, { kind: "choose" }>, context: CompileContext): Piece {
  if (e.set === null) return fail(context, "failConstruct", ['"E522"', '"CHOOSE without a set"'], e);
  if (context.unit.base.watched) return compileWatchedChoose({ ...e, set: e.set }, context);
  const result = context.unit.base.fresh("t");
  const label = context.unit.base.fresh("L");
  const [bound] = compileBounds([{ variable: e.variable, set: e.set }], context, "CHOOSE", false);
  context.block.line(`let ${result};`);
  const outer = context.block.braced(`${label}:`);
  const set =
    context.unit.analysis.program.stringOrder === undefined
      ? bound.set
      : call({ ...context, block: outer }, "inChoiceOrder", ["R", bound.set, '"CHOOSE"'], e.span, "any").code;
  const inner = loopOver({ ...bound, set }, { ...context, block: outer }, false);
  const test = condition(e.body, inner, "CHOOSE");
  const element = inner.environment.get(e.variable.id);
  inner.block.line(
    `if (${test}) { ${result} = ${element?.kind === "value" ? element.piece.code : "undefined"}; break ${label}; }`,
  );
  call({ ...context, block: outer }, "failChoose", [bound.set], e.span, "value");
  return { code: result, type: "value" };
}

/** A closure of one bound variable, for sets and functions that are computed on demand. */
export function closureOver(
  e: { readonly variable: Parameters<typeof bindVariable>[0]; readonly body: Expr },
  context: CompileContext,
  finish: (piece: Piece, inner: CompileContext) => string,
): Piece {
  const name = context.unit.base.fresh("x");
  const closure = context.unit.base.fresh("f");
  const body = context.block.braced(`const ${closure} = (${name}) =>`, "};");
  const inner = bindVariable(e.variable, name, within(context, body), "value");
  body.line(`return ${finish(compile(e.body, inner), inner)};`);
  return { code: closure, type: "value" };
}
