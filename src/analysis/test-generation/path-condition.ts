// A path condition is a copy of an expression that yields, instead of its value, whether evaluation reaches a given part.
// In `x' = IF c THEN a ELSE b`, the path condition of `a` is equivalent to `c`.
import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, DefId, Definition, Expr, LocalDefinition, LocalId, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** A part of Next, and a test in its scope that must hold when it is evaluated. */
export interface Site {
  readonly expr: Expr;
  readonly test: Expr;
}

/** The definitions that names refer to: those of the program, and every LET definition that Next can reach. */
export interface DefinitionScope {
  readonly program: Program;
  readonly locals: ReadonlyMap<LocalId, LocalDefinition>;
  /** Returns the parts of an expression that have a path condition, in source order. */
  readonly below: (e: Argument) => ReadonlySet<Argument>;
}

/** Returns the scope of all parts of `next`. */
export function scopeOf(program: Program, next: Expr): DefinitionScope {
  const all = [...reachable(next, (e) => evaluatedParts(e, program))];
  const locals = new Map(all.flatMap((e) => (e.kind === "let" ? e.definitions : [])).map((d) => [d.id, d]));
  const below = remember((e: Argument) => new Set(reachable(e, (part) => partsOf(scope, part))));
  const scope: DefinitionScope = { program, locals, below };
  return scope;
}

/** Returns the subexpressions and definition bodies of `e` that have a path condition. */
function partsOf({ program, locals }: DefinitionScope, e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "apply": {
      const { level, body, span } = program.definitions[e.definition];
      const isStandard = span.file.startsWith("<");
      const isConstant = level === 0 && e.arguments.length === 0;
      return isStandard || isConstant ? e.arguments : [...e.arguments, body];
    }
    case "local":
    case "apply-local": {
      const definition = locals.get(e.id);
      return definition === undefined ? children(e) : [...children(e), definition.body];
    }
    case "let":
      return [e.body];
    case "function":
      return e.self === null ? children(e) : [];
    case "choose":
      return e.set === null ? [] : children(e);
    case "lambda":
    case "enabled":
    case "unchanged":
    case "unbounded":
      return [];
    default:
      return children(e);
  }
}

/** Returns the id for a copy of a LET definition, which is above every id of a program. */
const copyOf = (id: LocalId): LocalId => (id + 2 ** 28) as LocalId;

/** Builds the path condition of one site. Each operator on the path gets a copy that returns the condition. */
export class PathCondition {
  readonly definitions: Definition[] = [];
  readonly #scope: DefinitionScope;
  readonly #site: Site;
  readonly #falseLiteral: Expr;
  readonly #copies = new Map<DefId, DefId>();
  /** The LET definitions whose conditions are under construction; this detects recursion. */
  readonly #openLocals = new Set<LocalId>();

  constructor(scope: DefinitionScope, site: Site) {
    this.#scope = scope;
    this.#site = site;
    this.#falseLiteral = { kind: "literal", value: false, span: site.expr.span };
  }

  /** Whether evaluating `e` may reach the site. */
  isBelow(e: Argument): boolean {
    return this.#scope.below(e).has(this.#site.expr);
  }

  /** Returns `e` with a copy of its operator that has another body. */
  withBody(e: Extract<Expr, { kind: "apply" | "apply-local" | "local" }>, body: Expr): Expr {
    const { program, locals } = this.#scope;
    if (e.kind === "apply") {
      const id = this.#nextId;
      this.definitions.push({ ...program.definitions[e.definition], id, body });
      return { ...e, definition: id };
    }
    const [definition, id] = [locals.get(e.id), copyOf(e.id)];
    invariant(definition !== undefined, "only a LET definition has a body");
    return { kind: "let", definitions: [{ ...definition, id, body }], body: { ...e, id }, span: e.span };
  }

  get #nextId(): DefId {
    return (this.#scope.program.definitions.length + this.definitions.length) as DefId; // ids are indices
  }

