// Splits Next and the checks into instances, the units that learned steps cache separately. For example,
// `\E p \in {1, 2} : Send(p) \/ Receive(p)` has four. A smaller instance reads less of the state, so its cached results
// apply to more states. `layout.ts` divides the state into parts, such as the elements of a function.
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Argument, BoundVariable, Definition, Expr, LocalId } from "../../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { substitute } from "../../../../core/ir/substitute.ts";
import { throughNames } from "../../../../core/ir/through-names.ts";
import { setOfSorted } from "../../../../core/value/construct.ts";
import type { Value } from "../../../../core/value/value.ts";
import { Asymmetry, EvaluationError, type Evaluator } from "../../../../semantics/evaluator/index.ts";
import { abandonAfter, ticksPerSecond, tuning } from "../../../../runtime/index.ts";
import { areEqual, type Part } from "./layout.ts";

/** A disjunct of Next or a conjunct of a check, without free locals, and the innermost definition around it. */
export interface Instance {
  readonly expr: Expr;
  readonly within: Definition | null;
}

/** The context of an expression: the values of its locals, the enclosing definition, and the number of instances that
 *  the enclosing quantifiers create. */
interface InstanceScope {
  readonly bound: readonly { readonly variable: BoundVariable; readonly value: Value }[];
  readonly within: Definition | null;
  readonly copies: number;
}

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/**
 * Splits pure formulas through definitions and through quantifiers over small constant sets. The instances of Next find
 * the same successors in the same order. If all instances of a check are TRUE, so is the check.
 */
export class InstanceSplitter {
  readonly #evaluator: Evaluator;
  readonly #variables: readonly Part[];

  constructor(evaluator: Evaluator, variables: readonly Part[]) {
    this.#evaluator = evaluator;
    this.#variables = variables;
  }

  /** Returns the disjuncts of an action ("or"), or the conjuncts of a check ("and"). */
  split(e: Expr, junction: "or" | "and"): readonly Instance[] {
    return this.#split(e, junction, { bound: [], within: null, copies: 1 });
  }

  #split(e: Expr, junction: "or" | "and", scope: InstanceScope): readonly Instance[] {
    const quantifier = junction === "or" ? "exists" : "forall";
    const splitEach = (parts: readonly Expr[]): readonly Instance[] =>
      parts.flatMap((x) => this.#split(x, junction, scope));
    if (e.kind === junction) return splitEach(e.items);
    const inner =
      e.kind === quantifier ? this.#splitQuantifier(e, scope) : e.kind === "apply" ? this.#unfold(e, scope) : null;
    if (inner !== null) return inner.scopes.flatMap((each) => this.#split(inner.body, junction, each));
    const elements = junction === "and" ? this.#splitMembership(e, scope) : null;
    if (elements !== null) return splitEach(elements);
    // The expression cannot be split further. Its locals are bound by a quantifier over singletons: substituting the
    // values would make constants of subexpressions, which are evaluated by other rules.
    const bindings = scope.bound
      .filter(({ variable }) => freeLocals(e).has(variable.id))
      .map(({ variable, value }) => ({ variable, set: literal(setOfSorted([value]), e) }));
    return [
      { expr: bindings.length === 0 ? e : { kind: quantifier, bindings, body: e, span: e.span }, within: scope.within },
    ];
  }

  /** Splits a quantifier by its last variable, which changes slowest; null if it cannot be split. */
  #splitQuantifier(
    e: Quantifier,
    scope: InstanceScope,
  ): { readonly body: Expr; readonly scopes: readonly InstanceScope[] } | null {
    const sets = e.bindings.map(({ variable, set }) =>
      variable.tuple === null ? this.#constantValue(set, scope) : undefined,
    );
    const set = sets.at(-1);
    // every set is evaluated, and may fail, even if another one is empty
    if (!sets.every(isSet) || !isSet(set)) return null;
    const copies = scope.copies * set.elements.length;
    if (copies > tuning.learning.maxCopies) return null;
    const { variable } = e.bindings[e.bindings.length - 1];
    return {
      body: e.bindings.length === 1 ? e.body : { ...e, bindings: e.bindings.slice(0, -1) },
      scopes: set.elements.map((value) => ({ ...scope, copies, bound: [...scope.bound, { variable, value }] })),
    };
  }

