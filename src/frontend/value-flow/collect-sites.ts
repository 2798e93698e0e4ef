// The first pass of the value-flow analysis. It finds the "sites": assignments, from which the possible values (`Flow`)
// of each variable are then computed, and comparisons, which are checked against those values. Flows are computed
// lazily, because they grow until a fixed point is reached.
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, VariableId } from "../../core/ir/ir.ts";
import { anyValue, elementsOf, type Flow, valuesOf } from "./flow.ts";
import type { Interpreter } from "./interpreter.ts";
import { type Closure, type FlowScope, unfold, withBound, withDefinitions } from "./scope.ts";

type Node<Kind> = Extract<Expr, { kind: Kind }>;

/** A formula that gives a variable a value, in one calling context. */
export interface Assignment {
  readonly variable: VariableId;
  readonly flow: () => Flow;
}

/** An equality, membership or inclusion, or the negation of one, in one calling context. */
export interface Comparison {
  readonly expr: Node<"builtin">;
  readonly left: Closure;
  readonly right: Closure;
  /** The property that it belongs to. */
  readonly property: string | null;
  /** It only lists one of the cases that a property allows, so the property is no weaker if it is never true. */
  readonly isAlternative: boolean;
}

/** A conjunct `x' = x` that another conjunct follows, in one calling context. */
export interface KeptVariable {
  readonly variable: VariableId;
  readonly equation: Expr;
  /** The unprimed side. */
  readonly right: Expr;
  readonly following: Expr;
  readonly scope: FlowScope | null;
}

/** The polarity of a subformula. "alternative" is positive polarity under a disjunction; "operand" has no polarity. */
type Polarity = "positive" | "alternative" | "negative" | "operand";

/** The context in which a subformula is evaluated. */
export interface Context {
  /** Which equations are assignments here: `x = e` (in Init or under a prime), `x' = e` (in an action), or none. */
  readonly assigns: "unprimed" | "primed" | null;
  readonly property: string | null;
  readonly polarity: Polarity;
}

/** The operators that take a string as a sequence. */
export const onText: readonly string[] = ["\\o", "SubSeq", "Tail"];

const comparing: ReadonlySet<string> = new Set(["=", "#", "\\in", "\\notin", "\\subseteq"]);
const negated = { positive: "negative", alternative: "negative", negative: "positive", operand: "operand" } as const;

/** An action under ENABLED, WF or SF assigns its primed variables, even if Next never takes it. */
const hypothetical: Context = { assigns: "primed", property: null, polarity: "positive" };

/** Walks formulas once, with operators inlined, and lists their assignments and comparisons. The body of a recursive
 *  operator is walked with unknown arguments. */
export class SiteCollector {
  readonly assignments: Assignment[] = [];
  readonly comparisons: Comparison[] = [];
  readonly kept: KeptVariable[] = [];
  /** The operands of calls and of `onText`, each with the scopes of its calling contexts. */
  readonly operands = new Map<Argument, (FlowScope | null)[]>();
  readonly #interpreter: Interpreter;
  /** The contexts in which each definition or argument has been walked. */
  readonly #walked = new Map<object, Context[]>();
  #depth = 0;

  constructor(interpreter: Interpreter) {
    this.#interpreter = interpreter;
  }

  walk(e: Argument, scope: FlowScope | null, context: Context): void {
    if (e.kind === "literal" || e.kind === "variable") return;
    this.#interpreter.step(++this.#depth);
    this.#walkParts(e, scope, context);
    this.#depth--;
  }

