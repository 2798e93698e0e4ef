// The first-order encoder: an interpreter that evaluates expressions to lifted values (see lifted.ts). Start at
// `#encode`. Operator arguments and LET definitions are bound by name, and encoded where they are used.
import { remember } from "../../src/base/remember.ts";
import { spend, ticks } from "../../src/runtime/index.ts";
import type { Evaluator } from "../../src/semantics/evaluator/index.ts";
import { EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, Binding, DefId, Expr, LocalId, Parameter, VariableId } from "../../src/core/ir/ir.ts";
import { reaches } from "../../src/core/ir/reaches.ts";
import { domainList, exactText, rangeList, type Value } from "../../src/core/value/index.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { choice } from "./choice.ts";
import { exceptValue } from "./except-value.ts";
import { eachFunction } from "./function-cases.ts";
import { functionValue } from "./function-value.ts";
import { onceForEachKey } from "./once-for-each-key.ts";
import { chosenFrom } from "./chosen-subsets.ts";
import { countedQuorums } from "./counted-quorums.ts";
import { enumerated } from "./enumeration.ts";
import { type FreeSet, type ListedQuorums, listedQuorums, mentions } from "./free-sets.ts";
import { isOpaque, liftBuiltin } from "./lift-builtin.ts";
import {
  cases,
  each,
  encodedAt,
  functionOf,
  ground,
  type Lifted,
  type LiftedFunction,
  type LiftedSet,
  listed,
  NotLifted,
  partialCases,
  partialTruthOf,
  same,
  type Single,
  tooLarge,
  truth,
  withKeys,
} from "./lifted.ts";
import { type IntegerConstant, integersAmong, type OpenConstant, setsAmong } from "./open-constants.ts";
import { ScopeCache } from "./scope-cache.ts";
import { foldOfCall } from "./set-recursion.ts";
import { filtered, image, product } from "./sets.ts";
import { truthsUntil } from "./short-circuit.ts";
import type { Vocabulary } from "./sorts.ts";
import { unenumerated } from "./unenumerated.ts";

/** The values of the variables; undefined for one that is not assigned yet. */
export type State = readonly (Lifted | undefined)[];

/** The environment of an expression. If `primed` is set, variables are read from `next`, otherwise from `now`. */
export interface FirstOrderScope {
  readonly locals: ReadonlyMap<LocalId, Bound>;
  readonly now: State;
  readonly next: State;
  readonly primed: boolean;
  /** The number of enclosing applications of recursive operators. Default 0. */
  readonly unfoldings?: number;
}

/** The meaning of a local name: a value, or the closure of an argument or a LET definition. */
type Bound =
  | { readonly kind: "value"; readonly value: Lifted }
  | {
      readonly kind: "expression";
      readonly body: Expr;
      readonly parameters: readonly Parameter[];
      readonly locals: ReadonlyMap<LocalId, Bound>;
      readonly recursiveName?: string;
    };

const mentionsVariable = reaches((e) => e.kind === "variable");

/** The results of `applyBuiltin`, which the queries of a proof share. */
const builtinResults = remember((_: Evaluator) => new Map<string, Value | null>(), new WeakMap());

const noLocals: FirstOrderScope["locals"] = new Map();

/** The maximum number of expressions that are encoded for one query. */
const maxExpressions = 200_000;

/** The maximum depth to which recursion is unfolded. */
const maxUnfoldings = 24;

/** The maximum length of a formula, in characters. */
const maxText = 4_000_000;

/** A longer formula gets a name, instead of being repeated at each use. */
const maxRepeated = 100_000;

/** The subsets of a set with more elements are not enumerated. */
const maxFilteredElements = 12;

/** The reason for each kind of expression that has no encoding. */
export const unsupportedKinds = {
  enabled: "ENABLED is not supported",
  replaced: "ENABLED is not supported",
  temporal: "a temporal formula is not supported",
  unbounded: "a quantifier has no set",
} as const;

/** Encodes expressions in first-order logic, for any value of the open constants. Throws NotLifted for an expression
 *  that this logic cannot express. */
