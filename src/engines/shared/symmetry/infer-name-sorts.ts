// Sort inference by unification, as for first-order model finding (Claessen and Sörensson, 2003). Two expressions get one
// sort if their values may meet, and the sort `fixed` if an operator computes with them, orders them or prints them.
// So every operator commutes with a permutation of the integers of one sort that preserves the sort's constant sets.
import { absurd } from "../../../base/invariant.ts";
import { isStackOverflow } from "../../../base/is-stack-overflow.ts";
import { builtin } from "../../../core/ir/builtins.ts";
import { equivariance } from "../../../core/ir/equivariance.ts";
import type { Argument, Binding, BoundVariable, Expr, Lambda, LocalId, Problem } from "../../../core/ir/ir.ts";
import type { Sort, Taken } from "../../../core/ir/sort.ts";
import type { Value } from "../../../core/value/value.ts";
import { abandonAfter, giveUp } from "../../../runtime/index.ts";
import { elementOf, fieldOf, fixed, mappingOf, type NameSort, newSort, type Source, unify } from "./name-sort.ts";

export interface NameSorts {
  readonly variables: readonly NameSort[];
  /** For each variable of an \E in Next, its sort in each call of the definition around it. The calls in Init count,
   *  because the search orders the choices there too. */
  readonly choices: ReadonlyMap<LocalId, readonly NameSort[]>;
}

/** Returns the source for the interval between two bounds. */
type IntervalSource = (low: Expr, high: Expr) => Source;

/** Returns the sorts of everything that a search evaluates; null if the spec has a construct without a rule, such as a
 *  register, or is too large once its calls are unfolded. */
export function inferNameSorts(problem: Problem, intervalSource: IntervalSource): NameSorts | null {
  const { init, next, checks, liveness, fairness } = problem;
  if (init === null || next === null) return null;
  const inference = new Inference(problem, intervalSource);
  const inferAll = (): NameSorts => {
    inference.infer(next, new Map());
    const inNext = new Set(inference.choices.keys());
    inference.infer(init, new Map());
    const choices = new Map([...inference.choices].filter(([id]) => inNext.has(id)));
    const others = [...checks, ...liveness].map(({ expr }) => expr);
    for (const e of [...others, ...(liveness.length === 0 ? [] : fairness)]) inference.infer(e, new Map());
    return { variables: inference.variables, choices };
  };
  try {
    return abandonAfter(Infinity, inferAll) ?? null;
  } catch (error) {
    if (isStackOverflow(error)) return null;
    throw error;
  }
}

/** The visited expressions. Each call visits its definition again, so that a helper may serve several sorts. */
const maxVisits = 100_000;

/** A definition, an argument or a bound variable. */
type Operator = (args: readonly Operand[]) => NameSort;
type Operand = NameSort | Operator;
type LocalSorts = ReadonlyMap<LocalId, Operand>;
type Definition = Pick<Lambda, "parameters" | "body"> & { readonly recursive?: boolean };

const isOperator = (operand: Operand): operand is Operator => typeof operand === "function";

function sortOf(operand: Operand | undefined, args: readonly Operand[] = []): NameSort {
  if (operand === undefined) giveUp();
  return isOperator(operand) ? operand(args) : operand;
}

function setOf(element: NameSort): NameSort {
  return { ...newSort(), element };
}

function recordOf(fields: readonly (readonly [Value, NameSort])[]): NameSort {
  return { ...newSort(), fields: new Map(fields) };
}

const tupleOf = (items: readonly NameSort[]): NameSort => recordOf(items.map((item, i) => [i + 1, item]));

/** Returns the sort of the elements of a set that has these literals. Its integers are one source, and so are alike. */
function sortOfLiterals(values: readonly Value[]): NameSort {
  const integers = values.filter((value) => typeof value === "number");
  const others = values.filter((value) => typeof value !== "number").map(sortOfOther);
  return others.reduce(unify, integers.length === 0 ? newSort() : newSort(() => integers));
}

function sortOfOther(value: Value): NameSort {
  if (typeof value !== "object") return fixed;
  if (value.kind === "set") return setOf(sortOfLiterals(value.elements));
  return value.kind === "model" ? newSort() : fixed;
}

class Inference {
  readonly variables: readonly NameSort[];
  readonly choices = new Map<LocalId, readonly NameSort[]>();
  readonly #definitions: readonly Operator[];
  readonly #intervalSource: IntervalSource;
  readonly #unknowns: readonly NameSort[];
  #visits = 0;

