// What is known of every reachable value of each variable, by abstract interpretation of the assignments. A `Flow` gives
// the kinds of its parts. A `Form` adds the facts that a flow lacks: signs, and the domains of functions.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import { hasEffect } from "../../../core/ir/effects.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { Value } from "../../../core/value/value.ts";
import { anyValue, elementsOf, type Flow } from "../../../frontend/value-flow/flow.ts";
import type { Interpreter } from "../../../frontend/value-flow/interpreter.ts";
import { type Closure, lookup } from "../../../frontend/value-flow/scope.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import { type Closures, updatesOf } from "./closures.ts";
import type { SplitAction } from "./split-action.ts";

/** No value, a natural number, any value, or a container whose elements or values have the form `part`. */
export type Form = "none" | "natural" | "any" | Container;

interface Container {
  /** "set", "sequence", or else the one domain of a function: its constant expression, or its fields in brackets. */
  readonly domain: string | Expr;
  readonly part: Form;
}

function join(a: Form, b: Form): Form {
  if (a === b || b === "none") return a;
  if (a === "none") return b;
  if (typeof a === "string" || typeof b === "string" || a.domain !== b.domain) return "any";
  const part = join(a.part, b.part);
  return part === a.part ? a : { domain: a.domain, part };
}

const depthOf = (form: Form): number => (typeof form === "string" ? 0 : 1 + depthOf(form.part));

const container = (domain: Container["domain"], parts: readonly Form[]): Form => {
  const part = parts.reduce(join, "none");
  return { domain, part: depthOf(part) < tuning.valueFlow.maxNesting ? part : "any" };
};

/** Returns the form of the elements of a set, or of the values of a function. */
export const partOf = (form: Form): Form => (typeof form === "object" ? form.part : form === "none" ? form : "any");

export const hasDomain = (form: Form, domain: Container["domain"] | null): boolean =>
  typeof form === "object" && form.domain === domain;

/** Whether all values of this form are functions with the same domain. */
export const hasFixedDomain = (form: Form): boolean =>
  typeof form === "object" && form.domain !== "set" && form.domain !== "sequence";

function formOfValue(value: Value): Form {
  if (typeof value !== "object") return typeof value === "number" && value >= 0 ? "natural" : "any";
  if (value.kind !== "set" && value.kind !== "tuple") return "any";
  return container(value.kind === "set" ? "set" : "sequence", value.elements.map(formOfValue));
}

/** The least fixed point of the assignments of Init and Next. Guards are ignored, so it covers all reachable states. */
export class AbstractState {
  readonly closures: Closures;
  readonly #flows: Interpreter;
  readonly #forms: Form[];
  readonly #hasFlows: boolean;

  constructor(actions: readonly SplitAction[], closures: Closures, flows: Interpreter) {
    const { variables } = closures.program;
    const assignments = actions.flatMap((action) => action.assignments);
    const isOpaque = (variable: number): boolean => actions.some(({ opaque }) => opaque.has(variable));
    this.closures = closures;
    this.#flows = flows;
    this.#forms = variables.map(({ id }) => (isOpaque(id) ? "any" : "none"));
    const untilStable = (grows: (assignment: (typeof assignments)[number]) => boolean): true => {
      while (assignments.filter(grows).length > 0);
      return true;
    };
    untilStable(({ variable, value, isMember }) => {
      const [before, form] = [this.#forms[variable], this.formOf(value)];
      this.#forms[variable] = join(before, isMember ? partOf(form) : form);
      return this.#forms[variable] !== before;
    });
    for (const { id } of variables) if (isOpaque(id)) flows.assign(id, anyValue);
    const solveFlows = (): true =>
      untilStable(({ variable, value: { expr, scope }, isMember }) => {
        const flow = flows.flowOf(expr, scope);
        return flows.assign(variables[variable].id, isMember ? elementsOf(flow) : flow);
      });
    this.#hasFlows = abandonAfter(Infinity, solveFlows) === true;
  }

  flowOf({ expr, scope }: Closure): Flow {
    return (this.#hasFlows && abandonAfter(Infinity, () => this.#flows.flowOf(expr, scope))) || anyValue;
  }

  formOf(given: Closure): Form {
    const closure = this.closures.resolve(given);
    const { expr, scope } = closure;
    const of = (part: Expr): Form => this.formOf({ expr: part, scope });
    switch (expr.kind) {
      case "literal":
        return formOfValue(expr.value);
      case "variable":
        return this.#forms[expr.variable];
      case "prime":
        return of(expr.body);
      case "local": {
        const meaning = lookup(expr.id, scope);
        return meaning?.kind === "bound" && meaning.source !== null ? partOf(this.formOf(meaning.source)) : "any";
      }
      case "if":
        return join(of(expr.then), of(expr.else));
      case "set":
      case "tuple":
        return container(expr.kind === "set" ? "set" : "sequence", expr.elements.map(of));
      case "record": {
        const names = JSON.stringify(expr.fields.map(({ name }) => name).sort());
        return container(names, [...expr.fields.values().map(({ value }) => of(value))]);
      }
      case "function": {
        const domain = expr.bindings.length === 1 ? this.domainOf({ expr: expr.bindings[0].set, scope }) : null;
        if (domain === null || expr.self !== null) return "any";
        return container(domain, [this.formOf({ expr: expr.body, scope: this.#flows.bind(expr.bindings, scope) })]);
      }
      case "select":
        return partOf(of(expr.function));
      case "except":
        return updatesOf(expr, scope).reduce(
          (form, { path, value }) => updated(form, path.length, this.formOf(value)),
          of(expr.base),
        );
      case "builtin":
        return this.#ofBuiltin(expr.operator, this.closures.operandsOf(closure));
      default:
        return "any";
    }
  }

  /** Returns the expression of a set that is the same in all states; otherwise null. */
  domainOf(set: Closure): Expr | null {
    const closure = this.closures.resolve(set);
    const isClosed = freeLocals(closure.expr).size === 0 && this.closures.inputsOf(closure).variables.size === 0;
    return isClosed && !hasEffect(this.closures.program, closure.expr) ? closure.expr : null;
  }

  #ofBuiltin(operator: string, operands: readonly Closure[]): Form {
    const of = (i: number): Form => this.formOf(operands[i]);
    const natural = (form: Form): Form => (typeof form === "string" ? form : "any");
    switch (operator) {
      case "+":
      case "*":
        return natural(join(of(0), of(1)));
      case "%":
      case "Len":
      case "Cardinality":
        return "natural";
      case "..":
        return container("set", [natural(of(0))]);
      case "Append":
        return join(of(0), container("sequence", [of(1)]));
      case "\\o":
      case "\\union": {
        const both = join(of(0), of(1));
        return hasFixedDomain(both) ? "any" : both;
      }
      case "Tail":
      case "\\":
        return hasFixedDomain(of(0)) ? "any" : of(0);
      default:
        return "any";
    }
  }
}

/** Returns the form of a function in which a value at this depth is replaced. */
function updated(form: Form, depth: number, value: Form): Form {
  if (depth === 0) return join(form, value);
  return typeof form === "string" ? partOf(form) : container(form.domain, [updated(form.part, depth - 1, value)]);
}