export class Lifter {
  readonly vocabulary: Vocabulary;
  readonly evaluator: Evaluator;
  /** A hypothesis may assume that the sets in its state are finite. */
  readonly hasFiniteStates: boolean;
  readonly hasOpenConstants: boolean;
  readonly #sets: readonly FreeSet[];
  readonly #integers: readonly IntegerConstant[];
  readonly #quorums: readonly ListedQuorums[];
  /** Whether an expression mentions an element of a parameter set, or is too large to be evaluated. */
  readonly #depends: (e: Argument) => boolean;
  readonly #isOver: () => boolean;
  /** The results of `failures`, outside actions. */
  readonly knownFailures = new ScopeCache<Formula>();
  readonly #values = new ScopeCache<Lifted>();
  #expressionCount = 0;

  /** Precondition: the evaluator's program is `withOpenIntegers` of `open`. `isOver` says that the budget is spent. */
  constructor(
    evaluator: Evaluator,
    open: readonly OpenConstant[],
    vocabulary: Vocabulary,
    isOver = (): boolean => false,
    hasFiniteStates = false,
  ) {
    this.hasFiniteStates = hasFiniteStates;
    this.#isOver = isOver;
    const { program } = evaluator;
    this.evaluator = evaluator;
    this.vocabulary = vocabulary;
    this.hasOpenConstants = open.length > 0;
    this.#sets = setsAmong(open);
    this.#integers = integersAmong(open);
    this.#quorums = listedQuorums(program, this.#sets);
    const isLarge = unenumerated(evaluator);
    const elements = new Set(this.#sets.flatMap((s) => s.elements));
    const test = reaches(
      (e) => (e.kind === "literal" && mentions(e.value, elements)) || (e.kind === "builtin" && isOpaque(e)),
    );
    this.#depends = (e) => test(program, e) || isLarge(e);
  }

  /** Returns the formula of a Boolean expression, which is exact wherever `formulaFailures` is false. */
  truth(e: Expr, scope: FirstOrderScope): Formula {
    return encodedAt(e.span, () => partialTruthOf(this.value(e, scope)));
  }

  /** Returns the value of a set expression. `isField` says that it is a field of a record set or a factor of a
   *  product. */
  set(e: Expr, scope: FirstOrderScope, isField = false): LiftedSet {
    return enumerated(this.value(e, scope), this.vocabulary, isField);
  }

  /** Returns the value of an expression, which is exact wherever `failures` is false. */
  value(e: Expr, scope: FirstOrderScope): Lifted {
    return this.#values.get(e, scope, this.vocabulary, () => {
      const value = encodedAt(e.span, () => this.#encode(e, scope));
      // any other value keeps its identity, by which the frame rule and `fieldOfArgument` recognize it
      if (value.kind === "integer" && value.term.length > maxRepeated)
        return { ...value, term: this.bounded(value.term, "Int") };
      const isLong = value.kind === "truth" && value.holds.length > maxRepeated;
      return isLong ? truth(this.bounded(value.holds, "Bool")) : value;
    });
  }

  /** Returns the term, or a name for a very long one, so that nested definitions do not multiply its text. */
  bounded(term: Formula, sort: string): Formula {
    if (term.length > maxText) throw new NotLifted(tooLarge);
    return term.length > maxRepeated ? this.vocabulary.shared(term, sort) : term;
  }

