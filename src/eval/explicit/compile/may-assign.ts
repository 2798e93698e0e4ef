import type { Argument, Expr, Parameter } from "../../../core/ir/ir.ts";
import type { ActionContext } from "./action-context.ts";
import { functionBehind } from "./action-select.ts";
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

class AssignmentSearch {
  readonly #branching: boolean;
  /** The bodies already examined with only plain values as arguments, which cannot affect the result. */
  readonly #seen = new Set<Expr>();

  constructor(branching: boolean) {
    this.#branching = branching;
  }

  expr(e: Expr, at: ActionContext): boolean {
    switch (e.kind) {
      case "builtin": {
        const [left, right] = e.arguments;
        const assigns = ["=", "\\in", "\\subseteq"].includes(e.operator);
        if (assigns) return left.kind !== "lambda" && targetOf(left, at) !== null;
        return e.operator === "\\cdot" || (e.operator === "=>" && right.kind !== "lambda" && this.expr(right, at));
      }
      case "unchanged":
        return at.target !== "init";
      case "and":
      case "or":
        return (this.#branching && e.kind === "or") || e.items.some((item) => this.expr(item, at));
      case "exists":
      case "forall":
        return this.#branching || this.expr(e.body, at);
      case "if":
        return this.expr(e.then, at) || this.expr(e.else, at);
      case "case":
        return e.arms.some((arm) => this.expr(arm.value, at)) || (e.other !== null && this.expr(e.other, at));
      case "let":
        return this.expr(e.body, { ...at, environment: letContext(e, at, true).environment });
      case "box-action":
      case "angle-action":
        return true;
      case "apply":
      case "apply-local":
        return this.#application(e, at);
      case "local": {
        const named = namedBy(e, at.environment);
        return named !== null && this.expr(named.expr, { ...at, environment: named.environment });
      }
      case "select":
        return this.#selection(e, at);
      default:
        return false;
    }
  }

  #application(e: Extract<Expr, { kind: "apply" | "apply-local" }>, at: ActionContext): boolean {
    if (e.kind === "apply") {
      return this.#body(at.unit.analysis.program.definitions[e.definition], e.arguments, at, emptyEnvironment);
    }
    const entry = at.environment.get(e.id);
    if (entry?.kind === "let") return this.#body(entry.definition, e.arguments, at, entry.context().environment);
    if (entry?.kind !== "inlined") return false;
    return entry.argument.kind !== "lambda" || this.#body(entry.argument, e.arguments, at, entry.environment);
  }

  #selection(e: Extract<Expr, { kind: "select" }>, at: ActionContext): boolean {
    const entry = e.function.kind === "local" ? at.environment.get(e.function.id) : undefined;
    if (entry?.kind === "value" && entry.action !== undefined) return true;
    const found = functionBehind(e.function, at.environment, at);
    return found !== null && this.#body({ parameters: [], body: found.expr.body }, [], at, found.environment);
  }

  #body(operator: Operator, args: readonly Argument[], at: ActionContext, environment: Environment): boolean {
    const { body, parameters, recursive = false } = operator;
    if (args.some((a) => this.#isVariableOrAction(a, at))) {
      return recursive || this.expr(body, { ...at, environment: inlineArguments(parameters, args, at, environment) });
    }
    if (this.#seen.has(body)) return false;
    this.#seen.add(body);
    return this.expr(body, { ...at, environment });
  }

  /** Whether the argument is an operator, a variable or an action, and not just a value. */
  #isVariableOrAction(a: Argument, at: ActionContext): boolean {
    if (a.kind === "lambda") return true;
    return targetOf(a, at) !== null || variableOf(a, at.environment, at) !== null || this.expr(a, at);
  }
}
