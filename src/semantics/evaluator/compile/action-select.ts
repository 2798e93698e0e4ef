import type { Expr } from "../../../core/ir/ir.ts";
import { type ActionContext, allMaybe, type Continuation, noneAssigned } from "./action-context.ts";
import { compileAction, guard } from "./action.ts";
import { changesMeanwhile, computedAnew, dependsOnNextState, inlineArguments, namedBy } from "./arguments.ts";
import {
  type Access,
  bind,
  emptyEnvironment,
  type Entry,
  type Environment,
  forced,
  keep,
  within,
  recursiveCall,
} from "./context.ts";
import { compile } from "./expr.ts";
import { bindVariable, compileBounds } from "./loops.ts";

type Select = Extract<Expr, { kind: "select" }>;
type FunctionExpr = Extract<Expr, { kind: "function" }>;

/** f[x] as an action. As in TLC, the body of a function that is given as an expression is an action as well: it may
 *  assign, and each way to make it true is a path of its own. Outside Init, that needs a body of action level. Any other
 *  application is a test. */
export function selectedAction(e: Select, context: ActionContext, next: Continuation): void {
  const enclosing = enclosingAction(e.function, context.environment);
  if (enclosing !== null) return callAction(enclosing, e, context, next);
  const found = functionBehind(e.function, context.environment, context);
  if (found === null) return guard(e, context, next);
  callAction(functionAction(found.expr, found.environment, e.function, context), e, context, next);
}

/** If `e` names a recursive function within that function's own action, returns the action's JavaScript name. */
export function enclosingAction(e: Expr, environment: Environment): string | null {
  if (e.kind !== "local") return null;
  const entry = environment.get(e.id);
  if (entry?.kind === "parameter") return entry.action ?? null;
  const named = namedBy(e, environment);
  return named === null ? null : enclosingAction(named.expr, named.environment);
}

function callAction(action: string, e: Select, context: ActionContext, next: Continuation): void {
  const argument = forced(context, compile(e.argument, context), e.argument.span).code;
  const after = context.unit.base.fresh("k");
  const rest = context.block.braced(`const ${after} = () =>`, "};");
  next.generate({ ...allMaybe(context), block: rest });
  const generate = (): void => context.block.line(`${action}(${argument}, ${after});`);
  if (e.function.kind === "local") recursiveCall(e.function.name, e.span, context, generate);
  else generate();
}

/** The function constructor that an expression denotes, through definitions and through calls with primes; null for all
 *  else, also if its body is not to be evaluated as an action. */
export function functionBehind(
  e: Expr,
  environment: Environment,
  context: ActionContext,
): { readonly expr: FunctionExpr; readonly environment: Environment } | null {
  if (e.kind === "function") {
    const isAction =
      context.target === "init"
        ? !context.unit.analysis.isConstant(e)
        : dependsOnNextState(e.body, environment, context);
    return isAction ? { expr: e, environment } : null;
  }
  if (e.kind === "apply" && (e.arguments.length === 0 || dependsOnNextState(e, environment, context))) {
    const { body, parameters, recursive } = context.unit.analysis.program.definitions[e.definition];
    const inner = inlineArguments(parameters, e.arguments, { ...context, environment }, emptyEnvironment);
    return recursive ? null : functionBehind(body, inner, context);
  }
  const named = e.kind === "local" ? namedBy(e, environment) : null;
  return named === null ? null : functionBehind(named.expr, named.environment, context);
}

/** Generates the JavaScript function that goes on once for each way to make the body true; `fn` denotes the function
 *  `e` in the context. */
function functionAction(e: FunctionExpr, environment: Environment, fn: Expr, context: ActionContext): string {
  const { base } = context.unit;
  const [name, argument, k] = ["f", "x", "k"].map((prefix) => base.fresh(prefix));
  const body = context.block.braced(`const ${name} = (${argument}, ${k}) =>`, "};");
  const bounds = compileBounds(e.bindings, { ...context, environment, block: body }, "a function's domain", false);
  const site = base.site(e.span);
  const domain = bounds.length === 1 ? bounds[0].set : `productSet([${bounds.map((b) => b.set).join(", ")}], ${site})`;
  body.line(`if (!member(${argument}, ${domain}, ${site})) failDomain(${domain}, ${argument}, ${site});`);
  let inner = within(context, body, environment);
  if (e.self !== null) {
    const current: Access = changesMeanwhile(fn, context)
      ? { name: computedAnew(fn, context, "definition"), form: "call", type: "any" }
      : { name: compile(fn, context).code, form: "value", type: "any" };
    const itself: Entry = { kind: "parameter", mode: context.mode, current, next: null, action: name };
    inner = within(inner, body, bind(environment, [[e.self, itself]]));
  }
  bounds.forEach((bound, i) => {
    inner = bindVariable(
      bound.variable,
      bounds.length === 1 ? argument : keep(inner, `${argument}.elements[${i}]`, "value").code,
      inner,
      "value",
    );
  });
  compileAction(
    e.body,
    {
      ...allMaybe({ ...context, known: noneAssigned }),
      ...inner,
      label: context.label,
      known: allMaybe({ ...context, known: noneAssigned }).known,
    },
    { tail: true, generate: (at) => at.block.line(`${k}();`) },
  );
  return name;
}
