import type { Expr, VariableId } from "../../../core/ir/ir.ts";
import { isName } from "../../../core/ir/is-name.ts";
import { changed, compileAction } from "./action.ts";
import { type ActionContext, type Continuation, isAssigned, noneAssigned } from "./action-context.ts";
import { inlineArguments, namedBy } from "./arguments.ts";
import { variableOf } from "./assign.ts";
import { type CompileContext, emptyEnvironment, keep, type Piece } from "./context.ts";
import { elsewhere, opened } from "./elsewhere.ts";
import { searchBlock } from "./undefined-values.ts";

type Enabled = Extract<Expr, { kind: "enabled" }>;

/** ENABLED A: searches for a successor. The next state that is under construction around it, if any, is set aside
 *  meanwhile. */
export function compileEnabled(e: Enabled, context: CompileContext): Piece {
  return context.mode === 1 ? ofNextState(e, context) : ofThisState(e, context);
}

function ofThisState(e: Enabled, context: CompileContext): Piece {
  const search = context.unit.base.fresh("e");
  // NOTE(hidden-errors): the search continues after a successor, which only sets this flag
  const flag = context.unit.base.findsHiddenErrors ? context.unit.base.fresh("t") : null;
  if (flag !== null) context.block.line(`let ${flag} = false;`);
  const block = context.block.braced(`const ${search} = () =>`, "};");
  block.returnsFound = true;
  const body = searchBlock({ ...context, block });
  const inner: ActionContext = { ...context, block: body, target: "enabled", known: noneAssigned, label: null };
  const found: Continuation = {
    tail: true,
    generate: (at) => at.block.line(flag === null ? at.block.found : `${flag} = true;`),
  };
  if (e.body.kind === "angle-action") changingStep(e.body, inner, found);
  else compileAction(e.body, inner, found);
  return keep(context, `R.enabled(${search})${flag === null ? "" : ` || ${flag}`}`, "bool");
}

/** `<<A>>_v` with nothing after it: where A leaves a component of v open, that may change. */
function changingStep(
  e: Extract<Expr, { kind: "box-action" | "angle-action" }>,
  context: ActionContext,
  found: Continuation,
): void {
  const slots = variablesIn(e.subscript, context);
  compileAction(e.action, context, {
    tail: false,
    generate: (at) => {
      const open = slots.filter((id) => isAssigned(at, id) !== true);
      const isOpen = open.map((id) => `N[${id}] === undefined`).join(" || ");
      if (open.length > 0) found.generate({ ...at, block: at.block.braced(`if (${isOpen})`) });
      const block = open.length > 0 ? at.block.braced("else") : at.block;
      changed(e.subscript, e, { ...at, block, environment: context.environment }, found);
    },
  });
}

/** The variables that are components of a tuple, or of a tuple in it, through names. */
function variablesIn(e: Expr, context: CompileContext): readonly VariableId[] {
  const variable = variableOf(e, context.environment, context);
  if (variable !== null) return [variable];
  if (e.kind === "tuple") return e.elements.flatMap((part) => variablesIn(part, context));
  const { program } = context.unit.analysis;
  if (e.kind === "apply" && isName(program, e) && !program.definitions[e.definition].recursive) {
    const { body, parameters } = program.definitions[e.definition];
    return variablesIn(body, {
      ...context,
      environment: inlineArguments(parameters, e.arguments, context, emptyEnvironment),
    });
  }
  const named = e.kind === "local" ? namedBy(e, context.environment) : null;
  return named === null ? [] : variablesIn(named.expr, { ...context, environment: named.environment });
}

/** Under a prime and in Init: in the state that is being built, where some variables may have no value yet. */
function ofNextState(e: Enabled, context: CompileContext): Piece {
  const there = context.unit.base.fresh("e");
  const { body, frame } = opened(context.block, there, true);
  const inner: CompileContext = {
    ...context,
    frame,
    block: body,
    environment: elsewhere(context.environment, body, frame),
    mode: 0,
  };
  body.line(`return ${ofThisState(e, inner).code};`);
  return keep(context, `R.inNext(${there})`, "bool");
}
