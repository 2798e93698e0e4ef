import { builtin } from "../../core/ir/builtins.ts";
import type { Binding, Expr, Lambda, Program, VariableId } from "../../core/ir/ir.ts";
import { giveUp, tuning } from "../../runtime/index.ts";
import { builtinFlow, flowOfSort, lettersOf } from "./builtin-flow.ts";
import {
  anyValue,
  type Atom,
  booleans,
  elementsOf,
  type Flow,
  flowOfValue,
  functionOf,
  indexAtom,
  join,
  joinAll,
  noValue,
  recordOf,
  setOf,
  stringAtom,
  tupleOf,
  updated,
  valuesOf,
} from "./flow.ts";
import { lookup, type FlowScope, unfold, withBound, withDefinitions } from "./scope.ts";

type Node<Kind> = Extract<Expr, { kind: Kind }>;

/**
 * The abstract interpreter of the value-flow analysis. It evaluates an expression to a `Flow`, a superset of its
 * possible values, given the current flows of the variables. Conditions are not evaluated: an IF joins both branches,
 * and a filter keeps its whole set.
 */
export class Interpreter {
  readonly program: Program;
  readonly #variables: Flow[];
  /** Flows of literals and constant definitions. */
  readonly #constants = new Map<object, Flow>();
  /** Flows of locals and other definitions, valid until a variable grows. */
  #current = new Map<object, Flow>();
  #steps = 0;
  #depth = 0;

  constructor(program: Program) {
    this.program = program;
    this.#variables = program.variables.map(() => noValue);
  }

