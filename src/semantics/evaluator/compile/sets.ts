import type { Expr } from "../../../core/ir/ir.ts";
import { call, type CompileContext, forced, keep, type Piece } from "./context.ts";
import { asBoolean, compile } from "./expr.ts";
import { closureOver } from "./logic.ts";
import { compileBounds, loopOver } from "./loops.ts";
import { anchored } from "./elsewhere.ts";

/** {x \in S : p}: for a listed set the elements that satisfy p; for a lazy one, see `filteredSet`. */
export function compileFilter(e: Extract<Expr, { kind: "filter" }>, context: CompileContext): Piece {
  const [bound] = compileBounds([e.binding], context, "a set constructor", false);
  const setName = bound.set;
  const test = closureOver({ variable: e.binding.variable, body: e.body }, context, (piece, inner) =>
    asBoolean(piece, inner, "the predicate of a set filter", e.body),
  );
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
  if (!bound.listed)
    context.block.line(
      `else ${result} = filteredSet(${setName}, ${anchored(test.code, e, context)}, ${context.unit.base.site(e.span)});`,
    );
  return { code: result, type: bound.listed ? "set" : "any" };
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
