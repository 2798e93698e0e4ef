// Generates the JavaScript for recursive actions. Other actions are inlined into nested loops, with the rest of the
// action (the continuation) at the innermost point. Recursion cannot be inlined, so it becomes a function that calls
// its continuation once for each branch.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Parameter } from "../../../core/ir/ir.ts";
import { type ActionContext, allMaybe, type Continuation, noneAssigned } from "./action-context.ts";
import { compileAction } from "./action.ts";
import { argumentCode, changesMeanwhile, computedAnew, namedBy, passedOn, registerCacheOf } from "./arguments.ts";
import { targetOf, variableOf } from "./assign.ts";
import type { Block } from "./block.ts";
import { bind, type CompileContext, emptyEnvironment, type Entry, recursiveCall } from "./context.ts";
import { failOutOfScope } from "./expr.ts";
import { isUnrepeatable } from "./inputs.ts";
import { liftArgument, type PassedArgument } from "./lift-argument.ts";
import { mayAssign } from "./may-assign.ts";

/** A recursive definition, at the top level or in a LET. */
interface Operator {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: Expr;
}

/** The scope that holds the generated JavaScript functions of a recursive operator. */
export interface Home {
  /** Returns the name of the function with this key, calling `generate` if it does not exist yet. */
  readonly functionFor: (key: string, generate: (name: string, block: Block) => void) => string;
  /** Returns the context for the body of a function that is generated in `block`. */
  readonly inside: (block: Block) => Pick<CompileContext, "block" | "frame" | "environment">;
}

/**
 * Compiles a call of a recursive action to a JavaScript function that takes a continuation. An argument that names a
 * variable, an action or an operator must be known at compile time, so the function is specialized for each combination
 * of such arguments.
 */
export function recursiveAction(
  operator: Operator,
  e: Extract<Expr, { kind: "apply" | "apply-local" }>,
  home: Home,
  context: ActionContext,
  next: Continuation,
): void {
  const { base, analysis } = context.unit;
  const primed = analysis.usedUnderPrime(operator.body);
  const passed = operator.parameters.flatMap((p, i) => passArgument(e.arguments[i], primed.has(p.id), context) ?? []);
  if (passed.length < operator.parameters.length) {
    failOutOfScope(
      `the recursive action ${operator.name} with an action argument that grows or uses a recursive or random LET`,
      e,
      context,
    );
    return;
  }
  const continuationName = base.fresh("k");
  const name = home.functionFor(`${context.target}_${passed.map((p) => p.key).join("_")}`, (functionName, block) => {
    const body = block.braced(
      `const ${functionName} = (${[continuationName, ...passed.flatMap((p) => p.names)].join(", ")}) =>`,
      "};",
    );
    const { block: start, frame, environment } = home.inside(body);
    const entries = operator.parameters.map((p, i): readonly [LocalId, Entry] => [p.id, passed[i].entry]);
    const inner: ActionContext = {
      ...allMaybe({ ...context, known: noneAssigned }),
      block: start,
      frame,
      environment: bind(environment, entries),
      label: null,
    };
    compileAction(operator.body, inner, { tail: true, generate: (at) => at.block.line(`${continuationName}();`) });
  });
  const restName = base.fresh("k");
  const restBlock = context.block.braced(`const ${restName} = () =>`, "};");
  next.generate({ ...allMaybe(context), block: restBlock });
  const args = [restName, ...passed.flatMap((p) => p.codes())];
  recursiveCall(operator.name, e.span, context, () => context.block.line(`${name}(${args.join(", ")});`));
}

/** Decides how to pass an argument. `isPrimed` says that the body primes the parameter, so its next value is needed
 *  too. Returns null if the argument would have to be inlined, but cannot be lifted out of its scope. */
function passArgument(argument: Argument, isPrimed: boolean, context: ActionContext): PassedArgument | null {
  const isAction = argument.kind === "lambda" || targetOf(argument, context) !== null || mayAssign(argument, context);
  const closed = isAction || isPrimed || mayAssign(argument, context, true) ? closedForm(argument, context) : null;
  if (closed !== null)
    return {
      key: closed.key,
      entry: { kind: "inlined", argument: closed.argument, environment: emptyEnvironment },
      names: [],
      codes: () => [],
    };
  if (isAction) return liftArgument(argument, context.environment, context);
  const { mode } = context;
  const { base } = context.unit;
  const [current, next] = [base.fresh("p"), base.fresh("p")];
  // a value that later assignments may change is passed as a function, and computed at each use
  const changes = changesMeanwhile(argument, context);
  return {
    key: changes ? "c" : "v",
    entry: {
      kind: "parameter",
      mode,
      current: { name: current, form: changes ? "call" : "value-or-thunk", type: "any" },
      next: isPrimed ? { name: next, form: "call", type: "any" } : null,
    },
    names: isPrimed ? [current, next] : [current],
    codes: () => [
      changes
        ? (registerCacheOf(argument, context) ?? computedAnew(argument, context, "argument"))
        : argumentCode(argument, context, false),
      ...(isPrimed ? [computedAnew(argument, { ...context, mode: 1 }, "primed")] : []),
    ],
  };
}

/** Resolves an argument through names to an expression that means the same in every scope; null if there is none. */
function closedForm(
  argument: Argument,
  context: ActionContext,
): { readonly argument: Argument; readonly key: string } | null {
  const { analysis, base } = context.unit;
  if (argument.kind === "prime") {
    const body = closedForm(argument.body, context);
    return body === null || body.argument.kind !== "variable"
      ? null
      : { argument: { ...argument, body: body.argument }, key: `${body.key}p` };
  }
  const variable = argument.kind === "lambda" ? null : variableOf(argument, context.environment, context);
  if (variable !== null && variable < analysis.program.variables.length)
    return { argument: { kind: "variable", variable, span: argument.span }, key: `x${variable}` };
  const id = argument.kind === "local" ? argument.id : argument.kind === "lambda" ? passedOn(argument) : null;
  const entry = id === null ? undefined : context.environment.get(id);
  if (entry?.kind === "inlined") return closedForm(entry.argument, { ...context, environment: entry.environment });
  const named = argument.kind === "local" ? namedBy(argument, context.environment) : null;
  if (named !== null) return closedForm(named.expr, { ...context, environment: named.environment });
  // an inlined value would be drawn or read again at each use
  if (argument.kind !== "lambda" && isUnrepeatable(analysis.program, argument) && !mayAssign(argument, context, true))
    return null;
  return freeLocals(argument).size === 0 ? { argument, key: `t${base.shared(argument)}` } : null;
}