  /** Unfolds a definition with constant arguments. Returns null if nothing in it can be split, so that its code stays
   *  shared. */
  #unfold(
    e: Extract<Expr, { kind: "apply" }>,
    scope: InstanceScope,
  ): { readonly body: Expr; readonly scopes: readonly InstanceScope[] } | null {
    const within = this.#evaluator.program.definitions[e.definition];
    if (within.recursive || !["or", "and", "exists", "forall", "apply", "builtin"].includes(within.body.kind))
      return null;
    const bound: InstanceScope["bound"][number][] = [];
    for (const [i, { id, name }] of within.parameters.entries()) {
      const value = this.#constantValue(e.arguments[i], scope);
      if (value === undefined || !this.#actsAsValue(e.arguments[i], value)) return null;
      bound.push({ variable: { id, name, tuple: null }, value });
    }
    const mayHaveDisjuncts = ["or", "exists", "apply"].includes(within.body.kind);
    if (!mayHaveDisjuncts && mentionsPrime(this.#evaluator.program, e)) return null;
    return { body: within.body, scopes: [{ bound, within, copies: scope.copies }] };
  }

  /**
   * Whether a constant argument behaves like its value. A formula may branch in an action, and a lazy set or function
   * has other errors than a listed one.
   */
  #actsAsValue(argument: Argument, value: Value): boolean {
    if (argument.kind === "lambda") return false;
    if (typeof value === "object" ? value.kind === "model" : typeof value !== "boolean") return true;
    const { kind } = throughNames(this.#evaluator.program, argument);
    return ["literal", "local", "set", "tuple", "record"].includes(kind);
  }

  /**
   * Splits `f \in [S -> T]` and `r \in [a : T]`, where the layout splits the function by the same domain. A test of one
   * element need not build T, so T must be constant: an error in building it has then ended the search at its start.
   */
  #splitMembership(e: Expr, scope: InstanceScope): readonly Expr[] | null {
    if (e.kind !== "builtin" || e.operator !== "\\in") return null;
    const [f, given] = e.arguments;
    const { program } = this.#evaluator;
    if (f.kind === "lambda" || given.kind === "lambda" || mentionedVariables(program, given).size > 0) return null;
    const keys = this.#partOf(f, scope)?.children.map(({ key }) => key) ?? [];
    const ranges = keys.length === 0 ? null : this.#rangesOf(throughNames(program, given), keys, scope);
    if (ranges === null) return null;
    const { span } = e;
    const domain: Expr = { kind: "builtin", operator: "DOMAIN", arguments: [f], span };
    return [
      { kind: "builtin", operator: "=", arguments: [domain, literal(setOfSorted(keys), e)], span },
      ...keys.map(
        (key, i): Expr => ({
          ...e,
          arguments: [{ kind: "select", function: f, argument: literal(key, e), span }, ranges[i]],
        }),
      ),
    ];
  }

  /** Returns the set for each key, if `set` is a set of functions with exactly these keys. */
  #rangesOf(set: Expr, keys: readonly Value[], scope: InstanceScope): readonly Argument[] | null {
    if (set.kind === "record-set") {
      const fields = set.fields.toSorted((a, b) => (a.name < b.name ? -1 : 1));
      const names = fields.map(({ name }) => name);
      return areEqual(names, keys) ? fields.map(({ value }) => value) : null;
    }
    if (set.kind !== "builtin" || set.operator !== "->") return null;
    const domain = this.#constantValue(set.arguments[0], scope);
    return isSet(domain) && areEqual(domain.elements, keys) ? keys.map(() => set.arguments[1]) : null;
  }

  /** Returns the part of the layout that a variable, or a path of constant keys into one, denotes. */
  #partOf(given: Expr, scope: InstanceScope): Part | undefined {
    const e = throughNames(this.#evaluator.program, given);
    if (e.kind === "variable") return this.#variables[e.variable];
    if (e.kind !== "select") return undefined;
    const wanted = this.#constantValue(e.argument, scope);
    if (wanted === undefined) return undefined;
    return this.#partOf(e.function, scope)?.children.find(({ key }) => areEqual([key], [wanted]));
  }

  /** Returns the value of a constant expression; undefined if it is not constant, is too costly, or fails. */
  #constantValue(e: Argument, { bound }: InstanceScope): Value | undefined {
    if (e.kind === "lambda") return undefined;
    const closed = substitute(
      e,
      new Map<LocalId, Expr>(bound.map(({ variable, value }) => [variable.id, literal(value, e)])),
    );
    if (closed.kind === "literal") return closed.value;
    const { program } = this.#evaluator;
    if (freeLocals(closed).size > 0 || mentionedVariables(program, closed).size > 0 || mentionsPrime(program, closed))
      return undefined;
    try {
      return abandonAfter(tuning.learning.constantTicks / ticksPerSecond, () => this.#evaluator.constant(closed));
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof Asymmetry) return undefined;
      throw error;
    }
  }
}

const literal = (value: Value, { span }: Expr): Expr => ({ kind: "literal", value, span });

const isSet = (value: Value | undefined): value is Extract<Value, { kind: "set" }> =>
  typeof value === "object" && value.kind === "set";
