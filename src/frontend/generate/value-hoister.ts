// Replaces each call of a choice operator in a value by a fresh variable, and collects the bindings `variable \in set`
// in `choices`, so that the caller can put `\E` around the enclosing formula.
import { bind, call, conditional, literal, local, select } from "../../core/ir/build.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type {
  Argument,
  Binding,
  BoundVariable,
  Definition,
  Expr,
  LocalDefinition,
  LocalId,
  Program,
} from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { shiftLocals } from "../../core/ir/shift-locals.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { levelOf } from "../lower/levels.ts";
import type { ChoiceRules } from "./choice-rules.ts";
import {
  isFormula,
  isLinearIn,
  isStrictIn,
  isStrictParameter,
  mentions,
  strictParts,
  takesOneValue,
} from "./local-uses.ts";

export type Of<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/** `isTotal`: the set is known to have a value wherever it is evaluated. */
export type Choice = Binding & { readonly isTotal: boolean };

/** A set that is never empty, for a choice whose value is not used. */
export const unused: Expr = { kind: "set", elements: [literal(0)], span: literal(0).span };

const primesLocal = reaches((e) => (e.kind === "prime" || e.kind === "unchanged") && freeLocals(e).size > 0);

const mentionsAny = (e: Expr, ids: readonly { readonly id: LocalId }[]): boolean =>
  ids.some(({ id }) => mentions(e, id));

/**
 * A choice is replaced only if it is evaluated in the same state as the whole value, once for each element of the finite
 * sets around it. Any other choice stays.
 */
export class ValueHoister {
  /** The variables that stand for choices. */
  readonly chosen = new Set<LocalId>();
  /** Whether a LET definition or an argument got one value for all its uses. */
  hasShared = false;
  /** Whether a hoisted set may be evaluated where its choice is not, so that an error in it may be spurious. */
  isEager = false;
  readonly #program: Program;
  readonly #rules: ChoiceRules;
  readonly #isInlined: boolean;
  /** The LET definitions that stand for the arguments of inlined calls. */
  readonly #arguments = new Set<LocalId>();
  /** Each copy of a definition has its own range of this many locals. */
  readonly #range: number;
  #nextId: number;

  constructor(program: Program, rules: ChoiceRules, range: number) {
    this.#program = program;
    this.#rules = rules;
    this.#isInlined = rules.sharing === "inlined";
    this.#range = range;
    this.#nextId = range;
  }

