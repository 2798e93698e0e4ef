import { local } from "../../core/ir/build.ts";
import { children } from "../../core/ir/children.ts";
import type { DefId, Definition, Expr, LocalDefinition, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { formulasOf } from "../config/assemble.ts";
import type { ChoiceRules } from "./choice-rules.ts";
import { branches, mentions } from "./local-uses.ts";
import { type Choice, type Of, ValueHoister } from "./value-hoister.ts";

/** A problem in which calls of choice operators have been replaced by quantifiers. */
export interface Hoisted extends Readonly<Pick<ValueHoister, "hasShared" | "isEager">> {
  readonly problem: Problem;
  /** The variables that stand for choices. */
  readonly chosen: ReadonlySet<LocalId>;
}

/**
 * Turns the choice operators of Init and Next into quantifiers: `x' = Guess(S) + 1` becomes `\E g \in S : x' = g + 1`.
 * Under the sharing "inlined", it does so in the actions of ENABLED and of fairness conditions too.
 *
 * The definitions on the way are copied before they are rewritten, so checks still see the originals. A choice that
 * cannot be hoisted stays, and the evaluators that rely on this pass reject it.
 */
export function hoistChoices(problem: Problem, rules: ChoiceRules): Hoisted {
  const definitions = [...problem.program.definitions];
  const program = { ...problem.program, definitions };
  const hoister = new ValueHoister(program, rules, localLimit(program, formulasOf(problem)));
  const rewriter = new ActionRewriter(program, definitions, rules, hoister);
  const other = (e: Expr): Expr => (rules.sharing === "inlined" ? rewriter.underEnabled(e) : e);
  const [init, next] = [problem.init, problem.next].map((e) => e && other(rewriter.formula(e)));
  const checks = problem.checks.map((check) => ({ ...check, expr: other(check.expr) }));
  const liveness = problem.liveness.map((property) => ({ ...property, expr: other(property.expr) }));
  const fairness = problem.fairness.map(other);
  const rewritten: Definition[] = [];
  // the list grows while it is traversed
  for (const definition of definitions) {
    const body = other(definition.body);
    rewritten.push(body === definition.body ? definition : { ...definition, body });
  }
  const { chosen, hasShared, isEager } = hoister;
  const formulas = { init, next, checks, liveness, fairness };
  return {
    problem: { ...problem, ...formulas, program: { ...program, definitions: rewritten } },
    chosen,
    hasShared,
    isEager,
  };
}

/** Descends through the logical structure of an action, and leaves the values within it to the `ValueHoister`. */
class ActionRewriter {
  readonly #program: Program;
  readonly #definitions: Definition[];
  readonly #rules: ChoiceRules;
  readonly #hoister: ValueHoister;
  readonly #copies = new Map<DefId, DefId>();
  /** The LET definitions that have been moved to their first use. */
  readonly #sunk = new Set<LocalId>();

  constructor(program: Program, definitions: Definition[], rules: ChoiceRules, hoister: ValueHoister) {
    this.#program = program;
    this.#definitions = definitions;
    this.#rules = rules;
    this.#hoister = hoister;
  }

  /** Returns `e`, which stands in a positive position, with quantifiers for its choices. */
  formula(e: Expr): Expr {
    if (!this.#hoister.mayChoose(e)) return e;
    const choices: Choice[] = [];
    const inner = this.#inner(e, choices);
    if (choices.some(({ set }) => this.#rules.isVolatile?.(this.#program, set))) return e;
    return choices.reduceRight<Expr>(
      (body, { variable, set }) => ({ kind: "exists", bindings: [{ variable, set }], body, span: e.span }),
      inner,
    );
  }

  /** Rewrites the actions of ENABLED and of fairness conditions in `e`, which make their own choices. */
  underEnabled(e: Expr): Expr {
    if (!this.#hoister.mayChoose(e)) return e;
    const inner = mapParts(e, (part) => this.underEnabled(part));
    if (inner.kind === "enabled") return { ...inner, body: this.formula(inner.body) };
    if (inner.kind !== "temporal" || !inner.operator.endsWith("fairness")) return inner;
    return { ...inner, arguments: inner.arguments.map((part, i) => (i === 1 ? this.formula(part) : part)) };
  }

  /** Rewrites the parts of `e`. The choices that must be quantified around `e` itself are added to `choices`. */
  #inner(e: Expr, choices: Choice[]): Expr {
    switch (e.kind) {
      case "and":
      case "or":
        return mapParts(e, (part) => this.formula(part));
      case "exists":
      case "forall": {
        const bindings = e.bindings.map(({ variable, set }) => {
          const union = e.kind === "exists" ? this.#unionOf(set) : null;
          if (union !== null) this.#hoister.chosen.add(variable.id);
          return { variable, set: union ?? this.#hoister.value(set, choices) };
        });
        return { ...e, bindings, body: this.formula(e.body) };
      }
      case "if":
      case "case":
        return withParts(this.#hoister.conditions(e, choices), branches(e), (part) => this.formula(part));
      case "box-action":
      case "angle-action":
        return { ...e, action: this.formula(e.action) };
      case "let":
        return this.#let(e, choices);
      case "apply":
        return this.#apply(e, choices);
      case "builtin":
        return this.#atom(e, choices);
      default:
        return this.#hoister.value(e, choices);
    }
  }

  #unionOf(set: Expr): Expr | null {
    return this.#rules.unionOf?.(set, this.#hoister.fresh) ?? null;
  }

  #atom(e: Of<"builtin">, choices: Choice[]): Expr {
    const [left, right] = e.arguments;
    if (!["=", "\\in", "=>"].includes(e.operator) || left.kind === "lambda" || right.kind === "lambda")
      return this.#hoister.value(e, choices);
    const first = this.#hoister.value(left, choices);
    if (e.operator === "=>") return { ...e, arguments: [first, this.formula(right)] };
    const { rangeOf, isChoice } = this.#rules;
    if (e.operator === "=" && rangeOf !== undefined && isChoice(right, this.#program))
      return { ...e, operator: "\\in", arguments: [first, rangeOf(first, right, this.#hoister.fresh)] };
    const set = e.operator === "=" ? null : this.#unionOf(right);
    if (set === null) return { ...e, arguments: [first, this.#hoister.value(right, choices)] };
    const variable = this.#hoister.choice();
    choices.push({ variable, set, isTotal: false });
    return { ...e, operator: "=", arguments: [first, local(variable)] };
  }

  #let(e: Of<"let">, choices: Choice[]): Expr {
    const [first, ...rest] = e.definitions;
    if (e.definitions.some((d) => d.recursive)) return { ...e, body: this.formula(e.body) };
    const body: Expr = rest.length === 0 ? e.body : { ...e, definitions: rest };
    if (this.#sunk.has(first.id) || !this.#hoister.isShared(first, body))
      return this.#hoister.defined(first, body, choices, (part) => this.formula(part));
    this.#sunk.add(first.id);
    return this.formula(sink(first, body));
  }

  /** An operator keeps its name, which labels the step, unless an argument chooses at each use. */
  #apply(e: Of<"apply">, choices: Choice[]): Expr {
    const definition = this.#definitions[e.definition];
    if (this.#rules.isChoice(e, this.#program)) return this.#hoister.value(e, choices);
    if (definition.span.file === "<Apalache>" && /(?:^|!):=$/.test(definition.name))
      return this.#atom({ kind: "builtin", operator: "=", arguments: e.arguments, span: e.span }, choices);
    if (this.#hoister.isFixed(e)) return e;
    const called = this.#hoister.called(e, choices);
    if (called !== null) return { ...called, definition: this.#copied(definition) };
    const inlined = this.#hoister.inlined(e);
    return inlined === null ? e : this.formula(inlined);
  }

  /** Returns the id of a copy of the definition with its choices rewritten, or its own id if it has none. */
  #copied(original: Definition): DefId {
    if (!this.#hoister.mayChoose(original.body)) return original.id;
    const known = this.#copies.get(original.id);
    if (known !== undefined) return known;
    const id = (this.#definitions.push(original) - 1) as DefId; // ids are indices
    this.#copies.set(original.id, id).set(id, id);
    const { parameters, body } = this.#hoister.copy(original);
    this.#definitions[id] = { ...original, id, parameters, body: this.formula(body) };
    return id;
  }
}

/** Applies `change` to those children of `e` that are in `parts`. */
const withParts = (e: Expr, parts: readonly Expr[], change: (part: Expr) => Expr): Expr =>
  mapParts(e, (part) => (parts.includes(part) ? change(part) : part));

/** Returns `LET d IN e` with the LET as far inside as possible: a guard before its first use may exclude an error. */
function sink(d: LocalDefinition, e: Expr): Expr {
  if (!mentions(e, d.id)) return e;
  const first = e.kind === "and" ? e.items.findIndex((item) => mentions(item, d.id)) : 0;
  if (e.kind === "and" && first > 0)
    return { ...e, items: [...e.items.slice(0, first), sink(d, { ...e, items: e.items.slice(first) })] };
  const uses = children(e).filter((part) => mentions(part, d.id));
  const parts = e.kind === "exists" ? [e.body] : branches(e);
  const isOnlyInParts = uses.length > 0 && uses.every((use) => parts.some((part) => part === use));
  // two conjuncts must share one choice, whereas disjuncts and branches can each make their own
  if (isOnlyInParts && (e.kind !== "and" || uses.length === 1)) return withParts(e, parts, (part) => sink(d, part));
  return { kind: "let", definitions: [d], body: e, span: e.span };
}