  /** Returns the condition under which evaluating `e` reaches the site, and its test holds there. */
  within(e: Argument): Expr {
    if (e === this.#site.expr) return this.#site.test;
    if (e.kind === "lambda" || !this.isBelow(e)) return this.#falseLiteral;
    const items = this.#paths(e).filter((item) => item !== this.#falseLiteral);
    return items.length > 1 ? { kind: "or", items, span: e.span } : (items[0] ?? this.#falseLiteral);
  }

  /** Returns one disjunct of that condition for each part of `e` that may lead to the site. */
  #paths(e: Expr): readonly Expr[] {
    const { span } = e;
    const conditionsOf = (parts: readonly Argument[]): readonly Expr[] => parts.map((part) => this.within(part));
    // The site is reached while the condition is evaluated, or in the branch that the condition selects.
    const choice = (condition: Expr, then: Expr, otherwise: Expr): Expr => ({
      kind: "or",
      items: [this.within(condition), { kind: "if", condition, then, else: otherwise, span }],
      span,
    });
    switch (e.kind) {
      case "if":
        return [choice(e.condition, this.within(e.then), this.within(e.else))];
      case "case":
        return [
          e.arms.reduceRight(
            (rest, arm) => choice(arm.guard, this.within(arm.value), rest),
            this.within(e.other ?? this.#falseLiteral),
          ),
        ];
      // `/\`, `\/` and `=>` short-circuit, so a later operand counts only if the earlier ones do not decide.
      case "and":
        return [e.items.reduceRight((rest, item) => choice(item, rest, this.#falseLiteral), this.#falseLiteral)];
      case "or":
        return [e.items.reduceRight((rest, item) => choice(item, this.#falseLiteral, rest), this.#falseLiteral)];
      case "builtin": {
        const [left, right] = e.arguments;
        const isGuarded = e.operator === "=>" && left.kind !== "lambda";
        return isGuarded ? [choice(left, this.within(right), this.#falseLiteral)] : conditionsOf(e.arguments);
      }
      case "let":
      case "prime":
        return [{ ...e, body: this.within(e.body) }];
      case "forall":
      case "exists":
      case "map":
      case "function":
        return [
          ...conditionsOf(e.bindings.map(({ set }) => set)),
          { kind: "exists", bindings: e.bindings, body: this.within(e.body), span },
        ];
      case "filter":
        return this.#paths({ kind: "exists", bindings: [e.binding], body: e.body, span });
      case "choose":
        return e.set === null
          ? []
          : this.#paths({ ...e, kind: "filter", binding: { variable: e.variable, set: e.set } });
      case "except":
        return [
          ...conditionsOf([e.base, ...e.updates.flatMap(({ path }) => path)]),
          ...e.updates.map((_, i) => this.#update(e, i)),
        ];
      case "apply":
        return [...conditionsOf(e.arguments), { ...e, definition: this.#copy(e.definition) }];
      case "local":
      case "apply-local":
        return [...conditionsOf(children(e)), this.#local(e)];
      default:
        return conditionsOf(children(e));
    }
  }

  /** Returns the path condition within the new value of the `i`th update of an EXCEPT, with `@` bound to the old
   *  one. */
  #update(e: Extract<Expr, { kind: "except" }>, i: number): Expr {
    const { path, at, value, span } = e.updates[i];
    const base = i === 0 ? e.base : { ...e, updates: e.updates.slice(0, i) };
    const old = path.reduce<Expr>((f, argument) => ({ kind: "select", function: f, argument, span }), base);
    const definition = { id: at, name: "@", parameters: [], body: old, recursive: false, span };
    return { kind: "let", definitions: [definition], body: this.within(value), span };
  }

  /** Returns the id of a copy of an operator that yields the path condition of its body. */
  #copy(original: DefId): DefId {
    const known = this.#copies.get(original);
    if (known !== undefined) return known;
    const { definitions } = this.#scope.program;
    const id = this.#nextId;
    const index = this.definitions.push(definitions[original]) - 1; // reserves the id
    this.#copies.set(original, id);
    this.definitions[index] = { ...definitions[original], id, body: this.within(definitions[original].body) };
    return id;
  }

  /** Returns the path condition of a LET definition's body, as a LET of its own. A recursive use refers to it. */
  #local(e: Extract<Expr, { kind: "local" | "apply-local" }>): Expr {
    const definition = this.#scope.locals.get(e.id);
    if (definition === undefined) return this.#falseLiteral;
    const id = copyOf(e.id);
    if (this.#openLocals.has(id)) return { ...e, id };
    this.#openLocals.add(id);
    const body = this.within(definition.body);
    this.#openLocals.delete(id);
    return this.withBody(e, body);
  }
}