  /** Returns a variable whose number no local has. */
  readonly fresh = (): BoundVariable => ({ id: this.#nextId++ as LocalId, name: this.#rules.name, tuple: null });

  /** Returns a variable for a choice. */
  choice(): BoundVariable {
    const variable = this.fresh();
    this.chosen.add(variable.id);
    return variable;
  }

  mayChoose(e: Expr): boolean {
    return this.#rules.mayChoose(this.#program, e);
  }

  /** Returns `e` without its choices; `choices` gets their variables, each after those that its set mentions. */
  value(e: Expr, choices: Choice[]): Expr {
    if (!this.mayChoose(e)) return e;
    if (this.#rules.isChoice(e, this.#program)) return this.#replaced(e, choices);
    switch (e.kind) {
      case "builtin":
        // TLCEval keeps the value of a constant
        return e.operator === "TLCEval" || e.operator === "\\cdot" ? e : this.#operands(e, choices);
      case "set":
      case "tuple":
      case "record":
      case "record-set":
      case "product":
      case "select":
      case "except":
      case "and":
      case "or":
        return this.#operands(e, choices);
      case "if":
      case "case":
        return this.#branches(this.conditions(e, choices), choices);
      case "let":
        return this.#let(e, choices);
      case "apply": {
        const kept = this.mayChoose(this.#program.definitions[e.definition].body) ? null : this.called(e, choices);
        const inlined = kept === null ? this.inlined(e) : null;
        return inlined === null ? (kept ?? e) : this.value(inlined, choices);
      }
      case "function":
      case "map":
      case "forall":
      case "exists": {
        if (e.kind === "function" && e.self !== null) return e;
        const bindings = e.bindings.map((b) => ({ ...b, set: this.value(b.set, choices) }));
        return { ...e, bindings, body: this.#underBindings(e, bindings, choices) };
      }
      case "choose":
        return e.set === null ? e : { ...e, set: this.value(e.set, choices) };
      case "filter": {
        const binding = { ...e.binding, set: this.value(e.binding.set, choices) };
        return { ...e, binding, body: this.#underBindings(e, [binding], choices) };
      }
      default:
        return e;
    }
  }

  /** Hoists the choices in the conditions of an IF or a CASE. */
  conditions(e: Of<"if" | "case">, choices: Choice[]): Of<"if" | "case"> {
    if (e.kind === "if") return { ...e, condition: this.value(e.condition, choices) };
    const guard = (part: Expr, i: number): Expr =>
      i === 0 ? this.value(part, choices) : (this.#early(part, false, choices) ?? part);
    return { ...e, arms: e.arms.map((arm, i) => ({ ...arm, guard: guard(arm.guard, i) })) };
  }

  /** Returns the parameters and the body of a definition, with fresh locals. */
  copy({ parameters, body }: Definition): Pick<Definition, "parameters" | "body"> {
    this.#nextId += this.#range;
    return shiftLocals({ parameters, body }, this.#nextId - this.#range);
  }

  /** Whether `e` names a constant that has one value in all states, which no choice of a step can express. */
  isFixed(e: Of<"apply">): boolean {
    const { level } = this.#program.definitions[e.definition];
    return !this.#isInlined && level === 0 && e.arguments.length === 0 && e.anew !== true;
  }

  /** Returns the call with one value for each argument; null if an argument chooses at each use. */
  called(e: Of<"apply">, choices: Choice[]): Of<"apply"> | null {
    const program = this.#program;
    const definition = program.definitions[e.definition];
    const inner: Choice[] = [];
    const given = e.arguments.map((argument, i) => {
      if (argument.kind === "lambda" || !this.mayChoose(argument)) return argument;
      if (!this.#isShared(argument) || (this.#isInlined && !takesOneValue(program, definition, i))) return null;
      return this.#shared(argument, definition.body, isStrictParameter(program, definition, i), inner);
    });
    if (!given.every((argument) => argument !== null)) return null;
    choices.push(...inner);
    return { ...e, arguments: given };
  }

  /** Returns the body of the applied operator, in a LET for its arguments; null if that is not possible. */
  inlined(e: Of<"apply">): Expr | null {
    const definition = this.#program.definitions[e.definition];
    return definition.recursive || this.isFixed(e) ? null : this.#applied(this.copy(definition), e);
  }

  /** Whether a LET definition chooses one value for all its uses in `scope`. */
  isShared({ id, parameters, body }: LocalDefinition, scope: Expr): boolean {
    const isByName = parameters.length > 0 || (this.#isInlined && this.#arguments.has(id));
    if (isByName || !this.mayChoose(body)) return false;
    // a formula with one use holds its quantifier itself
    return this.#isShared(body) || (this.#isInlined && !isLinearIn(this.#program, scope, id));
  }

  /** Rewrites `LET d IN body`. `inside` hoists the choices of the body. */
  defined(d: LocalDefinition, body: Expr, choices: Choice[], inside: (body: Expr) => Expr): Expr {
    const around = (value: Expr): Expr => {
      return { kind: "let", definitions: [{ ...d, body: value }], body: inside(body), span: body.span };
    };
    const chooses = this.mayChoose(d.body) || this.#passesChoice(body, d.id);
    if (!chooses || !mentions(body, d.id)) return around(d.body);
    if (!this.isShared(d, body)) return inside(this.#expanded(d, body));
    const inner: Choice[] = [];
    const value = this.#shared(d.body, body, isStrictIn(this.#program, body, d.id), inner);
    if (value === null) return around(d.body);
    const name = inner.length === 1 && this.#isInlined ? { name: d.name } : {};
    choices.push(...inner.map((choice) => ({ ...choice, variable: { ...choice.variable, ...name } })));
    return around(value);
  }

  /** Whether `e` calls the LET operator `id` with an argument that chooses. */
  #passesChoice(e: Argument, id: LocalId): boolean {
    if (!mentions(e, id) || !this.#rules.mayChoose(this.#program, e)) return false;
    return (e.kind === "apply-local" && e.id === id) || children(e).some((part) => this.#passesChoice(part, id));
  }

  #isShared(e: Expr): boolean {
    return this.#isInlined ? !isFormula(this.#program, e) : this.#rules.sharing === "once";
  }

  /** Hoists the choices of a value that `scope` uses by name. Null if a prime there would choose from another set. */
  #shared(e: Expr, scope: Expr, isStrict: boolean, choices: Choice[]): Expr | null {
    const inner: Choice[] = [];
    const value = this.#early(e, isStrict, inner);
    const isStatic = ({ set, isTotal }: Choice): boolean =>
      this.#isInlined && levelOf(this.#program, set) === 0 && (isTotal || freeLocals(set).size === 0);
    if (!inner.every(isStatic) && primesLocal(this.#program, scope)) return null;
    this.hasShared ||= inner.length > 0;
    choices.push(...inner);
    return value;
  }

  /** Hoists the choices of a part that is evaluated later, or unless `isStrict` not at all. Null if they must stay. */
  #early(e: Expr, isStrict: boolean, choices: Choice[]): Expr | null {
    const inner: Choice[] = [];
    const value = this.value(e, inner);
    if (this.#isInlined && !isStrict && inner.some((choice) => this.#mayFail(choice))) return null;
    this.isEager ||= inner.length > 0;
    choices.push(...inner);
    return value;
  }

  #mayFail({ set, isTotal }: Choice): boolean {
    return !isTotal && !this.#isPlain(set);
  }

  /** Whether `e` is a constant or a variable, or only selects among such. */
  #isPlain(e: Expr): boolean {
    if (e.kind === "if") return [e.condition, e.then, e.else].every((part) => this.#isPlain(part));
    if (e.kind === "builtin" && e.operator === "=" && e.arguments[1].kind === "set" && e.arguments[0].kind !== "lambda")
      return this.#isPlain(e.arguments[0]) && this.#isPlain(e.arguments[1]);
    if (throughNames(this.#program, e).kind === "variable") return true;
    return freeLocals(e).size === 0 && levelOf(this.#program, e) === 0;
  }

  #replaced(e: Expr, choices: Choice[]): Expr {
    const rewritten = mapParts(e, (part) => this.value(part, choices));
    const variable = this.fresh();
    const replacement = this.#rules.replace(rewritten, variable, this.fresh);
    if (replacement === null) return rewritten;
    this.chosen.add(variable.id);
    choices.push({ variable, set: replacement.set, isTotal: this.#rules.isTotal === true });
    return replacement.value;
  }

  /** A choice in a lambda stays, as does one whose set mentions the `@` of an EXCEPT. */
  #operands(e: Expr, choices: Choice[]): Expr {
    const strict = strictParts(e);
    const atSymbols = e.kind === "except" ? e.updates.map(({ at }) => ({ id: at })) : [];
    return mapParts(e, (part) => {
      if (e.kind === "builtin" && !e.arguments.includes(part)) return part;
      const inner: Choice[] = [];
      const isStrict = strict.includes(part);
      const value = isStrict && e.kind !== "except" ? this.value(part, inner) : this.#early(part, isStrict, inner);
      if (value === null || inner.some(({ set }) => mentionsAny(set, atSymbols))) return part;
      choices.push(...inner);
      return value;
    });
  }

  /** Hoists the choices of each branch. Their sets are a dummy where the branch is not taken. */
  #branches(e: Of<"if" | "case">, choices: Choice[]): Expr {
    const withBranches = (change: (branch: Expr, i: number) => Expr, other: Expr | null = null): Expr => {
      if (e.kind === "if") return { ...e, then: change(e.then, 0), else: change(e.else, 1) };
      const arms = e.arms.map((arm, i) => ({ ...arm, value: change(arm.value, i) }));
      return { ...e, arms, other: e.other === null ? other : change(e.other, -1) };
    };
    return withBranches((branch, i) => {
      const inner: Choice[] = [];
      const value = this.#early(branch, true, inner) ?? branch;
      const guarded = (set: Expr): Expr => withBranches((_, k) => (k === i ? set : unused), unused);
      choices.push(...inner.map((choice) => (choice.isTotal ? choice : { ...choice, set: guarded(choice.set) })));
      return value;
    });
  }

  #let(e: Of<"let">, choices: Choice[]): Expr {
    const [first, ...rest] = e.definitions;
    if (e.definitions.some((d) => d.recursive)) return e;
    const inner: Choice[] = [];
    const body = rest.length === 0 ? e.body : { ...e, definitions: rest };
    const value = this.defined(first, body, choices, (part) => this.value(part, inner));
    const definitions = value.kind === "let" && value.definitions[0].id === first.id ? value.definitions : [];
    for (const choice of inner) {
      const { set } = choice;
      choices.push(mentionsAny(set, definitions) ? { ...choice, set: { ...e, definitions, body: set } } : choice);
    }
    return value;
  }

  /** Replaces each use of a LET definition in `e` by its body. */
  #expanded(d: LocalDefinition, e: Expr): Expr {
    if (!mentions(e, d.id)) return e;
    const inner = mapParts(e, (part) => this.#expanded(d, part));
    if (inner.kind === "local") return d.body;
    if (inner.kind !== "apply-local" || inner.id !== d.id) return inner;
    // a call with an operator as an argument keeps the definition, and so its choices stay
    return (
      this.#applied(d, inner) ?? { kind: "let", definitions: [{ ...d, recursive: true }], body: inner, span: e.span }
    );
  }

  #applied(operator: Pick<Definition, "parameters" | "body">, e: Of<"apply" | "apply-local">): Expr | null {
    const { parameters, body } = operator;
    const given = e.arguments.filter((argument) => argument.kind !== "lambda");
    if (given.length < e.arguments.length) return null;
    const definitions = parameters.map(({ id, name }, i): LocalDefinition => {
      this.#arguments.add(id);
      return { id, name, parameters: [], body: given[i], recursive: false, span: given[i].span };
    });
    return definitions.length === 0 ? body : { kind: "let", definitions, body, span: e.span };
  }

  /**
   * Hoists the choices of a body that is evaluated for each value of the bindings. Each evaluation chooses anew, so the
   * variable of a choice becomes a function of the bound variables.
   */
  #underBindings(
    { kind, body }: Expr & { readonly body: Expr },
    bindings: readonly Binding[],
    choices: Choice[],
  ): Expr {
    const inner: Choice[] = [];
    const value = this.#early(body, kind !== "forall" && kind !== "exists", inner);
    const variables = inner.map(({ variable }) => variable);
    if (value === null || inner.some(({ set }) => mentionsAny(set, variables))) return body;
    const values = inner.map((choice): [LocalId, Expr] => {
      const whole = this.choice();
      const set = bindings.reduceRight((range, b) => this.#functionSet(b, range, this.#mayFail(choice)), choice.set);
      choices.push({ variable: whole, set, isTotal: choice.isTotal && bindings.every((b) => this.#isPlain(b.set)) });
      return [choice.variable.id, bindings.reduce((f, b) => select(f, local(b.variable)), local(whole))];
    });
    return substitute(value, new Map(values));
  }

  /** The functions that map each element of the binding into `range`, which may depend on it. */
  #functionSet(binding: Binding, range: Expr, mayFail: boolean): Expr {
    const { variable, set: domain } = binding;
    const { span } = domain;
    if (!mentionsAny(range, [variable, ...(variable.tuple ?? [])])) {
      const isEmpty = call("=", domain, { kind: "set", elements: [], span });
      return { ...call("->", domain, mayFail && this.#isInlined ? conditional(isEmpty, unused, range) : range), span };
    }
    const f = this.fresh();
    const set = { ...call("->", domain, call("UNION", bind("map", [binding], range))), span };
    const body = bind("forall", [binding], call("\\in", select(local(f), local(variable)), range));
    return { kind: "filter", binding: { variable: f, set }, body, span };
  }
}
