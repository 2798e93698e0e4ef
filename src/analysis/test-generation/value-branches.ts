// Finds the IF and CASE arms inside the values of an action, for branch coverage (branches.ts). For each arm it builds
// the path condition: a copy of the expression that yields, instead of its value, whether evaluation reaches the arm.
// In `x' = IF c THEN a ELSE b`, the path condition of `a` is equivalent to `c`.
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

/** The definitions that names refer to: those of the program, and every LET definition that Next can reach. */
interface Scope {
  readonly program: Program;
  readonly locals: ReadonlyMap<LocalId, LocalDefinition>;
}

/** Returns the arms of every IF and CASE that evaluating `value` may reach. */
function armsBelow(scope: Scope, value: Argument): readonly Expr[] {
  return [...reachable(value, (e) => partsOf(scope, e))].flatMap((e) => {
    if (e.kind === "if") return [e.then, e.else];
    // a CASE whose guard has no text comes from a translation, and only tests that a value is defined
    if (e.kind === "case" && e.arms.every(({ guard: { span } }) => span.start === span.end)) return [];
    return e.kind === "case" ? [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])] : [];
  });
}

/** Returns the subexpressions and definition bodies of `e` that are searched for arms. */
function partsOf({ program, locals }: Scope, e: Argument): readonly Argument[] {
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

/** Added to the id of a LET definition to name its path condition; above every id of a program. */
const conditionIdOffset = 2 ** 28;

/** Builds the path condition of one arm. Each operator on the path gets a copy that returns the condition. */
class PathCondition {
  readonly definitions: Definition[] = [];
  readonly #scope: Scope;
  readonly #arm: Expr;
  readonly #falseLiteral: Expr;
  readonly #copies = new Map<DefId, DefId>();
  /** The LET definitions whose conditions are under construction; this detects recursion. */
  readonly #openLocals = new Set<LocalId>();

  constructor(scope: Scope, arm: Expr) {
    this.#scope = scope;
    this.#arm = arm;
    this.#falseLiteral = { kind: "literal", value: false, span: arm.span };
  }

  /** Returns the condition under which evaluating `e` takes the arm. */
  within(e: Argument): Expr {
    if (e.kind === "lambda" || !armsBelow(this.#scope, e).includes(this.#arm)) return this.#falseLiteral;
    const items = this.#paths(e).filter((item) => item !== this.#falseLiteral);
    return items.length > 1 ? { kind: "or", items, span: e.span } : (items[0] ?? this.#falseLiteral);
  }

  /** Returns one disjunct of that condition for each part of `e` that may lead to the arm. */
  #paths(e: Expr): readonly Expr[] {
    const { span } = e;
    const conditionsOf = (parts: readonly Argument[]): readonly Expr[] => parts.map((part) => this.within(part));
    const armCondition = (arm: Expr): Expr =>
      arm === this.#arm ? { kind: "literal", value: true, span } : this.within(arm);
    // The arm is reached while the condition is evaluated, or in the branch that the condition selects.
    const choice = (condition: Expr, then: Expr, otherwise: Expr): Expr => ({
      kind: "or",
      items: [this.within(condition), { kind: "if", condition, then, else: otherwise, span }],
      span,
    });
    switch (e.kind) {
      case "if":
        return [choice(e.condition, armCondition(e.then), armCondition(e.else))];
      case "case":
        return [
          e.arms.reduceRight(
            (rest, arm) => choice(arm.guard, armCondition(arm.value), rest),
            armCondition(e.other ?? this.#falseLiteral),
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
    const index = this.#copies.size;
    const id = (definitions.length + index) as DefId; // ids are indices
    this.#copies.set(original, id);
    this.definitions[index] = { ...definitions[original], id, body: this.within(definitions[original].body) };
    return id;
  }

  /** Returns the path condition of a LET definition's body, as a LET of its own. A recursive use refers to it. */
  #local(e: Extract<Expr, { kind: "local" | "apply-local" }>): Expr {
    const definition = this.#scope.locals.get(e.id);
    if (definition === undefined) return this.#falseLiteral;
    const id = (e.id + conditionIdOffset) as LocalId; // ids are branded numbers
    if (this.#openLocals.has(id)) return { ...e, id };
    this.#openLocals.add(id);
    const body = this.within(definition.body);
    this.#openLocals.delete(id);
    return { kind: "let", definitions: [{ ...definition, id, body }], body: { ...e, id }, span: e.span };
  }
}
