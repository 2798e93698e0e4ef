import { local } from "../../core/ir/build.ts";
import type { Binding, DefId, Definition, Expr, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { mayDraw, unionOfDraws } from "./draws.ts";
import { Hoister, type Sharing } from "./hoist-draws.ts";

export type { Sharing };

type Of<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/** A problem whose draws, the calls of random operators, have been replaced by choices. */
export interface Rewritten extends Readonly<Pick<Hoister, "hasShared" | "isEager">> {
  readonly problem: Problem;
  /** The variables that stand for draws. */
  readonly chosen: ReadonlySet<LocalId>;
}

/**
 * NOTE(random choices): `x' = RandomElement(S) + 1` becomes `\E r \in S : x' = r + 1`, so the behaviours are those of
 * all seeds together. That preserves invariants and action properties, but not deadlock, ENABLED and fairness.
 *
 * The definitions that Init and Next use are copied before they are rewritten, so checks and ENABLED still see the
 * original draws. Returns null if no draw was rewritten.
 */
export function withRandomChoices(problem: Problem, sharing: Sharing): Rewritten | null {
  const { program, init, next } = problem;
  if (init === null || next === null || ![init, next].some((e) => mayDraw(program, e))) return null;
  const definitions = [...program.definitions];
  const extended = { ...program, definitions };
  const others = [...problem.checks.map(({ expr }) => expr), ...problem.fairness];
  const hoister = new Hoister(extended, sharing, localLimit(program, [init, next, ...others]));
  const rewriter = new ActionRewriter(extended, definitions, hoister);
  const rewritten = { ...problem, init: rewriter.formula(init), next: rewriter.formula(next) };
  const { chosen, hasShared, isEager } = hoister;
  if (chosen.size === 0) return null;
  return { problem: { ...rewritten, program: { ...program, definitions } }, chosen, hasShared, isEager };
}

/** Descends through the logical structure of an action, and leaves the values within it to the `Hoister`. */
class ActionRewriter {
  readonly #program: Program;
  readonly #definitions: Definition[];
  readonly #hoister: Hoister;
  readonly #copies = new Map<DefId, DefId>();

  constructor(program: Program, definitions: Definition[], hoister: Hoister) {
    this.#program = program;
    this.#definitions = definitions;
    this.#hoister = hoister;
  }

  /** Returns `e`, which stands in a positive position, with quantifiers for its draws. */
  formula(e: Expr): Expr {
    if (!mayDraw(this.#program, e)) return e;
    const choices: Binding[] = [];
    const inner = this.#inner(e, choices);
    return choices.reduceRight<Expr>(
      (body, choice) => ({ kind: "exists", bindings: [choice], body, span: e.span }),
      inner,
    );
  }

  /** Rewrites the parts of `e`. The draws that must be quantified around `e` itself are added to `choices`. */
  #inner(e: Expr, choices: Binding[]): Expr {
    const value = (part: Expr): Expr => this.#hoister.value(part, choices);
    switch (e.kind) {
      case "and":
      case "or":
        return mapParts(e, (part) => this.formula(part));
      case "exists":
      case "forall": {
        const bindings = e.bindings.map(({ variable, set }) => {
          const union = e.kind === "exists" ? unionOfDraws(set) : null;
          if (union !== null) this.#hoister.chosen.add(variable.id);
          return { variable, set: union ?? value(set) };
        });
        return { ...e, bindings, body: this.formula(e.body) };
      }
      case "if":
        return { ...e, condition: value(e.condition), then: this.formula(e.then), else: this.formula(e.else) };
      case "case": {
        const arms = e.arms.map((arm) => ({ ...arm, guard: value(arm.guard), value: this.formula(arm.value) }));
        this.#hoister.isEager ||= choices.length > 0;
        return { ...e, arms, other: e.other === null ? null : this.formula(e.other) };
      }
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
        return value(e);
    }
  }

  #atom(e: Of<"builtin">, choices: Binding[]): Expr {
    const [left, right] = e.arguments;
    if ((e.operator !== "\\in" && e.operator !== "=>") || left.kind === "lambda" || right.kind === "lambda")
      return this.#hoister.value(e, choices);
    const first = this.#hoister.value(left, choices);
    if (e.operator === "=>") return { ...e, arguments: [first, this.formula(right)] };
    const set = unionOfDraws(right);
    if (set === null) return { ...e, arguments: [first, this.#hoister.value(right, choices)] };
    const variable = this.#hoister.choice();
    choices.push({ variable, set });
    return { ...e, operator: "=", arguments: [first, local(variable)] };
  }

  #let(e: Of<"let">, choices: Binding[]): Expr {
    const [first, ...rest] = e.definitions;
    if (e.definitions.some((d) => d.recursive)) return { ...e, body: this.formula(e.body) };
    const body: Expr = rest.length === 0 ? e.body : { ...e, definitions: rest };
    if (first.parameters.length > 0 || !mayDraw(this.#program, first.body))
      return { ...e, definitions: [first], body: this.formula(body) };
    return this.formula(substitute(body, new Map([[first.id, this.#hoister.named(first.body, body, choices)]])));
  }

  /** An operator keeps its name, which labels the step, unless an argument draws at each use. */
  #apply(e: Of<"apply">, choices: Binding[]): Expr {
    const definition = this.#definitions[e.definition];
    if (definition.level === 0 && e.arguments.length === 0 && e.anew !== true) return e;
    const before = choices.length;
    const given = e.arguments.map((a) => (a.kind === "lambda" ? a : this.#hoister.named(a, definition.body, choices)));
    if (choices.length > before || !given.some((a) => mayDraw(this.#program, a)))
      return { ...e, definition: this.#copied(definition), arguments: given };
    const inlined = this.#hoister.inlined(e, choices);
    return inlined === null ? e : this.formula(inlined);
  }

  /**
   * Returns the id of a copy of the definition with its draws rewritten, or the original id if there is no need or way.
   */
  #copied(original: Definition): DefId {
    if (original.recursive || !mayDraw(this.#program, original.body)) return original.id;
    const known = this.#copies.get(original.id);
    if (known !== undefined) return known;
    const { parameters, body } = this.#hoister.copy(original);
    const rewritten = this.formula(body);
    const id = this.#definitions.length as DefId; // ids are indices
    this.#definitions.push({ ...original, id, parameters, body: rewritten });
    this.#copies.set(original.id, id);
    return id;
  }
}
