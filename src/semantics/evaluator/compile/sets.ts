import type { Expr } from "../../../core/ir/ir.ts";
import { requiredSize } from "../../../core/ir/required-size.ts";
import { call, type CompileContext, forced, keep, type Piece, within } from "./context.ts";
import { asBoolean, compile } from "./expr.ts";
import { closureOver } from "./logic.ts";
import { compileBounds, loopOver } from "./loops.ts";
import { anchored } from "./elsewhere.ts";

type Filter = Extract<Expr, { kind: "filter" }>;

/** {x \in S : p}: for a listed set the elements that satisfy p; for a lazy one, see `filteredSet`. */
export function compileFilter(e: Filter, context: CompileContext): Piece {
  const [bound] = compileBounds([e.binding], context, "a set constructor", false);
  const setName = bound.set;
  const test = compilePredicate(e, context);
  const result = context.unit.base.fresh("t");
  const list = context.unit.base.fresh("r");
  const i = context.unit.base.fresh("i");
  context.block.line(`let ${result};`);
  const listed = bound.listed ? context.block : context.block.braced(`if (${setName}.kind === "set")`);
  listed.line(`const ${list} = [];`);
  listed.line(
    `for (let ${i} = 0; ${i} < ${setName}.elements.length; ${i}++) if (${test.code}(${setName}.elements[${i}])) ${list}.push(${setName}.elements[${i}]);`,
  );
  listed.line(`${result} = ${list}.length === ${setName}.elements.length ? ${setName} : sorted(${list});`);
  if (bound.listed) return { code: result, type: "set" };
  const lazy = { ...context, block: context.block.braced("else") };
  const size = compileSize(e, lazy);
  const filtered = `filteredSet(${setName}, ${anchored(test.code, e, lazy)}, ${context.unit.base.site(e.span)})`;
  lazy.block.line(`${result} = ${size === null ? "" : `sizedSubsets(${setName}, ${size}) ?? `}${filtered};`);
  return { code: result, type: "any" };
}

/** Generates the predicate as a closure. As in TLC, a tuple pattern is FALSE for a tuple of another length. */
function compilePredicate({ binding: { variable }, body }: Filter, context: CompileContext): Piece {
  const test = closureOver({ variable, body }, context, (piece, inner) =>
    asBoolean(piece, inner, "the predicate of a set filter", body),
  );
  if (variable.tuple === null) return test;
  return keep(context, `(x) => !hasOtherLength(x, ${variable.tuple.length}) && ${test.code}(x)`, "value");
}

/** Generates the `requiredSize` as a closure, and returns its name; null if there is none, or if the predicate must be
 *  evaluated for each element. */
function compileSize({ binding, body }: Filter, context: CompileContext): string | null {
  const { analysis, base } = context.unit;
  const size = requiredSize(binding.variable, body);
  if (size === null || analysis.isImpure(size) || base.probes !== null) return null;
  const name = base.fresh("f");
  const block = context.block.braced(`const ${name} = () =>`, "};");
  block.line(`return ${compile(size, within(context, block)).code};`);
  return name;
}

/** {e : x \in S, ...}. */
export function compileMap(e: Extract<Expr, { kind: "map" }>, context: CompileContext): Piece {
  const bounds = compileBounds(e.bindings, context, "a set constructor");
  const list = keep(context, "[]", "value").code;
  const outer = context.block.braced("");
  let inner: CompileContext = { ...context, block: outer };
  for (const bound of bounds) inner = loopOver({ ...bound, isImage: true }, inner, false);
  const value = forced(inner, compile(e.body, inner), e.body.span);
  inner.block.line(`collect(${list}, ${value.code}, ${context.unit.base.site(e.span)});`);
  return call(context, "makeSetOf", [list], e.span, "set");
}
