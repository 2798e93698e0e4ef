// A draw is a call of a random operator such as RandomElement. Hoisting replaces it by a fresh variable, and collects
// the binding `variable \in set` in `choices`, so that the caller can put `\E` around the enclosing formula.
import { bind, call, conditional, local, select } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, BoundVariable, Definition, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { shiftLocals } from "../../core/ir/shift-locals.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { choiceOf, isDraw, mayDraw, unused } from "./draws.ts";

type Of<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/**
 * How often a LET definition or an argument draws: once for all its uses, or at each use. TLC and the explicit
 * evaluator mix both, depending on the position. "once" allows a subset of the behaviours of any such mixture, and
 * "each use" a superset.
 */
export type Sharing = "once" | "each use";

const primesLocal = reaches((e) => (e.kind === "prime" || e.kind === "unchanged") && freeLocals(e).size > 0);

const mentions = (e: Expr, ids: readonly { readonly id: LocalId }[]): boolean =>
  ids.some(({ id }) => freeLocals(e).has(id));

/**
 * Replaces the draws of a value by variables, and collects their sets. A draw is replaced only if it is evaluated in
 * the same state as the whole value, once for each element of the finite sets around it. Any other draw stays.
 */
export class Hoister {
  /** The variables that stand for draws. */
  readonly chosen = new Set<LocalId>();
  /** Whether a LET definition or an argument got one value for all its uses. */
  hasShared = false;
  /** Whether a hoisted set may be evaluated where its draw is not, so that an error in it may be spurious. */
  isEager = false;
  readonly #program: Program;
  readonly #sharing: Sharing;
  /** Each copy of a definition has its own range of this many locals. */
  readonly #range: number;
  #ranges = 0;

  constructor(program: Program, sharing: Sharing, range: number) {
    this.#program = program;
    this.#sharing = sharing;
    this.#range = range;
  }