  /** Counts one step of work at this depth of recursion. Calls `giveUp` if either exceeds its limit. */
  step(depth: number): void {
    if (++this.#steps > tuning.valueFlow.maxSteps || depth > tuning.valueFlow.maxDepth) giveUp();
  }

  /** Adds to the values of a variable, and returns whether any was new. */
  assign(variable: VariableId, flow: Flow): boolean {
    const joined = join(this.#variables[variable], flow);
    if (joined === this.#variables[variable]) return false;
    this.#variables[variable] = joined;
    this.#current = new Map();
    return true;
  }

  flowOf(e: Expr, scope: FlowScope | null): Flow {
    this.step(++this.#depth);
    const flow = this.#evaluate(e, scope);
    this.#depth--;
    return flow;
  }

  /** The scope of the body of a quantifier or a constructor. */
  bind(bindings: readonly Binding[], outer: FlowScope | null): FlowScope | null {
    let scope = outer;
    for (const { variable, set } of bindings) {
      const flow = (): Flow => elementsOf(this.flowOf(set, outer));
      scope = withDefinitions(variable.tuple ?? [], withBound(variable.id, flow, { expr: set, scope: outer }, scope));
    }
    return scope;
  }

  /**
   * Returns the scope of the body of the operator that is argument `i` of `e`. Its parameters get their flows from the
   * signature of `e`. There, the type variable `b` is the accumulator of a fold, and gets `result`.
   */
  bindLambda(
    e: Node<"builtin">,
    i: number,
    { parameters }: Lambda,
    outer: FlowScope | null,
    result: () => Flow,
  ): FlowScope | null {
    const taken = builtin(e.operator).takes[i];
    if (taken.kind !== "operator") return outer;
    const letters = () => lettersOf(e.operator, (j) => this.#argument(e, j, outer));
    return taken.takes.reduce((scope: FlowScope | null, sort, j) => {
      const flow = sort.kind === "letter" && sort.letter === "b" ? result : () => flowOfSort(sort, letters());
      return withBound(parameters[j].id, flow, { expr: e, scope: outer }, scope);
    }, outer);
  }

  /** The field that an argument of a function names; null unless it is a literal. */
  fieldOf(e: Expr, scope: FlowScope | null): Atom | null {
    if (e.kind === "literal" && typeof e.value === "string") return stringAtom(e.value);
    if (e.kind === "literal") return typeof e.value === "number" ? indexAtom(e.value) : null;
    const body = unfold(this.program, e, scope);
    return body === null ? null : this.fieldOf(body.expr, body.scope);
  }

  #evaluate(e: Expr, scope: FlowScope | null): Flow {
    switch (e.kind) {
      case "literal":
        return cached(this.#constants, e, () => flowOfValue(e.value));
      case "variable":
        return this.#variables[e.variable];
      case "replaced":
        return this.flowOf(e.current, scope);
      case "prime":
        // under ENABLED, the next value of a substituted variable need not be one of the substituted expression
        return e.body.kind === "replaced" ? anyValue : this.flowOf(e.body, scope);
      case "local":
      case "apply":
      case "apply-local":
        return this.#reference(e, scope);
      case "builtin":
        return e.operator === "FoldElements" || e.operator === "FoldItems"
          ? this.#fold(e, scope)
          : builtinFlow(e.operator, (i) => this.#argument(e, i, scope));
      case "select":
        return valuesOf(this.flowOf(e.function, scope), this.fieldOf(e.argument, scope));
      case "except":
        return this.#except(e, scope);
      case "choose":
        return e.set === null ? anyValue : elementsOf(this.flowOf(e.set, scope));
      case "if":
        return join(this.flowOf(e.then, scope), this.flowOf(e.else, scope));
      case "case":
        return joinAll(this.#all([...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])], scope));
      case "let":
        return this.flowOf(e.body, withDefinitions(e.definitions, scope));
      default:
        return this.#construct(e, scope);
    }
  }

  /**
   * Evaluates the constructors of sets, functions, records and tuples. Every other remaining expression is a formula.
   */
  #construct(e: Expr, scope: FlowScope | null): Flow {
    switch (e.kind) {
      case "set":
        return setOf(joinAll(this.#all(e.elements, scope)));
      case "filter":
        return this.flowOf(e.binding.set, scope);
      case "map":
        return setOf(this.flowOf(e.body, this.bind(e.bindings, scope)));
      case "function": {
        const keys = e.bindings.map(({ set }) => elementsOf(this.flowOf(set, scope)));
        return functionOf(keys.length > 1 ? tupleOf(keys) : keys[0], this.flowOf(e.body, this.bind(e.bindings, scope)));
      }
      case "record":
        return recordOf(e.fields.map(({ name, value }) => [stringAtom(name), this.flowOf(value, scope)]));
      case "record-set":
        return setOf(recordOf(e.fields.map((f) => [stringAtom(f.name), elementsOf(this.flowOf(f.value, scope))])));
      case "tuple":
        return tupleOf(this.#all(e.elements, scope));
      case "product":
        return setOf(tupleOf(this.#all(e.factors, scope).map(elementsOf)));
      default:
        return booleans;
    }
  }

  #all(list: readonly Expr[], scope: FlowScope | null): readonly Flow[] {
    return list.map((e) => this.flowOf(e, scope));
  }

  #argument(e: Node<"builtin">, i: number, scope: FlowScope | null): Flow {
    const argument = e.arguments[i];
    return argument.kind === "lambda" ? anyValue : this.flowOf(argument, scope);
  }

  #reference(e: Node<"local" | "apply" | "apply-local">, scope: FlowScope | null): Flow {
    const unfolded = (): Flow => {
      const body = unfold(this.program, e, scope);
      return body === null ? anyValue : this.flowOf(body.expr, body.scope);
    };
    if (e.kind === "local") {
      const meaning = lookup(e.id, scope);
      return meaning === null
        ? anyValue
        : cached(this.#current, meaning, meaning.kind === "bound" ? meaning.flow : unfolded);
    }
    if (e.kind === "apply-local" || e.arguments.length > 0) return unfolded();
    const definition = this.program.definitions[e.definition];
    return cached(definition.level === 0 ? this.#constants : this.#current, definition, unfolded);
  }

  #except({ base, updates }: Node<"except">, scope: FlowScope | null): Flow {
    let flow = this.flowOf(base, scope);
    for (const { path, at, value } of updates) {
      const before = flow;
      const fields = path.map((key) => this.fieldOf(key, scope));
      const oldValue = (): Flow => fields.reduce((part: Flow, field) => valuesOf(part, field), before);
      flow = updated(before, fields, this.flowOf(value, withBound(at, oldValue, null, scope)));
    }
    return flow;
  }

  /** Applies the operator to the initial value until the flow of the accumulator stops growing. */
  #fold(e: Node<"builtin">, scope: FlowScope | null): Flow {
    const [operator] = e.arguments;
    if (operator.kind !== "lambda") return anyValue;
    for (let result = this.#argument(e, 1, scope); ;) {
      const before = result;
      const inner = this.bindLambda(e, 0, operator, scope, () => before);
      result = join(before, this.flowOf(operator.body, inner));
      if (result === before) return result;
    }
  }
}

function cached(known: Map<object, Flow>, key: object, compute: () => Flow): Flow {
  const flow = known.get(key) ?? compute();
  known.set(key, flow);
  return flow;
}
