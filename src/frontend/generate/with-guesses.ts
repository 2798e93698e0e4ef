import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, DefId, Definition, Expr, LocalDefinition, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { levelOf } from "../lower/levels.ts";
import { emptinessOf } from "./emptiness-of.ts";
import {
  branches,
  isGuess,
  isLinearParameter,
  isStrictIn,
  isStrictParameter,
  mayGuess,
  mentions,
  operands,
} from "./guess-uses.ts";

/**
 * Returns the problem with `Guess(S)` as a nondeterministic choice in Init, Next and the actions of fairness
 * conditions: `x' = Guess(S) + 1` becomes `\E g \in S : x' = g + 1`.
 *
 * A Guess is replaced only if it occurs positively, and is evaluated once per evaluation of the formula that gets the
 * quantifier. Any other Guess remains, and evaluating it is unsupported. The definitions that lead to a Guess are
 * copied, so checks, negations and ENABLED still see the originals.
 */
export function withGuesses(problem: Problem): Problem {
  const { program, init, next, fairness } = problem;
  if (init === null || next === null || ![init, next].some((e) => mayGuess(program, e))) return problem;
  const guesses = new GuessRewriter(program, localLimit(program, [init, next, ...fairness]));
  return {
    ...problem,
    init: guesses.formula(init),
    next: guesses.formula(next),
    fairness: fairness.map((e) => guesses.formula(e)),
    program: { ...program, definitions: guesses.definitions },
  };
}

type Of<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/** Applies `change` to those children of `e` that are in `parts`. */
const withParts = (e: Expr, parts: readonly Expr[], change: (part: Expr) => Expr): Expr =>
  mapParts(e, (part) => (parts.includes(part) ? change(part) : part));

/** Whether an expression primes a local, which would evaluate a LET definition again in the next state. */
const primesLocal = reaches((e) => (e.kind === "prime" || e.kind === "unchanged") && freeLocals(e).size > 0);

/**
 * Moves each Guess out to the nearest enclosing formula, where it becomes an \E. There are two translations: `formula`
 * rewrites a formula, and `#values` turns an expression into the set of values that it can have.
 *
 * Throughout, `isStrict` says that the original would always evaluate the expression. If it might not, the set of its
 * values is still computed, so this must not fail.
 */
class GuessRewriter {
  readonly definitions: Definition[];
  readonly #program: Program;
  /** The id of each definition's copy, for each of the two translations. */
  readonly #copies = { formula: new Map<DefId, DefId>(), values: new Map<DefId, DefId>() };
  /** The LET definitions seen so far that contain a Guess and may be formulas. */
  readonly #guessingLocals = new Map<LocalId, LocalDefinition>();
  /** Each kind of copy has its own range of this many local ids; fresh ids come after those. */
  readonly #idRangeSize: number;
  #nextLocalId: number;

  constructor(program: Program, idRangeSize: number) {
    this.#program = program;
    this.definitions = [...program.definitions];
    this.#idRangeSize = idRangeSize;
    this.#nextLocalId = 3 * idRangeSize; // after the ranges of the originals and of both kinds of copy
  }

