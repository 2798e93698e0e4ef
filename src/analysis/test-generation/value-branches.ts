import { children } from "../../core/ir/children.ts";
import type { Argument, DefId, Definition, Expr, LocalDefinition, LocalId, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** An arm of an IF or CASE inside a value, as in `x' = IF c THEN a ELSE b`. */
export interface ValueBranch {
  readonly arm: Expr;
  /** The path condition: true where evaluating the value takes the arm. It has the scope of the value. */
  readonly condition: Expr;
  /** Definitions that the condition needs, to be appended to those of the program. */
  readonly definitions: readonly Definition[];
}

/** Returns a function that lists the branches of a part of `next`, through operators and LET definitions. It leaves out
 *  constants, standard modules, ENABLED, LAMBDAs and recursive functions. */
export function valueBranches(program: Program, next: Expr): (value: Expr) => readonly ValueBranch[] {
  const all = [...reachable(next, (e) => evaluatedParts(e, program))];
  const locals = new Map(all.flatMap((e) => (e.kind === "let" ? e.definitions : [])).map((d) => [d.id, d]));
  const scope = { program, locals };
  return (value) =>
    [...new Set(armsBelow(scope, value))].map((arm) => {
      const path = new PathCondition(scope, arm);
      return { arm, condition: path.within(value), definitions: path.definitions };
    });
}

interface Scope {
  readonly program: Program;
  readonly locals: ReadonlyMap<LocalId, LocalDefinition>;
}

function armsBelow(scope: Scope, value: Argument): readonly Expr[] {
  return [...reachable(value, (e) => partsOf(scope, e))].flatMap((e) => {
    if (e.kind === "if") return [e.then, e.else];
    return e.kind === "case" ? [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])] : [];
  });
}

function partsOf({ program, locals }: Scope, e: Argument): readonly Argument[] {
  switch (e.kind) {
    case "apply": {
      const { level, body, span } = program.definitions[e.definition];
      return span.file.startsWith("<") || (level === 0 && e.arguments.length === 0)
        ? e.arguments
        : [...e.arguments, body];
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

/** Added to the id of a LET definition to name its path condition; above every id of a program. */
const conditionIds = 2 ** 28;

/** Builds the path condition of one arm. Each operator on the path gets a copy that returns the condition. */
class PathCondition {
  readonly definitions: Definition[] = [];
  readonly #scope: Scope;
  readonly #arm: Expr;
  readonly #false: Expr;
  readonly #copies = new Map<DefId, DefId>();
  readonly #openLocals = new Set<LocalId>();

  constructor(scope: Scope, arm: Expr) {
    this.#scope = scope;
    this.#arm = arm;
    this.#false = { kind: "literal", value: false, span: arm.span };
  }

  within(e: Argument): Expr {
    if (e.kind === "lambda" || !armsBelow(this.#scope, e).includes(this.#arm)) return this.#false;
    const items = this.#paths(e).filter((item) => item !== this.#false);
    return items.length > 1 ? { kind: "or", items, span: e.span } : (items[0] ?? this.#false);
  }

  #paths(e: Expr): readonly Expr[] {
    const { span } = e;
    const inside = (parts: readonly Argument[]): readonly Expr[] => parts.map((part) => this.within(part));
    const taken = (arm: Expr): Expr => (arm === this.#arm ? { kind: "literal", value: true, span } : this.within(arm));
    const choice = (condition: Expr, then: Expr, otherwise: Expr): Expr => ({
      kind: "or",
      items: [this.within(condition), { kind: "if", condition, then, else: otherwise, span }],
      span,
    });
    switch (e.kind) {
      case "if":
        return [choice(e.condition, taken(e.then), taken(e.else))];
      case "case":
        return [
          e.arms.reduceRight((rest, arm) => choice(arm.guard, taken(arm.value), rest), taken(e.other ?? this.#false)),
        ];
      case "and":
        return [e.items.reduceRight((rest, item) => choice(item, rest, this.#false), this.#false)];
      case "or":
        return [e.items.reduceRight((rest, item) => choice(item, this.#false, rest), this.#false)];
      case "builtin": {
        const [left, right] = e.arguments;
        const isGuarded = e.operator === "=>" && left.kind !== "lambda";
        return isGuarded ? [choice(left, this.within(right), this.#false)] : inside(e.arguments);
      }
      case "let":
      case "prime":
        return [{ ...e, body: this.within(e.body) }];
      case "forall":
      case "exists":
      case "map":
      case "function":
        return [
          ...inside(e.bindings.map(({ set }) => set)),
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
          ...inside([e.base, ...e.updates.flatMap(({ path }) => path)]),
          ...e.updates.map((_, i) => this.#update(e, i)),
        ];
      case "apply":
        return [...inside(e.arguments), { ...e, definition: this.#copy(e.definition) }];
      case "local":
      case "apply-local":
        return [...inside(children(e)), this.#local(e)];
      default:
        return inside(children(e));
    }
  }

  /** Binds `@` for the new value of an EXCEPT. */
  #update(e: Extract<Expr, { kind: "except" }>, i: number): Expr {
    const { path, at, value, span } = e.updates[i];
    const base = i === 0 ? e.base : { ...e, updates: e.updates.slice(0, i) };
    const old = path.reduce<Expr>((f, argument) => ({ kind: "select", function: f, argument, span }), base);
    const definition = { id: at, name: "@", parameters: [], body: old, recursive: false, span };
    return { kind: "let", definitions: [definition], body: this.within(value), span };
  }

  #copy(original: DefId): DefId {
    const known = this.#copies.get(original);
    if (known !== undefined) return known;
    const { definitions } = this.#scope.program;
    const index = this.#copies.size;
    const id = (definitions.length + index) as DefId; // ids are indices
    this.#copies.set(original, id);
    this.definitions[index] = { ...definitions[original], id, body: this.within(definitions[original].body) };
    return id;
  }

  #local(e: Extract<Expr, { kind: "local" | "apply-local" }>): Expr {
    const definition = this.#scope.locals.get(e.id);
    if (definition === undefined) return this.#false;
    const id = (e.id + conditionIds) as LocalId; // ids are branded numbers
    if (this.#openLocals.has(id)) return { ...e, id };
    this.#openLocals.add(id);
    const body = this.within(definition.body);
    this.#openLocals.delete(id);
    return { kind: "let", definitions: [{ ...definition, id, body }], body: { ...e, id }, span: e.span };
  }
}