  #walkParts(e: Argument, scope: FlowScope | null, context: Context): void {
    switch (e.kind) {
      case "local":
      case "apply":
      case "apply-local":
        return this.#reference(e, scope, context);
      case "builtin":
        return this.#builtin(e, scope, context);
      case "and":
        return this.#conjunction(e.items, scope, context);
      case "or":
        return this.#walkAll(
          e.items,
          scope,
          context.polarity === "positive" ? withPolarity("alternative", context) : context,
        );
      case "forall":
      case "exists":
      case "map":
      case "function":
      case "filter": {
        const bindings = e.kind === "filter" ? [e.binding] : e.bindings;
        for (const { set } of bindings) this.walk(set, scope, asOperand(context));
        return this.walk(e.body, this.#interpreter.bind(bindings, scope), context);
      }
      case "choose": {
        const bindings = e.set === null ? [] : [{ variable: e.variable, set: e.set }];
        if (e.set !== null) this.walk(e.set, scope, asOperand(context));
        return this.walk(e.body, this.#interpreter.bind(bindings, scope), asOperand(context));
      }
      case "if":
        this.walk(e.condition, scope, withPolarity("operand", context));
        return this.#walkAll([e.then, e.else], scope, context);
      case "case":
        for (const { guard, value } of e.arms) {
          this.walk(guard, scope, withPolarity("operand", context));
          this.walk(value, scope, context);
        }
        return this.#walkAll(e.other === null ? [] : [e.other], scope, context);
      case "let": {
        const inside = withDefinitions(e.definitions, scope);
        for (const { recursive, body } of e.definitions) if (recursive) this.walk(body, inside, context);
        return this.walk(e.body, inside, context);
      }
      case "prime":
        return this.walk(e.body, scope, context.assigns === "primed" ? { ...context, assigns: "unprimed" } : context);
      case "except":
        return this.#except(e, scope, asOperand(context));
      case "enabled":
        return this.walk(e.body, scope, hypothetical);
      case "temporal":
        if (e.operator.endsWith("fairness")) return this.walk(e.arguments[1], scope, hypothetical);
        if (e.operator !== "leads-to") return this.#walkAll(e.arguments, scope, context);
        this.walk(e.arguments[0], scope, withPolarity(negated[context.polarity], context));
        return this.walk(e.arguments[1], scope, context);
      case "unchanged":
        return;
      default:
        return this.#walkAll(children(e), scope, context);
    }
  }