  /** Returns `e`, which must be in a positive position, with its guesses turned into quantifiers. */
  formula(e: Expr): Expr {
    if (!this.#mayGuess(e) && !this.#usesGuessingLocal(e)) return e;
    const inside = (parts: readonly Expr[]): Expr => withParts(e, parts, (part) => this.formula(part));
    if (e.kind === "let") return this.#let(e);
    if (e.kind === "local" || e.kind === "apply-local") return this.#inlineLocal(e);
    if (e.kind === "exists" || e.kind === "forall") return inside([e.body]);
    if (e.kind === "box-action" || e.kind === "angle-action") return inside([e.action]);
    if (e.kind === "temporal" && e.operator.endsWith("fairness")) {
      const [subscript, action, enabled] = e.arguments;
      return { ...e, arguments: [subscript, this.formula(action), mapParts(enabled, (part) => this.formula(part))] };
    }
    if (e.kind === "builtin" && e.operator === "=>" && e.arguments[1].kind !== "lambda")
      return inside([e.arguments[1]]);
    if (branches(e).length > 0) return inside(branches(e));
    // an atomic formula, such as an equation, gets the quantifier for the guesses in its operands
    const bindings: Binding[] = [];
    const atom = this.#withHoistedParts(e, bindings);
    const body = atom.kind === "apply" ? this.#callOfCopy(atom, "formula") : atom;
    return bindings.length === 0 ? body : { kind: "exists", bindings, body, span: e.span };
  }

  #mayGuess(e: Expr): boolean {
    return mayGuess(this.#program, e);
  }

  #usesGuessingLocal(e: Expr): boolean {
    return [...freeLocals(e).keys()].some((id) => this.#guessingLocals.has(id));
  }

  /** Rewrites a LET. A definition without parameters has one value for all its uses, so it is guessed once. */
  #let(e: Of<"let">): Expr {
    const [first, ...rest] = e.definitions;
    if (e.definitions.some((d) => d.recursive)) return { ...e, body: this.formula(e.body) };
    const body: Expr = rest.length === 0 ? e.body : { ...e, definitions: rest };
    // a value is chosen here; a formula or an operator is remembered, and is inlined at each use
    if (this.#mayGuess(first.body)) {
      const isValue = first.parameters.length === 0 && !this.#isFormula(first.body);
      const isPrimed = isValue && !this.#isConstant(first.body) && primesLocal(this.#program, body);
      if (isValue && !isPrimed) return this.#chooseLet(first, body);
      if (!isValue) this.#guessingLocals.set(first.id, first);
    } else if (this.#usesGuessingLocal(first.body)) this.#guessingLocals.set(first.id, first);
    return { ...e, definitions: [first], body: this.formula(body) };
  }

  /** Whether the syntax of `e` shows that it is Boolean, so that it can hold the quantifier itself. */
  #isFormula(e: Expr): boolean {
    if (e.kind === "apply") {
      const { body, recursive } = this.definitions[e.definition];
      return !recursive && this.#isFormula(body);
    }
    if (e.kind === "builtin") return ["=", "\\in", "=>"].includes(e.operator);
    return ["and", "or", "exists", "forall"].includes(e.kind) || branches(e).some((part) => this.#isFormula(part));
  }

  /** Replaces a use of a LET formula that guesses by its rewritten body, so that each use guesses separately. */
  #inlineLocal(e: Of<"local" | "apply-local">): Expr {
    const definition = this.#guessingLocals.get(e.id);
    const given = e.kind === "local" ? [] : e.arguments;
    const values = given.filter((argument) => argument.kind !== "lambda");
    if (definition === undefined || values.length < given.length || this.#mayGuess(e)) return e;
    const body = this.formula(definition.body);
    const definitions = definition.parameters.map(
      ({ id, name }, i): LocalDefinition => ({ ...definition, id, name, parameters: [], body: values[i] }),
    );
    return definitions.length === 0 ? body : { kind: "let", definitions, body, span: e.span };
  }

  /**
   * Rewrites `LET d IN e`, making the choice as late as possible: a guard before the first use may exclude an empty
   * set.
   */
  #chooseLet(d: LocalDefinition, e: Expr): Expr {
    const uses = children(e).filter((part) => mentions(part, d.id));
    if (!mentions(e, d.id)) return this.formula(e);
    const { span } = e;
    if (e.kind === "and" && uses[0] !== e.items[0]) {
      const first = e.items.findIndex((item) => mentions(item, d.id));
      const guards = e.items.slice(0, first).map((item) => this.formula(item));
      return { ...e, items: [...guards, this.#chooseLet(d, { ...e, items: e.items.slice(first) })] };
    }
    const parts = e.kind === "exists" ? [e.body] : branches(e);
    const isPlainLet = e.kind !== "let" || !e.definitions.some(({ body }) => this.#mayGuess(body));
    const isOnlyInParts = uses.length > 0 && uses.every((use) => parts.some((part) => part === use));
    // two conjuncts must share one choice, whereas disjuncts and branches can each make their own
    const isShared = e.kind === "and" && uses.length > 1;
    if (isOnlyInParts && isPlainLet && !isShared) return withParts(e, parts, (part) => this.#chooseLet(d, part));
    const set = this.#values(d.body, isStrictIn(this.#program, e, d.id));
    const body = this.formula(e);
    if (set === null) return { kind: "let", definitions: [d], body, span };
    return { kind: "exists", bindings: [{ variable: { id: d.id, name: d.name, tuple: null }, set }], body, span };
  }

  /**
   * Replaces each guess among the operands and arguments of `e` by a fresh local, and adds its binding to `bindings`.
   */
  #withHoistedParts(e: Expr, bindings: Binding[], isStrict = true): Expr {
    if (e.kind !== "apply") {
      const parts = operands(e);
      const atSigns = e.kind === "except" ? e.updates.map(({ at }) => at) : [];
      return mapParts(e, (part) => {
        if (!parts.includes(part)) return part;
        const own: Binding[] = [];
        const hoisted = this.#hoist(part, own, isStrict);
        // a set that mentions the @ of an EXCEPT cannot move out of it
        if (own.some(({ set }) => atSigns.some((at) => mentions(set, at)))) return part;
        bindings.push(...own);
        return hoisted;
      });
    }
    const definition = this.definitions[e.definition];
    const given = e.arguments.map((argument, i) => {
      if (argument.kind === "lambda" || !this.#mayGuess(argument)) return argument;
      if (!isLinearParameter(this.#program, definition, i)) return argument;
      return this.#hoist(argument, bindings, isStrict && isStrictParameter(this.#program, definition, i));
    });
    return { ...e, arguments: given };
  }

  /** Returns `e` without its guesses, where possible, and adds the bindings that choose their values to `bindings`. */
  #hoist(e: Expr, bindings: Binding[], isStrict: boolean): Expr {
    if (!this.#mayGuess(e) || this.#isFormula(e)) return e;
    if (this.#isOperation(e)) return this.#withHoistedParts(e, bindings, isStrict);
    const set = this.#values(e, isStrict);
    if (set === null) return e;
    const variable = { id: this.#fresh(), name: "guess", tuple: null };
    bindings.push({ variable, set });
    return { kind: "local", id: variable.id, name: variable.name, span: e.span };
  }

  /** Whether `e` can guess only in its operands. */
  #isOperation(e: Expr): boolean {
    if (e.kind !== "apply") return operands(e).length > 0;
    const definition = this.definitions[e.definition];
    return !isGuess(definition) && !this.#mayGuess(definition.body);
  }

  /** Returns the set of possible values of `e`; null if it is unknown. */
  #values(e: Expr, isStrict: boolean): Expr | null {
    const { span } = e;
    if (e.kind === "apply" && isGuess(this.definitions[e.definition])) {
      const [set] = e.arguments;
      if (set.kind === "lambda" || !(isStrict || set.kind === "variable" || this.#isConstant(set))) return null;
      return this.#nonEmpty(set, e, isStrict);
    }
    if (this.#isOperation(e)) {
      const bindings: Binding[] = [];
      const body = this.#withHoistedParts(e, bindings, isStrict);
      return bindings.length === 0 ? null : { kind: "map", bindings, body, span };
    }
    if (!isStrict && !this.#isConstant(e)) return null;
    if (e.kind === "if" || e.kind === "case" || e.kind === "let")
      return withParts(e, branches(e), (part) => this.#valuesOrSingleton(part));
    if (e.kind !== "apply") return null;
    const { recursive, parameters, level } = this.definitions[e.definition];
    // a constant has one value in all states
    return recursive || (parameters.length === 0 && level === 0) ? null : this.#callOfCopy(e, "values");
  }

  #valuesOrSingleton(e: Expr): Expr {
    const values = this.#mayGuess(e) && !this.#isFormula(e) ? this.#values(e, true) : null;
    return values ?? { kind: "set", elements: [e], span: e.span };
  }

  /** Returns `set`, guarded against being empty. Apalache guesses an arbitrary value from the empty set, so the step
   *  must not be disabled: it fails as CHOOSE does, or is unsupported if the value may be unused. */
  #nonEmpty(set: Expr, { span }: Expr, isStrict: boolean): Expr {
    const condition = emptinessOf(this.#program, set);
    if (condition === null) return set;
    const variable = { id: this.#fresh(), name: "x", tuple: null };
    const reason: Expr = { kind: "literal", value: "Guess, applied to an empty set,", span };
    const failure: Expr = isStrict
      ? { kind: "choose", variable, set, body: { kind: "literal", value: true, span }, span }
      : { kind: "builtin", operator: "NotSupported", arguments: [reason], span };
    return { kind: "if", condition, then: { kind: "set", elements: [failure], span }, else: set, span };
  }

  /** Returns a call of a copy of the definition, whose body is the rewritten formula or the set of its values. */
  #callOfCopy(e: Of<"apply">, kind: "formula" | "values"): Expr {
    const original = this.definitions[e.definition];
    if (isGuess(original) || !this.#mayGuess(original.body)) return e;
    const known = this.#copies[kind].get(original.id);
    if (known !== undefined) return { ...e, definition: known };
    const id = (this.definitions.push(original) - 1) as DefId; // ids are indices
    this.#copies[kind].set(original.id, id);
    const offset = (kind === "formula" ? 1 : 2) * this.#idRangeSize;
    const { parameters, body } = shiftLocals({ parameters: original.parameters, body: original.body }, offset);
    const rewritten = kind === "formula" ? this.formula(body) : this.#valuesOrSingleton(body);
    this.definitions[id] = { ...original, id, parameters, body: rewritten };
    return { ...e, definition: id };
  }

  #isConstant(e: Expr): boolean {
    return freeLocals(e).size === 0 && levelOf(this.#program, e) === 0;
  }

  #fresh(): LocalId {
    return this.#nextLocalId++ as LocalId; // an unused id
  }
}
