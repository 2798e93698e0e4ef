// Syntactic questions about an expression in its scope. The scopes are those of the value-flow analysis.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalDefinition, Program } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { anyValue } from "../../../frontend/value-flow/flow.ts";
import {
  type Closure,
  type FlowScope,
  lookup,
  unfold,
  withBound,
  withDefinitions,
} from "../../../frontend/value-flow/scope.ts";
import { giveUp, tuning } from "../../../runtime/index.ts";

/** The inputs of an expression, at any depth. */
export interface Inputs {
  readonly variables: ReadonlySet<number>;
  readonly isPrimed: boolean;
}

const hasPrime = reaches(({ kind }) => kind === "prime" || kind === "unchanged");

/** Inlines operators on demand. It calls `giveUp` after `tuning.view.maxSteps` steps. */
export class Closures {
  readonly program: Program;
  readonly #ofExpression = new Map<Argument, Inputs>();
  readonly #ofLocal = new Map<object, Inputs>();
  #steps = 0;

  constructor(program: Program) {
    this.program = program;
  }

  /** Returns the expression behind all names and LETs. A recursive operator and a bound variable stay. */
  resolve(closure: Closure): Closure {
    if (++this.#steps > tuning.view.maxSteps) giveUp();
    const { expr, scope } = closure;
    const body =
      expr.kind === "let" ? { expr: expr.body, scope: inLet(expr, scope) } : unfold(this.program, expr, scope);
    return body === null ? closure : this.resolve(body);
  }

  /** Returns the operands of a built-in operator; none if it takes an operator. */
  operandsOf({ expr, scope }: Closure): readonly Closure[] {
    const all = expr.kind === "builtin" ? expr.arguments : [];
    const values = all.filter((one) => one.kind !== "lambda");
    return values.length === all.length ? values.map((one) => ({ expr: one, scope })) : [];
  }

  inputsOf({ expr, scope }: Closure): Inputs {
    const own = this.#ofExpression.getOrInsertComputed(expr, () => ({
      variables: mentionedVariables(this.program, expr),
      isPrimed: hasPrime(this.program, expr),
    }));
    let inputs = own;
    for (const id of freeLocals(expr).keys()) {
      const meaning = lookup(id, scope);
      const source = meaning?.kind === "bound" ? meaning.source : meaning;
      if (source === null) continue; // a parameter of the operator whose body this is: the caller counts the argument
      const more = this.#ofLocal.getOrInsertComputed(source, () => this.inputsOf(source));
      inputs = { variables: inputs.variables.union(more.variables), isPrimed: inputs.isPrimed || more.isPrimed };
    }
    return inputs;
  }
}

/** A recursive definition becomes an unknown value that depends on everything in its LET. */
function inLet(e: Extract<Expr, { kind: "let" }>, outer: FlowScope | null): FlowScope | null {
  const source: Closure = { expr: { kind: "and", items: [e], span: e.span }, scope: outer };
  let scope = outer;
  for (const { id, recursive } of e.definitions) if (recursive) scope = withBound(id, () => anyValue, source, scope);
  return withDefinitions(e.definitions, scope);
}

/** One update of an EXCEPT. */
export interface Update {
  /** The function at each level of the path, before this update, with the key that is looked up in it. */
  readonly path: readonly { readonly mapping: Closure; readonly key: Closure }[];
  /** The new value, with `@` in scope. */
  readonly value: Closure;
}

export function updatesOf(e: Extract<Expr, { kind: "except" }>, scope: FlowScope | null): readonly Update[] {
  return e.updates.map(({ path, at, value, span }, i) => {
    let old: Expr = i === 0 ? e.base : { ...e, updates: e.updates.slice(0, i) };
    const levels = path.map((key) => {
      const mapping = old;
      old = { kind: "select", function: mapping, argument: key, span };
      return { mapping: { expr: mapping, scope }, key: { expr: key, scope } };
    });
    const definition: LocalDefinition = { id: at, name: "@", parameters: [], body: old, recursive: false, span };
    return { path: levels, value: { expr: value, scope: withDefinitions([definition], scope) } };
  });
}