  /** Returns `e` without its draws; `choices` gets their variables, each after those that its set mentions. */
  value(e: Expr, choices: Binding[]): Expr {
    if (!mayDraw(this.#program, e)) return e;
    const parts = (): Expr => mapParts(e, (part) => this.value(part, choices));
    switch (e.kind) {
      case "builtin":
        return this.#builtin(e, choices);
      case "set":
      case "tuple":
      case "record":
      case "record-set":
      case "product":
      case "select":
        return parts();
      case "and":
      case "or":
      case "case":
        this.isEager = true;
        return parts();
      case "except":
        return this.#except(e, choices);
      case "if": {
        const condition = this.value(e.condition, choices);
        const then = this.#guarded(e.then, (set) => conditional(condition, set, unused), choices);
        const otherwise = this.#guarded(e.else, (set) => conditional(condition, unused, set), choices);
        return { ...e, condition, then, else: otherwise };
      }
      case "let":
        return this.#let(e, choices);
      case "apply": {
        const inlined = this.inlined(e, choices);
        return inlined === null ? e : this.value(inlined, choices);
      }
      case "function":
      case "map":
      case "forall":
      case "exists": {
        if (e.kind === "function" && e.self !== null) return e;
        const bindings = e.bindings.map((b) => ({ ...b, set: this.value(b.set, choices) }));
        return { ...e, bindings, body: this.#underBindings(bindings, e.body, choices) };
      }
      case "filter": {
        const binding = { ...e.binding, set: this.value(e.binding.set, choices) };
        return { ...e, binding, body: this.#underBindings([binding], e.body, choices) };
      }
      default:
        return e;
    }
  }

  /** Returns a variable for a draw. */
  choice(): BoundVariable {
    const variable = this.#fresh();
    this.chosen.add(variable.id);
    return variable;
  }

  /** Returns the parameters and the body of a definition, with fresh locals. */
  copy({ parameters, body }: Definition): Pick<Definition, "parameters" | "body"> {
    return shiftLocals({ parameters, body }, ++this.#ranges * this.#range);
  }

  /** Returns the body of the applied operator with its arguments substituted; null if that is not possible. A constant
   *  has one value in all states, which no choice of a step can express. */
  inlined(e: Of<"apply">, choices: Binding[]): Expr | null {
    const definition = this.#program.definitions[e.definition];
    const isConstant = definition.level === 0 && e.arguments.length === 0 && e.anew !== true;
    const given = e.arguments.filter((argument) => argument.kind !== "lambda");
    if (definition.recursive || isConstant || given.length < e.arguments.length) return null;
    const { parameters, body } = this.copy(definition);
    return substitute(body, new Map(parameters.map(({ id }, i) => [id, this.named(given[i], body, choices)])));
  }

  /** Returns what replaces a name for `e` in `scope`: its value if it draws once, else `e` itself. */
  named(e: Expr, scope: Expr, choices: Binding[]): Expr {
    if (this.#sharing === "each use" || primesLocal(this.#program, scope)) return e;
    const before = choices.length;
    const value = this.value(e, choices);
    if (choices.length > before) {
      this.hasShared = true;
      this.isEager = true;
    }
    return value;
  }

  #fresh(): BoundVariable {
    return { id: (++this.#ranges * this.#range) as LocalId, name: "random", tuple: null }; // a number that no local has
  }

  #builtin(e: Of<"builtin">, choices: Binding[]): Expr {
    // TLCEval keeps the value of a constant
    if (["TLCEval", "\\cdot"].includes(e.operator) || e.arguments.some(({ kind }) => kind === "lambda")) return e;
    // `choiceOf` leaves a draw from {} in place, to preserve its error
    const isRewritten =
      e.operator === "RandomElement" && e.arguments[0].kind === "set" && e.arguments[0].elements.length === 0;
    if (isRewritten) return e;
    this.isEager ||= e.operator === "=>" || e.operator === "Assert";
    const rewritten = { ...e, arguments: e.arguments.map((a) => (a.kind === "lambda" ? a : this.value(a, choices))) };
    if (!isDraw(e)) return rewritten;
    const variable = this.choice();
    const choice = choiceOf(this.#program, rewritten, variable, this.#fresh());
    if (choice === null) return rewritten;
    choices.push({ variable, set: choice.set });
    return choice.value;
  }

  /** A draw whose set mentions `@` cannot be moved out of the EXCEPT, so that part stays as it is. */
  #except(e: Of<"except">, choices: Binding[]): Expr {
    const atSymbols = e.updates.map(({ at }) => ({ id: at }));
    return mapParts(e, (part) => {
      const inner: Binding[] = [];
      const value = this.value(part, inner);
      if (inner.some(({ set }) => mentions(set, atSymbols))) return part;
      this.isEager ||= inner.length > 0;
      choices.push(...inner);
      return value;
    });
  }

  /** Hoists the draws of one branch of an IF. `guard` replaces their sets by a dummy where the branch is not taken. */
  #guarded(e: Expr, guard: (set: Expr) => Expr, choices: Binding[]): Expr {
    const inner: Binding[] = [];
    const value = this.value(e, inner);
    this.isEager ||= inner.length > 0; // the condition is evaluated earlier
    choices.push(...inner.map((choice) => ({ ...choice, set: guard(choice.set) })));
    return value;
  }

  #let(e: Of<"let">, choices: Binding[]): Expr {
    const [first, ...rest] = e.definitions;
    if (e.definitions.some((d) => d.recursive)) return e;
    const body: Expr = rest.length === 0 ? e.body : { ...e, definitions: rest };
    if (first.parameters.length === 0)
      return this.value(substitute(body, new Map([[first.id, this.named(first.body, body, choices)]])), choices);
    const inner: Binding[] = [];
    const value = this.value(body, inner);
    if (inner.some(({ set }) => mentions(set, [first]))) return e;
    choices.push(...inner);
    return { ...e, definitions: [first], body: value };
  }

  /**
   * Hoists the draws of a body that is evaluated for each value of the bindings. Each evaluation draws anew, so the
   * variable of a draw becomes a function of the bound variables.
   */
  #underBindings(bindings: readonly Binding[], body: Expr, choices: Binding[]): Expr {
    const inner: Binding[] = [];
    const value = this.value(body, inner);
    const variables = inner.map(({ variable }) => variable);
    if (bindings.some(({ variable }) => variable.tuple !== null) || inner.some(({ set }) => mentions(set, variables)))
      return body;
    this.isEager ||= inner.length > 0;
    const values = inner.map(({ set, variable }): [LocalId, Expr] => {
      const whole = this.choice();
      choices.push({ variable: whole, set: bindings.reduceRight((range, b) => this.#functionSet(b, range), set) });
      return [variable.id, bindings.reduce((f, b) => select(f, local(b.variable)), local(whole))];
    });
    return substitute(value, new Map(values));
  }

  /** The functions that map each element of the binding into `range`, which may depend on it. */
  #functionSet(binding: Binding, range: Expr): Expr {
    const { span } = binding.set;
    if (!mentions(range, [binding.variable])) return { ...call("->", binding.set, range), span };
    const f = this.#fresh();
    const set = { ...call("->", binding.set, call("UNION", bind("map", [binding], range))), span };
    const body = bind("forall", [binding], call("\\in", select(local(f), local(binding.variable)), range));
    return { kind: "filter", binding: { variable: f, set }, body, span };
  }
}