  constructor({ program }: Problem, intervalSource: IntervalSource) {
    this.variables = program.variables.map(() => newSort());
    this.#unknowns = program.unknowns.map(() => newSort());
    this.#definitions = program.definitions.map((definition) => this.#operator(definition, new Map()));
    this.#intervalSource = intervalSource;
  }

  infer(e: Expr, scope: LocalSorts): NameSort {
    if (++this.#visits > maxVisits) giveUp();
    const infer = (part: Expr): NameSort => this.infer(part, scope);
    const predicate = (...parts: readonly Expr[]): NameSort => parts.map(infer).reduce(unify, fixed);
    switch (e.kind) {
      case "literal":
        return sortOfLiterals([e.value]);
      case "variable":
        return this.variables[e.variable];
      case "replaced":
        return unify(this.#unknowns[e.unknown], infer(e.current));
      case "local":
        return sortOf(scope.get(e.id));
      case "apply":
        return this.#definitions[e.definition](this.#operands(e.arguments, scope));
      case "apply-local":
        return sortOf(scope.get(e.id), this.#operands(e.arguments, scope));
      case "builtin":
        return this.#builtin(e, scope);
      case "let":
        return this.infer(e.body, this.#define(e.definitions, scope));
      case "prime":
        return infer(e.body);
      case "and":
      case "or":
        return predicate(...e.items);
      case "if":
        predicate(e.condition);
        return unify(infer(e.then), infer(e.else));
      case "case":
        predicate(...e.arms.map(({ guard }) => guard));
        return [...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])].map(infer).reduce(unify);
      case "unchanged":
      case "enabled":
        infer(e.body);
        return fixed;
      case "box-action":
      case "angle-action":
        infer(e.subscript);
        return predicate(e.action);
      case "temporal":
        e.arguments.forEach(infer);
        return fixed;
      case "unbounded":
        return giveUp();
      default:
        return "body" in e ? this.#binder(e, scope) : this.#data(e, scope);
    }
  }

  #binder(
    e: Extract<Expr, { kind: "forall" | "exists" | "choose" | "filter" | "map" | "function" }>,
    scope: LocalSorts,
  ) {
    if (e.kind === "choose") {
      // it takes the least element, which a permutation would change
      if (e.set !== null) unify(this.infer(e.set, scope), fixed);
      return unify(this.infer(e.body, this.#bind(e.variable, fixed, scope)), fixed);
    }
    const bindings: readonly Binding[] = e.kind === "filter" ? [e.binding] : e.bindings;
    const elements = bindings.map(({ set }) => elementOf(this.infer(set, scope)));
    const inside = bindings.reduce((outer, { variable }, i) => this.#bind(variable, elements[i], outer), scope);
    if (e.kind === "map") return setOf(this.infer(e.body, inside));
    if (e.kind === "function") {
      const mapping = { key: elements.length === 1 ? elements[0] : tupleOf(elements), value: newSort() };
      const self = { ...newSort(), mapping };
      unify(mapping.value, this.infer(e.body, e.self === null ? inside : new Map(inside).set(e.self, self)));
      return self;
    }
    if (e.kind === "exists")
      for (const [i, { variable }] of bindings.entries())
        this.choices.set(variable.id, [...(this.choices.get(variable.id) ?? []), elements[i]]);
    unify(this.infer(e.body, inside), fixed);
    return e.kind === "filter" ? setOf(elements[0]) : fixed;
  }

  #data(e: Extract<Expr, { kind: DataKind }>, scope: LocalSorts): NameSort {
    const infer = (part: Expr): NameSort => this.infer(part, scope);
    const valueAt = (sort: NameSort, key: Expr): NameSort => {
      if (key.kind === "literal" && typeof key.value !== "object") return fieldOf(sort, key.value);
      const mapping = mappingOf(sort);
      unify(mapping.key, infer(key));
      return mapping.value;
    };
    switch (e.kind) {
      case "set": {
        const literals = sortOfLiterals(e.elements.flatMap((one) => (one.kind === "literal" ? [one.value] : [])));
        const others = e.elements.filter(({ kind }) => kind !== "literal");
        return setOf(others.map(infer).reduce(unify, literals));
      }
      case "record":
        return recordOf(e.fields.map(({ name, value }) => [name, infer(value)]));
      case "record-set":
        return setOf(recordOf(e.fields.map(({ name, value }) => [name, elementOf(infer(value))])));
      case "tuple":
        return tupleOf(e.elements.map(infer));
      case "product":
        return setOf(tupleOf(e.factors.map((factor) => elementOf(infer(factor)))));
      case "select":
        return valueAt(infer(e.function), e.argument);
      case "except": {
        const base = infer(e.base);
        for (const { path, at, value } of e.updates) {
          const old = path.reduce(valueAt, base);
          unify(old, this.infer(value, new Map(scope).set(at, old)));
        }
        return base;
      }
      default:
        return absurd(e);
    }
  }

  #builtin({ operator, arguments: args }: Extract<Expr, { kind: "builtin" }>, scope: LocalSorts): NameSort {
    const [first, second] = args;
    const kind = equivariance[operator];
    const readsLevel = operator === "TLCGet" && first.kind === "literal" && first.value === "level";
    if (kind === "random" || (kind === "register" && !readsLevel)) giveUp();
    // the signature of IsABag hides that it compares the values with 0
    const isParametric = kind === "equivariant" && operator !== "IsABag";
    const letters = isParametric ? { a: newSort(), b: newSort() } : { a: fixed, b: fixed };
    const { takes, gives } = builtin(operator);
    for (const [i, operand] of this.#operands(args, scope).entries()) {
      const taken: Taken = takes[i];
      const parameters = taken.kind === "operator" ? taken.takes.map((one) => instanceOf(one, letters)) : [];
      unify(sortOf(operand, parameters), instanceOf(taken.kind === "operator" ? taken.gives : taken, letters));
    }
    if (operator !== ".." || first.kind === "lambda" || second.kind === "lambda") return instanceOf(gives, letters);
    return setOf(newSort(this.#intervalSource(first, second)));
  }

  #operands(args: readonly Argument[], scope: LocalSorts): readonly Operand[] {
    return args.map((one) => (one.kind === "lambda" ? this.#operator(one, scope) : this.infer(one, scope)));
  }

  /** All calls of a recursive definition share their sorts, as do all uses of one without parameters, unless it is a
   *  literal. `scope` is read at each call. */
  #operator({ parameters, body, recursive = false }: Definition, scope: LocalSorts): Operator {
    const call: Operator = (args) =>
      this.infer(body, new Map([...scope, ...parameters.map(({ id }, i) => [id, args[i]] as const)]));
    if (!recursive && (parameters.length > 0 || body.kind === "literal")) return call;
    let shared: { readonly args: readonly NameSort[]; readonly result: NameSort } | null = null;
    return (args) => {
      if (args.some(isOperator)) giveUp();
      const sorts = args.map((one) => sortOf(one));
      if (shared === null) {
        shared = { args: sorts, result: newSort() };
        unify(shared.result, call(sorts));
      }
      for (const [i, sort] of shared.args.entries()) unify(sort, sorts[i]);
      return shared.result;
    };
  }

  #define(definitions: readonly (Definition & { readonly id: LocalId })[], scope: LocalSorts): LocalSorts {
    const inside = new Map(scope);
    for (const definition of definitions) inside.set(definition.id, this.#operator(definition, inside));
    return inside;
  }

  #bind({ id, tuple }: BoundVariable, sort: NameSort, scope: LocalSorts): LocalSorts {
    const inside = new Map(scope).set(id, sort);
    // a pattern tests the domain, also if its names are unused
    for (const i of tuple?.keys() ?? []) fieldOf(sort, i + 1);
    return tuple === null ? inside : this.#define(tuple, inside);
  }
}

type DataKind = "set" | "record" | "record-set" | "tuple" | "product" | "select" | "except";

/** Returns the sort for a part of the signature of a built-in operator. */
function instanceOf(sort: Sort, letters: Readonly<Record<"a" | "b", NameSort>>): NameSort {
  switch (sort.kind) {
    case "letter":
      return letters[sort.letter];
    case "set":
      return setOf(instanceOf(sort.element, letters));
    case "sequence":
      return { ...newSort(), mapping: { key: fixed, value: instanceOf(sort.element, letters) } };
    case "function":
      return { ...newSort(), mapping: { key: instanceOf(sort.key, letters), value: instanceOf(sort.value, letters) } };
    default:
      return fixed;
  }
}
