// Restricts Next to the steps that evaluate one expression in a given way. The other alternatives are dropped, and the
// choices stay, so the values that a solver finds for them are those of a step of Next.
import { conditional, junction, literal } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { PathCondition, type Scope, type Site } from "./path-condition.ts";

/** A branch or an outcome, as a solver searches for it. */
export interface Target extends Site {
  /** The test implies that the expression is false, so a step never meets it in a guard. */
  readonly isFalse?: boolean;
  /** If present, only evaluations within this action count, and not those in the actions that it calls. */
  readonly action?: string;
}

/** Returns the restricted action, and `program` with the definitions that it needs; null if no step can meet the target.
 *  The action implies Next. Precondition: `program` extends that of the scope. */
export function stepsThrough(
  scope: Scope,
  program: Program,
  next: Expr,
  target: Target,
): { readonly program: Program; readonly action: Expr } | null {
  const path = new PathCondition({ ...scope, program }, target);
  const action = new Restriction(scope, path, target).of(next, null);
  return action && { action, program: { ...program, definitions: [...program.definitions, ...path.definitions] } };
}

const never = literal(false);

class Restriction {
  readonly #scope: Scope;
  readonly #path: PathCondition;
  readonly #target: Target;

  constructor(scope: Scope, path: PathCondition, target: Target) {
    this.#scope = scope;
    this.#path = path;
    this.#target = target;
  }

  /** Returns the formula "`e` holds, and meets the target"; null if it never does. `action` is the one around `e`. */
  of(e: Expr, action: string | null): Expr | null {
    if (!this.#path.isBelow(e)) return null;
    if (e === this.#target.expr) return this.#target.isFalse === true ? null : this.#inValues(e, [e], action);
    const inside = (part: Expr, rebuild: (restricted: Expr) => Expr): Expr | null => {
      const restricted = this.of(part, action);
      return restricted && rebuild(restricted);
    };
    switch (e.kind) {
      case "or":
        return anyOf(e.items.map((item) => this.of(item, action)));
      case "and":
        return anyOf(e.items.map((item, i) => inside(item, (part) => ({ ...e, items: e.items.with(i, part) }))));
      case "let":
        return inside(e.body, (body) => ({ ...e, body }));
      case "exists": {
        const sets = e.bindings.map(({ set }) => set);
        return anyOf([this.#inValues(e, sets, action), inside(e.body, (body) => ({ ...e, body }))]);
      }
      case "if":
        return anyOf([
          this.#inValues(e, [e.condition], action),
          inside(e.then, (part) => conditional(e.condition, part, never)),
          inside(e.else, (part) => conditional(e.condition, never, part)),
        ]);
      case "case": {
        const nested = e.arms.reduceRight(
          (rest, { guard, value }) => conditional(guard, value, rest),
          e.other ?? never,
        );
        return this.of(nested, action);
      }
      case "apply":
      case "apply-local":
      case "local":
        return this.#application(e, action);
      default:
        return this.#inValues(e, [e], action);
    }
  }

  /** Applies a restricted copy of the operator. A recursive one is treated as a value. */
  #application(e: Extract<Expr, { kind: "apply" | "apply-local" | "local" }>, action: string | null): Expr | null {
    const { program, locals } = this.#scope;
    const definition = e.kind === "apply" ? program.definitions[e.definition] : locals.get(e.id);
    if (definition === undefined || definition.recursive) return this.#inValues(e, [e], action);
    const isAction = "level" in definition && definition.level === 2;
    const body = this.of(definition.body, isAction ? definition.name : action);
    const values = e.kind === "local" ? [] : e.arguments.filter((argument) => argument.kind !== "lambda");
    return anyOf([this.#inValues(e, values, action), body && this.#path.withBody(e, body)]);
  }

  /** Returns "`e` holds, and one of its `values` meets the target". The IF keeps that test from making choices. */
  #inValues(e: Expr, values: readonly Expr[], action: string | null): Expr | null {
    if ((this.#target.action ?? action) !== action) return null;
    const test = anyOf(values.map((value) => (this.#path.isBelow(value) ? this.#path.within(value) : null)));
    return test && junction("and", [e, conditional(test, literal(true), never)]);
  }
}

function anyOf(alternatives: readonly (Expr | null)[]): Expr | null {
  const possible = alternatives.filter((alternative) => alternative !== null);
  return possible.length === 0 ? null : junction("or", possible);
}