  #walkAll(list: readonly Argument[], scope: FlowScope | null, context: Context): void {
    for (const e of list) this.walk(e, scope, context);
  }

  #conjunction(items: readonly Expr[], scope: FlowScope | null, context: Context): void {
    items.forEach((equation, i) => {
      const kept = context.assigns === "primed" && i + 1 < items.length ? this.#keptBy(equation, scope) : null;
      if (kept !== null) this.kept.push({ ...kept, equation, following: items[i + 1], scope });
      this.walk(equation, scope, context);
    });
  }

  /** Returns the variable of `x' = x`; null for any other formula. */
  #keptBy(e: Expr, scope: FlowScope | null): Pick<KeptVariable, "variable" | "right"> | null {
    if (e.kind !== "builtin" || e.operator !== "=") return null;
    const [left, right] = e.arguments;
    if (left.kind !== "prime" || right.kind === "lambda") return null;
    const variableOf = (named: Closure | null): VariableId | null => {
      if (named === null) return null;
      if (named.expr.kind === "variable") return named.expr.variable;
      this.#interpreter.step(0);
      return variableOf(unfold(this.#interpreter.program, named.expr, named.scope));
    };
    const variable = variableOf({ expr: right, scope });
    return variable !== null && variable === variableOf({ expr: left.body, scope }) ? { variable, right } : null;
  }

  /** Walks the body of a definition or parameter. One without arguments is walked only once in each context. */
  #reference(e: Node<"local" | "apply" | "apply-local">, scope: FlowScope | null, outer: Context): void {
    const { program } = this.#interpreter;
    const definition = e.kind === "apply" ? program.definitions[e.definition] : null;
    // an implementation need not take every action of the spec that it refines
    const context = definition?.instance !== undefined && definition.level >= 2 ? { ...outer, property: null } : outer;
    if (e.kind !== "local") this.#addOperands(e.arguments, scope);
    const body = unfold(program, e, scope);
    if (body !== null) {
      const shared = e.kind === "local" ? body : e.arguments.length === 0 ? definition : null;
      if (shared === null || this.#isFirstVisit(shared, context)) this.walk(body.expr, body.scope, context);
    } else if (e.kind !== "local") {
      if (definition !== null && this.#isFirstVisit(definition, context)) this.walk(definition.body, null, context);
      this.#walkAll(e.arguments, scope, context);
      // a recursive or unknown operator may assign anything to a variable that is passed to it
      for (const argument of e.arguments) this.#assign(argument, scope, context, () => anyValue);
    }
  }

  #addOperands(operands: readonly Argument[], scope: FlowScope | null): void {
    for (const operand of operands) this.operands.getOrInsert(operand, []).push(scope);
  }

  #isFirstVisit(key: object, context: Context): boolean {
    const before = this.#walked.get(key) ?? [];
    const { assigns, property, polarity } = context;
    if (before.some((c) => c.assigns === assigns && c.property === property && c.polarity === polarity)) return false;
    this.#walked.set(key, [...before, context]);
    return true;
  }

  #except({ base, updates }: Node<"except">, scope: FlowScope | null, context: Context): void {
    const interpreter = this.#interpreter;
    this.walk(base, scope, context);
    updates.forEach(({ path, at, value }, i) => {
      const before: Expr = { kind: "except", base, updates: updates.slice(0, i), span: base.span };
      // the flow of `@`
      const old = (): Flow =>
        path.reduce((flow, key) => valuesOf(flow, interpreter.fieldOf(key, scope)), interpreter.flowOf(before, scope));
      this.#walkAll(path, scope, context);
      this.walk(value, withBound(at, old, { expr: base, scope }, scope), context);
    });
  }

  #builtin(e: Node<"builtin">, scope: FlowScope | null, context: Context): void {
    const [left, right] = e.arguments;
    if (comparing.has(e.operator) && left.kind !== "lambda" && right.kind !== "lambda") {
      this.#compare(e, { expr: left, scope }, { expr: right, scope }, context);
      return this.#walkAll(e.arguments, scope, asOperand(context));
    }
    if (onText.includes(e.operator)) this.#addOperands(e.arguments, scope);
    e.arguments.forEach((argument, i) => {
      const polarity = polarityOfArgument(e.operator, i, context.polarity);
      if (argument.kind !== "lambda") return this.walk(argument, scope, withPolarity(polarity, context));
      const inside = this.#interpreter.bindLambda(e, i, argument, scope, () => this.#interpreter.flowOf(e, scope));
      this.walk(argument.body, inside, withPolarity(polarity, context));
    });
  }

  /** Records an assignment if one side can be assigned here, and a comparison otherwise. */
  #compare(expr: Node<"builtin">, left: Closure, right: Closure, context: Context): void {
    if (context.assigns === "primed" && this.#keptBy(expr, left.scope) !== null) return; // it adds no value
    const { operator } = expr;
    const flowOf = ({ expr, scope }: Closure): Flow => this.#interpreter.flowOf(expr, scope);
    const isPositive = operator !== "#" && operator !== "\\notin";
    const assigned = (): Flow => (operator === "\\in" ? elementsOf(flowOf(right)) : flowOf(right));
    if (isPositive && this.#assign(left.expr, left.scope, context, assigned)) return;
    if (operator === "=" && this.#assign(right.expr, right.scope, context, () => flowOf(left))) return;
    const isAlternative = isPositive && context.polarity === "alternative" && context.assigns === null;
    this.comparisons.push({ expr, left, right, property: context.property, isAlternative });
  }

  /** Lists the assignment if `target` is a variable or a tuple of variables that can be assigned here. */
  #assign(target: Argument, scope: FlowScope | null, context: Context, flow: () => Flow): boolean {
    if (context.assigns === null || target.kind === "lambda") return false;
    this.#interpreter.step(0);
    if (target.kind === "variable" && context.assigns === "unprimed") {
      this.assignments.push({ variable: target.variable, flow });
      return true;
    }
    if (target.kind === "prime") return this.#assign(target.body, scope, { ...context, assigns: "unprimed" }, flow);
    if (target.kind === "tuple")
      return (
        target.elements.filter((element) => this.#assign(element, scope, context, () => valuesOf(flow()))).length > 0
      );
    const body =
      target.kind === "let"
        ? { expr: target.body, scope: withDefinitions(target.definitions, scope) }
        : unfold(this.#interpreter.program, target, scope);
    return body !== null && this.#assign(body.expr, body.scope, context, flow);
  }
}

function polarityOfArgument(operator: string, index: number, outer: Polarity): Polarity {
  if (index === 0 && (operator === "~" || operator === "=>")) return negated[outer];
  return operator === "=>" ? outer : "operand";
}

const withPolarity = (polarity: Polarity, context: Context): Context =>
  polarity === context.polarity ? context : { ...context, polarity };

/** The context inside a value, where nothing is assigned and polarity has no meaning. */
const asOperand = (context: Context): Context =>
  context.assigns === null ? withPolarity("operand", context) : { ...context, assigns: null, polarity: "operand" };
