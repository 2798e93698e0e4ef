// Translates the IR into nodes. Definitions are inlined, except for state predicates, and whatever has no node of its
// own becomes an opaque term.
import { remember } from "../../../base/remember.ts";
import { hasEffect } from "../../../core/ir/effects.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Binding, BoundVariable, Definition, Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { builtinNode } from "./builtins.ts";
import { and, asFormula, cases, conditional, not, or } from "./connectives.ts";
import { isSet } from "./evaluate.ts";
import { all, equal, some } from "./formulas.ts";
import {
  binder,
  type Constants,
  constant,
  contains,
  isFormula,
  type Node,
  node,
  type Predicate,
  plain,
  use,
  Variable,
} from "./node.ts";
import { abstracted } from "./opaque.ts";
import { primed } from "./primed.ts";
import { build } from "./rewrite.ts";
import { apply } from "./terms.ts";
import { membershipOfType } from "./type-membership.ts";

/** The meaning of each local. A value is an operator without arguments. */
type Scope = ReadonlyMap<LocalId, Operator>;
type Operator = (args: readonly Operator[]) => Node;

/** The expression is neither a node nor an opaque term, although one around it may be. */
class Untranslatable extends Error {}

const isNamed = reaches((e) => e.kind === "apply" || (e.kind === "builtin" && e.operator !== "-."));

export class Translator {
  readonly #program: Program;
  readonly #constants: Constants;
  /** The named sets that it has met, by their keys. */
  readonly namedSets = new Map<string, Node>();

  constructor(program: Program, constants: Constants) {
    this.#program = program;
    this.#constants = constants;
  }