  #encode(e: Expr, scope: FirstOrderScope): Lifted {
    spend(ticks.firstOrderExpr);
    if (++this.#expressionCount > maxExpressions || (this.#expressionCount % 256 === 0 && this.#isOver()))
      throw new NotLifted(tooLarge);
    if (this.isFixed(e)) return ground(this.constant(e));
    switch (e.kind) {
      case "variable":
        return this.#variable(e.variable, scope);
      case "local":
        return this.#local(e.id, [], scope);
      case "apply-local":
        return this.#local(e.id, e.arguments, scope);
      case "apply":
        return (
          this.#parameterSet(e.definition) ??
          foldOfCall(this, e, scope)?.value ??
          this.value(this.evaluator.program.definitions[e.definition].body, this.applied(e, scope))
        );
      case "let":
        return this.value(e.body, this.defined(e.definitions, scope));
      case "prime":
        return this.value(e.body, { ...scope, primed: true });
      case "and":
        return truth(all(truthsUntil(this, e.items, scope, no)));
      case "or":
        return truth(any(truthsUntil(this, e.items, scope, yes)));
      case "exists":
        return truth(this.bind(e.bindings, scope, (inner) => this.truth(e.body, inner)));
      case "forall":
        return truth(not(this.bind(e.bindings, scope, (inner) => not(this.truth(e.body, inner)))));
      case "if":
        return this.#firstMatchingArm([{ guard: e.condition, value: e.then }], e.else, scope);
      case "case":
        return this.#firstMatchingArm(e.arms, e.other, scope);
      case "unchanged":
        return truth(same(this.value(e.body, { ...scope, primed: true }), this.value(e.body, scope)));
      case "box-action":
        return truth(
          any([this.truth(e.action, scope), this.truth({ ...e, kind: "unchanged", body: e.subscript }, scope)]),
        );
      case "angle-action":
        return truth(
          all([this.truth(e.action, scope), not(this.truth({ ...e, kind: "unchanged", body: e.subscript }, scope))]),
        );
      case "set":
        return listed(
          e.elements.map((x) => this.value(x, scope)),
          this.vocabulary.declare,
        );
      case "tuple":
        return withKeys(
          e.elements.map((_, i) => i + 1),
          e.elements.map((x) => this.value(x, scope)),
        );
      case "record":
        return withKeys(
          e.fields.map((f) => f.name),
          e.fields.map((f) => this.value(f.value, scope)),
        );
      case "product":
        return product(
          e.factors.map((_, i) => i + 1),
          e.factors.map((x) => this.set(x, scope, true)),
        );
      case "record-set":
        return product(
          e.fields.map((f) => f.name),
          e.fields.map((f) => this.set(f.value, scope, true)),
        );
      case "select": {
        const key = this.value(e.argument, scope);
        return eachFunction(this.value(e.function, scope), (f) => f.at(key));
      }
      case "except":
        return exceptValue(this, e, scope);
      case "filter":
        return this.#filter(e, scope);
      case "map": {
        const sets = e.bindings.map((b) => this.set(b.set, scope));
        const set = image(sets, (values) => this.value(e.body, this.withValues(e.bindings, values, scope)));
        return { ...set, has: onceForEachKey(this.vocabulary, set.has) };
      }
      case "function":
        return functionValue(this, e, scope);
      case "choose":
        return choice(this, e, scope);
      case "builtin":
        return liftBuiltin(this, e, scope);
      case "literal":
        return this.#literal(e.value);
      default:
        throw new NotLifted(unsupportedKinds[e.kind]);
    }
  }

