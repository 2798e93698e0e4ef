// A static analysis for the compiler of actions. A formula that cannot assign a variable is compiled as a plain Boolean
// test, so the analysis must answer "may assign" whenever it is unsure.
import type { Argument, Expr, Parameter } from "../../../core/ir/ir.ts";
import type { ActionContext } from "./action-context.ts";
import { enclosingAction, functionBehind } from "./action-select.ts";
import { letContext } from "./apply.ts";
import { inlineArguments, namedBy } from "./arguments.ts";
import { targetOf, variableOf } from "./assign.ts";
import { emptyEnvironment, type Environment } from "./context.ts";

interface Operator {
  readonly parameters: readonly Parameter[];
  readonly body: Expr;
  readonly recursive?: boolean;
}

/**
 * Whether evaluating `e` as an action may assign a variable. With `branching`, also whether it may branch or impose its
 * own evaluation order. Names are resolved in the current context. A recursive operator is assumed to assign whenever
 * it is passed a variable, an action or an operator.
 */
export function mayAssign(e: Expr, context: ActionContext, branching = false): boolean {
  return new AssignmentSearch(branching).expr(e, context);
}

/** One run of `mayAssign`. Each method returns whether its expression may assign. */
class AssignmentSearch {
  readonly #branching: boolean;
  /** The bodies already examined with only plain values as arguments, which cannot affect the result. */
  readonly #seen = new Set<Expr>();

  constructor(branching: boolean) {
    this.#branching = branching;
  }

  expr(e: Expr, context: ActionContext): boolean {
    switch (e.kind) {
      case "builtin": {
        const [left, right] = e.arguments;
        const assigns = ["=", "\\in", "\\subseteq"].includes(e.operator);
        if (assigns) return left.kind !== "lambda" && targetOf(left, context) !== null;
        return e.operator === "\\cdot" || (e.operator === "=>" && right.kind !== "lambda" && this.expr(right, context));
      }
      case "unchanged":
        return context.target !== "init";
      case "and":
      case "or":
        return (this.#branching && e.kind === "or") || e.items.some((item) => this.expr(item, context));
      case "exists":
      case "forall":
        return this.#branching || this.expr(e.body, context);
      case "if":
        return this.expr(e.then, context) || this.expr(e.else, context);
      case "case":
        return e.arms.some((arm) => this.expr(arm.value, context)) || (e.other !== null && this.expr(e.other, context));
      case "let":
        return this.expr(e.body, { ...context, environment: letContext(e, context, true).environment });
      case "box-action":
      case "angle-action":
        return true;
      case "apply":
      case "apply-local":
        return this.#application(e, context);
      case "local": {
        const named = namedBy(e, context.environment);
        return named !== null && this.expr(named.expr, { ...context, environment: named.environment });
      }
      case "select":
        return this.#selection(e, context);
      default:
        return false;
    }
  }

  #application(e: Extract<Expr, { kind: "apply" | "apply-local" }>, context: ActionContext): boolean {
    if (e.kind === "apply") {
      return this.#body(
        context.unit.analysis.program.definitions[e.definition],
        e.arguments,
        context,
        emptyEnvironment,
      );
    }
    const entry = context.environment.get(e.id);
    if (entry?.kind === "let") return this.#body(entry.definition, e.arguments, context, entry.context().environment);
    if (entry?.kind !== "inlined") return false;
    return entry.argument.kind !== "lambda" || this.#body(entry.argument, e.arguments, context, entry.environment);
  }

  /** `f[x]` is an action if the body of the function f is one. */
  #selection(e: Extract<Expr, { kind: "select" }>, context: ActionContext): boolean {
    if (enclosingAction(e.function, context.environment) !== null) return true;
    const found = functionBehind(e.function, context.environment, context);
    return found !== null && this.#body({ parameters: [], body: found.expr.body }, [], context, found.environment);
  }

  /** Searches the body of an applied operator, with the arguments substituted if they can matter. */
  #body(operator: Operator, args: readonly Argument[], context: ActionContext, environment: Environment): boolean {
    const { body, parameters, recursive = false } = operator;
    if (args.some((argument) => this.#isVariableOrAction(argument, context))) {
      return (
        recursive ||
        this.expr(body, { ...context, environment: inlineArguments(parameters, args, context, environment) })
      );
    }
    if (this.#seen.has(body)) return false;
    this.#seen.add(body);
    return this.expr(body, { ...context, environment });
  }

  /** Whether the argument is an operator, a variable or an action, and not just a value. */
  #isVariableOrAction(argument: Argument, context: ActionContext): boolean {
    if (argument.kind === "lambda") return true;
    return (
      targetOf(argument, context) !== null ||
      variableOf(argument, context.environment, context) !== null ||
      this.expr(argument, context)
    );
  }
}