  /** Translates a closed predicate or action; null if it cannot. An action may lose conjuncts. */
  formula(e: Expr): Node | null {
    return orNull(() => asFormula(this.#read(e, new Map())));
  }

  /** Translates a constant expression; null if it is not one, or if it has no value of a moderate size. */
  readonly constant = remember((e: Expr): Node | null => {
    const program = this.#program;
    if (e.kind === "literal") return constant(e.value);
    if (freeLocals(e).size > 0 || levelOf(program, e) > 0 || hasEffect(program, e)) return null;
    const value = this.#constants.named(e);
    if (value === undefined) return null;
    const isSized = e.kind !== "set" && (isSet(value) || typeof value === "number") && isNamed(program, e);
    if (!isSized) return constant(value);
    const key = expressionKey(e);
    const named = node({ op: "named", value, expr: e, key });
    if (isSet(value)) this.namedSets.set(key, named);
    return named;
  });

  #read(e: Expr, scope: Scope): Node {
    const found = this.#readIn(scope)(e);
    if (found === null) throw new Untranslatable();
    return found;
  }

  /** An expression without a node of its own reads its parts again, so each result is kept. */
  readonly #readIn = remember(
    (scope: Scope) =>
      remember((e: Expr): Node | null => {
        spend(ticks.symbolicExpr);
        return this.constant(e) ?? orNull(() => this.#structure(e, scope)) ?? orNull(() => this.#opaque(e, scope));
      }),
    new WeakMap<Scope, (e: Expr) => Node | null>(),
  );

  #opaque(e: Expr, scope: Scope, guard: Node = constant(true)): Node | null {
    const found = abstracted(this.#program, e);
    if (found === null) return null;
    const { opaque, args } = found;
    const variables = opaque.variables.map((index) => node({ op: "state", index }));
    return node({ op: "opaque", opaque }, [...args.map((arg) => this.#read(arg, scope)), ...variables, guard]);
  }

  /** Returns null if the expression has no node of its own. */
  #structure(e: Expr, scope: Scope): Node | null {
    const read = (part: Expr): Node => this.#read(part, scope);
    const formula = (part: Expr): Node => asFormula(read(part));
    switch (e.kind) {
      case "variable":
        return node({ op: "state", index: e.variable });
      case "local":
        return scope.get(e.id)?.([]) ?? null;
      case "apply-local":
        return scope.get(e.id)?.(e.arguments.map((arg) => this.#argument(arg, scope))) ?? null;
      case "apply":
        return this.#application(e, scope);
      case "builtin":
        return this.#builtin(e, scope);
      case "and": {
        const isAction = mentionsPrime(this.#program, e);
        return and(
          ...e.items.map((item) => (isAction ? (orNull(() => formula(item)) ?? constant(true)) : formula(item))),
        );
      }
      case "or":
        return or(...e.items.map(formula));
      case "if":
        return branches([[formula(e.condition), read(e.then)]], read(e.else));
      case "case": {
        const arms = e.arms.map(({ guard, value }) => [formula(guard), read(value)] as const);
        return branches(arms, e.other === null ? null : read(e.other));
      }
      case "let": {
        if (e.definitions.some(({ recursive }) => recursive)) return null;
        const inner = new Map(scope);
        for (const d of e.definitions) inner.set(d.id, this.#operator(d, inner));
        return this.#read(e.body, inner);
      }
      case "prime":
        return primed(read(e.body));
      case "unchanged":
        return unchanged(read(e.body));
      case "box-action":
        return or(formula(e.action), unchanged(read(e.subscript)));
      case "angle-action":
        return and(formula(e.action), not(unchanged(read(e.subscript))));
      default:
        return this.#collection(e, scope) ?? this.#binding(e, scope);
    }
  }

  #collection(e: Expr, scope: Scope): Node | null {
    const read = (part: Expr): Node => this.#read(part, scope);
    switch (e.kind) {
      case "set":
      case "tuple":
        return plain(e.kind, ...e.elements.map(read));
      case "record": {
        const fields = e.fields.toSorted((a, b) => (a.name < b.name ? -1 : 1));
        const parts = fields.map(({ value }) => read(value));
        return node({ op: "record", fields: fields.map(({ name }) => name) }, parts);
      }
      case "select":
        return apply(read(e.function), read(e.argument));
      case "except":
        return e.updates.reduce((base, { path, at, value }) => {
          const updated = (old: Node, [key, ...rest]: readonly Node[]): Node =>
            key === undefined
              ? this.#read(
                  value,
                  new Map(scope).set(at, () => old),
                )
              : plain("except", old, key, updated(apply(old, key), rest));
          return updated(base, path.map(read));
        }, read(e.base));
      default:
        return null;
    }
  }

  #binding(e: Expr, scope: Scope): Node | null {
    type Build = (x: Variable, set: Node, inner: Node, isLast: boolean) => Node;
    const nested = ([first, ...rest]: readonly Binding[], body: Expr, inner: Scope, around: Build): Node => {
      if (first === undefined) return this.#read(body, inner);
      const x = new Variable(first.variable.tuple === null ? first.variable.name : "t");
      const within = nested(rest, body, this.#bind(first.variable, use(x), inner), around);
      return around(x, this.#read(first.set, scope), within, rest.length === 0);
    };
    const exists: Build = (x, set, body) => some(x, set, asFormula(body));
    switch (e.kind) {
      case "exists":
        return nested(e.bindings, e.body, scope, exists);
      case "forall":
        return nested(e.bindings, e.body, scope, (x, set, body) => all(x, set, asFormula(body)));
      case "filter":
        return nested([e.binding], e.body, scope, (x, set, body) => binder("filter", x, set, asFormula(body)));
      case "map":
        return nested(e.bindings, e.body, scope, (x, set, body, isLast) =>
          isLast ? binder("map", x, set, body) : plain("flatten", binder("map", x, set, body)),
        );
      case "function":
        return e.self === null && e.bindings.length === 1
          ? nested(e.bindings, e.body, scope, (x, set, body) => binder("function", x, set, body))
          : null;
      case "choose": {
        if (e.set === null) return null;
        const set = this.#read(e.set, scope);
        if (set.op !== "set" || set.parts.length !== 2)
          return this.#opaque(e, scope, nested([{ variable: e.variable, set: e.set }], e.body, scope, exists));
        // as in `Max({a, b})`, where the choice is unique
        const [a, b] = set.parts;
        return conditional(asFormula(this.#read(e.body, this.#bind(e.variable, a, scope))), a, b);
      }
      default:
        return null;
    }
  }

  #bind({ id, tuple }: BoundVariable, value: Node, scope: Scope): Scope {
    const inner = new Map(scope).set(id, () => value);
    for (const component of tuple ?? []) inner.set(component.id, this.#operator(component, inner));
    return inner;
  }

  #builtin(e: Extract<Expr, { kind: "builtin" }>, scope: Scope): Node | null {
    const operands = e.arguments.filter((arg) => arg.kind !== "lambda");
    if (operands.length < e.arguments.length) return null;
    const read = (part: Expr): Node => this.#read(part, scope);
    const ofType = membershipOfType(this.#program, e, read);
    return ofType ?? builtinNode(e.operator, (i) => read(operands[i]));
  }

  #argument(arg: Argument, scope: Scope): Operator {
    return this.#operator(arg.kind === "lambda" ? arg : { parameters: [], body: arg }, scope);
  }

  #operator({ parameters, body }: Pick<Definition, "parameters" | "body">, scope: Scope): Operator {
    let value: Node | undefined;
    if (parameters.length === 0) return () => (value ??= this.#read(body, scope));
    return (args) => this.#read(body, new Map([...scope, ...parameters.map(({ id }, i) => [id, args[i]] as const)]));
  }

  #application(e: Extract<Expr, { kind: "apply" }>, scope: Scope): Node | null {
    const definition = this.#program.definitions[e.definition];
    if (definition.recursive) return null;
    const args = e.arguments.map((arg) => this.#argument(arg, scope));
    const predicate = this.#predicate(definition);
    const values = predicate === null ? [] : args.map((arg) => arg([]));
    if (predicate !== null && !values.some(({ isPrimed }) => isPrimed))
      return build({ op: "call", predicate, isNegated: false }, values);
    const body = this.#operator(definition, new Map())(args);
    // `Max(S)` and `Quorums(S)` read better than their bodies, and are as opaque
    const keepsName = definition.level === 0 && !isFormula(body) && hasOpaque(body) && this.#hasOwnOpaque(definition);
    return keepsName ? this.#opaque(e, scope, body.op === "opaque" ? body.parts.at(-1) : undefined) : body;
  }

  /** Returns the definition's body over variables for its parameters; null unless it is about one state. */
  readonly #template = remember((definition: Definition): Predicate | null => {
    const { id, parameters, body } = definition;
    if (parameters.some(({ arity }) => arity > 0) || mentionsPrime(this.#program, body)) return null;
    const variables = parameters.map(({ name }) => new Variable(name));
    const read = orNull(() => this.#operator(definition, new Map())(variables.map((x) => () => use(x))));
    return read && { definition: id, parameters: variables, body: read };
  });

  #predicate(definition: Definition): Predicate | null {
    const template = this.#program.namespace.definitions.has(definition.id) ? this.#template(definition) : null;
    return template !== null && isFormula(template.body) && template.body.op !== "constant" ? template : null;
  }

  #hasOwnOpaque(definition: Definition): boolean {
    const template = this.#template(definition);
    return template === null || hasOpaque(template.body);
  }
}

const hasOpaque = (n: Node): boolean => contains(n, ({ op }) => op === "opaque");

function orNull(translate: () => Node | null): Node | null {
  try {
    return translate();
  } catch (error) {
    if (error instanceof Untranslatable) return null;
    throw error;
  }
}

const unchanged = (term: Node): Node =>
  term.op === "tuple" ? and(...term.parts.map(unchanged)) : equal(primed(term), term);

/** IF or CASE. Without `otherwise`, a formula is false where no arm applies, and a term has the value of the last arm. */
function branches(arms: readonly (readonly [guard: Node, value: Node])[], otherwise: Node | null): Node {
  if ([...arms.map(([, value]) => value), otherwise].some((value) => value !== null && isFormula(value)))
    return arms.reduceRight(
      (rest, [guard, value]) => cases(guard, asFormula(value), rest),
      asFormula(otherwise ?? constant(false)),
    );
  const last = otherwise ?? arms[arms.length - 1][1];
  return arms.reduceRight((rest, [guard, value]) => conditional(guard, value, rest), last);
}