  #variable(id: VariableId, scope: FirstOrderScope): Lifted {
    const value = (scope.primed ? scope.next : scope.now)[id] ?? this.openInteger(id);
    if (value === null)
      throw new NotLifted(`${this.evaluator.program.variables[id].name} is read before it is constrained`);
    return value;
  }

  /** Returns the value of the open integer, or set of integers, that this variable stands for; null for one of the spec. */
  openInteger(id: VariableId): Lifted | null {
    const index = id - (this.evaluator.program.variables.length - this.#integers.length);
    return index < 0 ? null : this.vocabulary.open.valueOf(this.#integers[index]);
  }

  /** Returns the formula that some elements of the bindings' sets pass `check`. `by` selects the kind of quantifier. */
  bind(
    bindings: readonly Binding[],
    scope: FirstOrderScope,
    check: (inner: FirstOrderScope) => Formula,
    by: "some" | "pick" | "split" | "sample" = "some",
  ): Formula {
    const sets = bindings.map((b) => this.set(b.set, scope));
    const visit = (values: readonly Lifted[]): Formula =>
      values.length === sets.length
        ? check(this.withValues(bindings, values, scope))
        : (sets[values.length][by] ?? sets[values.length].pick)((v) => visit([...values, v]));
    return visit([]);
  }

  /** Whether the expression has the same value in every state, and for all values of the open constants. */
  isFixed(e: Expr): boolean {
    return !this.#depends(e) && this.#isConstant(e);
  }

  readonly #isConstant = (e: Expr): boolean =>
    freeLocals(e).size === 0 && !mentionsVariable(this.evaluator.program, e) && !this.#hasTooManySubsets(e);

  /** Whether the expression filters too many subsets to enumerate, as `{s \in SUBSET (Node \X Node \X Node) : P}`
   *  does. */
  #hasTooManySubsets(e: Expr): boolean {
    const whole = chosenFrom(e);
    const value = whole === null ? null : this.tryConstant(whole);
    return typeof value === "object" && value?.kind === "set" && value.elements.length > maxFilteredElements;
  }

  /** Applies a built-in operator to concrete values; null if that fails. */
  applyBuiltin(e: Extract<Expr, { kind: "builtin" }>, values: readonly Value[]): Value | null {
    const key = `${e.operator} ${values.map(exactText).join(", ")}`;
    const results = builtinResults(this.evaluator);
    const known = results.get(key);
    if (known !== undefined) return known;
    const literals = values.map((value): Expr => ({ kind: "literal", value, span: e.span }));
    const value = this.tryConstant({ ...e, arguments: literals });
    results.set(key, value);
    return value;
  }

  /** The value of a constant expression; null if evaluating it fails. */
  tryConstant(e: Expr): Value | null {
    try {
      return this.evaluator.constant(e);
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  }

  /** Evaluates an expression that `isFixed`. Throws NotLifted if that fails. */
  constant(e: Expr): Value {
    const value = this.tryConstant(e);
    if (value === null) throw new NotLifted("a constant expression cannot be evaluated");
    return value;
  }

  /** Whether the definition is a parameter set or lists its quorums. */
  isParameterSet(definition: DefId): boolean {
    return [...this.#sets, ...this.#quorums].some((set) => set.definition === definition);
  }

  /** Returns the parameter set or the listed quorums that the definition stands for; null for any other definition. */
  #parameterSet(definition: DefId): LiftedSet | null {
    const set = this.#sets.find((s) => s.definition === definition);
    const { open } = this.vocabulary;
    if (set !== undefined) return open.parameterSet(set).set;
    const quorums = this.#quorums.find((q) => q.definition === definition);
    if (quorums === undefined) return null;
    const { name, of, elements } = quorums;
    return open.quorums(open.parameterSet(of), { kind: "listed", definition, name, sets: elements });
  }

  /** Lifts a concrete value, which may contain named elements of the parameter sets. */
  #literal(value: Value): Lifted {
    if (typeof value !== "object" || value.kind === "model") {
      const set = this.#sets.find((s) => s.elements.includes(value));
      return set === undefined ? ground(value) : this.vocabulary.open.named(set, value);
    }
    if (value.kind === "set")
      return listed(
        value.elements.map((v) => this.#literal(v)),
        this.vocabulary.declare,
      );
    const [keys, values] = [domainList(value), rangeList(value)].map((list) => list.map((v) => this.#literal(v)));
    const elements = new Set(this.#sets.flatMap((set) => set.elements));
    if (!domainList(value).some((key) => mentions(key, elements))) return withKeys(domainList(value), values);
    const at = (key: Lifted): Lifted => partialCases(keys.map((k, i) => ({ when: same(key, k), value: values[i] })));
    return { kind: "function", keys: null, domain: listed(keys, this.vocabulary.declare), at };
  }

  /** Returns the scope in which the body of an applied operator is evaluated. */
  applied(e: Extract<Expr, { kind: "apply" }>, scope: FirstOrderScope): FirstOrderScope {
    const { parameters, recursive, name } = this.evaluator.program.definitions[e.definition];
    const locals = this.#arguments(parameters, e.arguments, scope, noLocals);
    return { ...(recursive ? this.unfolded(name, scope) : scope), locals };
  }

  /** Returns the scope for one more unfolding of a recursive definition. Unfolding ends only if constants decide the
   *  recursion's conditions; otherwise this throws NotLifted at the limit. */
  unfolded(name: string, scope: FirstOrderScope): FirstOrderScope {
    const unfoldings = (scope.unfoldings ?? 0) + 1;
    if (unfoldings > maxUnfoldings)
      throw new NotLifted(`the recursion of ${name} is too deep, or depends on the state`);
    return { ...scope, unfoldings };
  }

  /** Returns `outer` with each parameter bound to its argument, as a closure over the caller's locals. */
  #arguments(
    parameters: readonly Parameter[],
    args: readonly Argument[],
    { locals }: FirstOrderScope,
    outer: ReadonlyMap<LocalId, Bound>,
  ): ReadonlyMap<LocalId, Bound> {
    if (parameters.length === 0) return outer;
    const inner = new Map(outer);
    parameters.forEach((p, i) => {
      const arg = args[i];
      const lambdaParameters = arg.kind === "lambda" ? arg.parameters : [];
      inner.set(p.id, {
        kind: "expression",
        body: arg.kind === "lambda" ? arg.body : arg,
        parameters: lambdaParameters,
        locals,
      });
    });
    return inner;
  }

  /** Returns the scope with these LET definitions added. */
  defined(
    definitions: readonly Pick<
      Extract<Expr, { kind: "let" }>["definitions"][number],
      "id" | "parameters" | "body" | "recursive" | "name"
    >[],
    scope: FirstOrderScope,
  ): FirstOrderScope {
    const locals = new Map(scope.locals);
    for (const { id, parameters, body, recursive, name } of definitions) {
      locals.set(id, { kind: "expression", body, parameters, locals, ...(recursive ? { recursiveName: name } : {}) });
    }
    return { ...scope, locals };
  }

  /** Returns the body of a parameter or LET definition, with its scope; null if the local is bound to a value. */
  expansion(
    id: LocalId,
    args: readonly Argument[],
    scope: FirstOrderScope,
  ): { readonly body: Expr; readonly scope: FirstOrderScope } | null {
    const bound = scope.locals.get(id);
    if (bound === undefined) throw new NotLifted("a name has no value here");
    if (bound.kind === "value") return null;
    const outer = bound.recursiveName === undefined ? scope : this.unfolded(bound.recursiveName, scope);
    return {
      body: bound.body,
      scope: { ...outer, locals: this.#arguments(bound.parameters, args, scope, bound.locals) },
    };
  }

  #local(id: LocalId, args: readonly Argument[], scope: FirstOrderScope): Lifted {
    const expansion = this.expansion(id, args, scope);
    if (expansion !== null) return this.value(expansion.body, expansion.scope);
    const bound = scope.locals.get(id);
    if (bound?.kind !== "value") throw new NotLifted("a name has no value here");
    return bound.value;
  }

  /** Returns the scope with the bound variables, and the parts of their tuple patterns, set to these values. */
  withValues(bindings: readonly Binding[], values: readonly Lifted[], scope: FirstOrderScope): FirstOrderScope {
    const locals = new Map(scope.locals);
    bindings.forEach((b, i) => locals.set(b.variable.id, { kind: "value", value: values[i] }));
    const patterns = bindings.flatMap((b, i) => {
      const parts = b.variable.tuple ?? [];
      if (parts.length > 0) each(values[i], (v) => withLength(v, parts.length));
      return parts;
    });
    return patterns.length === 0 ? { ...scope, locals } : this.defined(patterns, { ...scope, locals });
  }

  /** Encodes CASE or IF. As in TLC, the first arm whose guard holds gives the value. */
  #firstMatchingArm(
    arms: readonly { readonly guard: Expr; readonly value: Expr }[],
    other: Expr | null,
    scope: FirstOrderScope,
  ): Lifted {
    const guards = arms.map((arm) => this.truth(arm.guard, scope));
    const before = (i: number): readonly Formula[] => guards.slice(0, i).map(not);
    const branches = arms.map((arm, i) => ({ when: all([...before(i), guards[i]]), value: arm.value }));
    const rest = other === null ? [] : [{ when: all(before(arms.length)), value: other }];
    const possible = [...branches, ...rest].filter(({ when }) => when !== no);
    const merge = other === null ? partialCases : cases;
    return merge(possible.map(({ when, value }) => ({ when, value: this.value(value, scope) })));
  }

  #filter(e: Extract<Expr, { kind: "filter" }>, scope: FirstOrderScope): Lifted {
    const quorums = countedQuorums(this, e, scope);
    if (quorums !== null) return quorums;
    const base = this.set(e.binding.set, scope);
    const passes = (v: Lifted): Formula => this.truth(e.body, this.withValues([e.binding], [v], scope));
    const set = filtered(base, passes);
    const { bounds } = base;
    const size = (): Formula | undefined =>
      bounds && this.vocabulary.auxiliaries.count(bounds.low, bounds.high, (term) => passes({ kind: "integer", term }));
    return { ...set, arbitrary: base.arbitrary, size };
  }
}

/** Returns the value as a function. Throws NotLifted if it is not one. */
export function asFunction(v: Single): LiftedFunction {
  const f = functionOf(v);
  if (f === null) throw new NotLifted("a non-function value is applied");
  return f;
}

/** Returns the value if it matches a tuple pattern of this length. Throws NotLifted otherwise. */
function withLength(v: Single, length: number): Lifted {
  const { keys } = asFunction(v);
  if (keys?.length !== length || keys.some((key, i) => key !== i + 1))
    throw new NotLifted("a value may not match a tuple pattern");
  return v;
}
