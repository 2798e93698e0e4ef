import type { Expr, VariableId } from "../../../core/ir/ir.ts";
import { type ActionContext, type Continuation, isAssigned, withAssigned } from "./action-context.ts";
import { type CompileContext, emptyEnvironment, type Environment, forced, type Piece, slotOf } from "./context.ts";
import { isName } from "../../../core/ir/is-name.ts";
import { letContext } from "./apply.ts";
import { inlineArguments, namedBy } from "./arguments.ts";
import { compile } from "./expr.ts";
import { openChoice } from "./action-choice.ts";

/** The variable that `e` gives a value to when it stands on the left of `=` or `\in`: x' in an action, x in Init. Null
 *  for all else. */
export function targetOf(e: Expr, context: ActionContext): VariableId | null {
  return namedVariable(e, context, context.target !== "init");
}

export function variableOf(e: Expr, environment: Environment, context: CompileContext): VariableId | null {
  return namedVariable(e, { ...context, environment }, false);
}

/** Returns x if `e` stands for x, or with `isPrimed` for x'. Like TLC, it looks through LET and through names. */
function namedVariable(e: Expr, context: CompileContext, isPrimed: boolean): VariableId | null {
  switch (e.kind) {
    case "prime":
      return isPrimed ? namedVariable(e.body, context, false) : null;
    case "variable":
      return isPrimed ? null : e.variable;
    case "replaced":
      return isPrimed ? null : slotOf(e, context);
    case "let":
      return namedVariable(e.body, letContext(e, context, true), isPrimed);
    case "local": {
      const named = namedBy(e, context.environment);
      return named && namedVariable(named.expr, { ...context, environment: named.environment }, isPrimed);
    }
    case "apply": {
      const { program } = context.unit.analysis;
      const { body, parameters, recursive } = program.definitions[e.definition];
      if (recursive || !isName(program, e)) return null;
      const environment = inlineArguments(parameters, e.arguments, context, emptyEnvironment);
      return namedVariable(body, { ...context, environment }, isPrimed);
    }
    default:
      return null;
  }
}

/** Gives `variable` the value and goes on; where it has one already, goes on only if it is the same. */
export function assign(variable: VariableId, piece: Piece, at: Expr, context: ActionContext, next: Continuation): void {
  const { block, unit } = context;
  const site = unit.base.site(at.span);
  const slot = `N[${variable}]`;
  const assigned = isAssigned(context, variable);
  if (assigned === true)
    return next.generate({ ...context, block: block.braced(`if (eq(${slot}, ${piece.code}, ${site}))`) });
  const value = forced(context, piece, at.span).code;
  const after = withAssigned(context, variable);
  if (assigned === false) {
    block.line(`${slot} = ${value};`);
    next.generate({ ...after, block: block.child() });
    block.line(`${slot} = undefined;`);
    return;
  }
  const own = unit.base.fresh("o");
  block.line(`const ${own} = ${slot} === undefined;`);
  block.line(`if (${own}) ${slot} = ${value};`);
  next.generate({ ...after, block: block.braced(`if (${own} || eq(${slot}, ${value}, ${site}))`) });
  block.line(`if (${own}) ${slot} = undefined;`);
}

/** A shorter list is faster as straight-line code. */
const minLoopedVariables = 24;

/** Returns the variables without a value at the start of an UNCHANGED tuple, if they are worth a loop. A function loads
 *  each variable that it names before it tests any guard, so a disabled action would pay for all of them. */
export function keptVariables(parts: readonly Expr[], context: ActionContext): readonly VariableId[] | null {
  if (parts.length < minLoopedVariables || context.target !== "next" || context.frame.open) return null;
  if (context.unit.base.probes !== null) return null;
  const kept = new Set<VariableId>();
  for (const part of parts) {
    if (part.kind !== "variable" || kept.has(part.variable) || isAssigned(context, part.variable) !== false) break;
    kept.add(part.variable);
  }
  return kept.size < minLoopedVariables ? null : [...kept];
}

/** Like `assign` of its current value to each of the `keptVariables`. */
export function keepAll(
  variables: readonly VariableId[],
  context: ActionContext,
  next: Continuation["generate"],
): void {
  const { block, unit } = context;
  const list = unit.constantName(unit.base.object(variables));
  block.line(`for (const kept of ${list}) N[kept] = S[kept];`);
  next({ ...withAssigned(context, ...variables), block: block.child() });
  block.line(`for (const kept of ${list}) N[kept] = undefined;`);
}

/** `variable \in set`: one path for each element; membership where it has a value already. `wrap` makes a set of the
 *  evaluated operand. */
export function assignFrom(
  variable: VariableId,
  set: Expr,
  at: Expr,
  context: ActionContext,
  next: Continuation,
  wrap: "none" | "powerSet",
): void {
  const { block, unit } = context;
  const site = unit.base.site(at.span);
  const slot = `N[${variable}]`;
  const operand = compile(set, context).code;
  const elements = unit.base.fresh("t");
  block.line(
    `const ${elements} = set(${wrap === "none" ? operand : `powerSet(${operand}, ${site})`}, "\\\\in", ${site});`,
  );
  const choose = (from: ActionContext): void => {
    const loop = openChoice(elements, set.span, from, variable);
    loop.block.line(`${slot} = ${loop.name};`);
    next.generate({ ...withAssigned(from, variable), block: loop.block.child() });
    loop.block.line(`${slot} = undefined;`);
  };
  const assigned = isAssigned(context, variable);
  if (assigned === false) return choose(context);
  const test = `member(${slot}, ${elements}, ${site})`;
  if (assigned === true) return next.generate({ ...context, block: block.braced(`if (${test})`) });
  const rest = unit.base.fresh("k");
  const home = block.child();
  const closure = home.braced(`const ${rest} = () =>`, "};");
  next.generate({ ...withAssigned(context, variable), block: closure });
  const open = block.braced(`if (${slot} === undefined)`);
  const loop = openChoice(elements, set.span, { ...context, block: open }, variable);
  loop.block.line(`${slot} = ${loop.name}; ${rest}(); ${slot} = undefined;`);
  block.line(`else if (${test}) ${rest}();`);
}
