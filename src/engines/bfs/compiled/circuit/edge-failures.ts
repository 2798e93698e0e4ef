// Evaluating `<<A>>_v` on an edge follows a branch on which listing its steps has not failed. But it compares where that
// assigns, and evaluates the whole operand of an UNCHANGED. Either can fail, also in a branch that has no step.
import { type ActionContext, type Around, assigned, at } from "../../../../../encodings/tla/actions/action.ts";
import type { Outcome } from "../../../../../encodings/tla/actions/outcome.ts";
import { type Context, derive, type Failure } from "../../../../../encodings/tla/context.ts";
import { evaluate, primed } from "../../../../../encodings/tla/evaluate.ts";
import type { Machine } from "../../../../../encodings/tla/index.ts";
import { equal } from "../../../../../encodings/tla/values/equal.ts";
import type { Expr } from "../../../../core/ir/ir.ts";
import { nodeKind, not, type Term, type TermTable, TRUE } from "../../../../solver/term/term-table.ts";
import type { Features } from "../features.ts";
import { CircuitState } from "./circuit-state.ts";
import { coneOf, operandsOf } from "./cone.ts";
import type { Trap } from "./list-steps.ts";

type Builtin = Extract<Expr, { kind: "builtin" }>;

/** Collects these failures while the steps are listed, for an edge to an arbitrary state of the domains. Precondition:
 *  the variables have uniform types, so that `x' = x` cannot fail. */
export class EdgeFailures {
  readonly #terms: TermTable;
  readonly #target: CircuitState;
  /** Their terms depend on the target. */
  readonly #failures: Trap[] = [];

  constructor(machine: Machine, features: Features) {
    this.#terms = machine.m.terms;
    this.#target = new CircuitState(machine, features);
  }

  /** They hold at least in the states in which the evaluation fails for some target. */
  get traps(): readonly Trap[] {
    const roots = this.#failures.map(({ term }) => term);
    const bounds = upperBounds(this.#terms, roots, this.#target.atoms);
    return this.#failures.map(({ path }, i) => ({ path, term: bounds[i] }));
  }

  /** The walk through each part of an action that may assign. */
  readonly around: Around = (ax, e, start, walk) => {
    const outcomes = walk(ax, e, start);
    const failures: Failure[] = [];
    const cx = derive(at(ax, start), { failures });
    if (e.kind === "builtin") this.#compare(ax, cx, e, start, outcomes);
    else if (e.kind === "unchanged") this.#evaluateInBoth(cx, e.body, start);
    else if (e.kind === "box-action") this.#evaluateInBoth(cx, e.subscript, start);
    for (const { guard } of failures) this.#failures.push({ path: start.path, term: guard });
    return outcomes;
  };

  /** Evaluates `e` as a test of the target, if it is an assignment. */
  #compare(ax: ActionContext, cx: Context, e: Builtin, { values }: Outcome, outcomes: readonly Outcome[]): void {
    const [left] = e.arguments;
    if (!["=", "\\in", "\\subseteq"].includes(e.operator) || left.kind === "lambda") return;
    const variable = assigned(ax, left, cx.env, true);
    if (variable === null || values[variable] !== null) return;
    const target = this.#target.values[variable];
    // `=` is by far the most frequent, and the walk has evaluated its operand
    const value = e.operator === "=" ? (outcomes.at(0)?.values[variable] ?? null) : null;
    if (value === null) evaluate(derive(cx, { next: values.with(variable, target) }), e);
    else equal(cx, target, value, e.span);
  }

  #evaluateInBoth(cx: Context, e: Expr, { values }: Outcome): void {
    const next = values.map((value, variable) => value ?? this.#target.values[variable]);
    evaluate(cx, e);
    evaluate(primed(derive(cx, { next }), e.span), e);
  }
}

/** Returns for each root a term that it implies, without the variables in `unknown`: three-valued simulation. */
function upperBounds(terms: TermTable, roots: readonly Term[], unknown: ReadonlyMap<number, unknown>): readonly Term[] {
  const bounds = new Map<number, readonly [mayBeTrue: Term, mayBeFalse: Term]>();
  const boundOf = (term: Term): Term => bounds.get(term >> 1)?.[term & 1] ?? term;
  for (const node of coneOf(terms, roots)) {
    const operands = operandsOf(terms, node);
    if (!unknown.has(node) && !operands.some((operand) => bounds.has(operand >> 1))) continue;
    if (terms.kind(node) !== nodeKind.and) bounds.set(node, [TRUE, TRUE]);
    else bounds.set(node, [terms.all(operands.map(boundOf)), terms.any(operands.map((t) => boundOf(not(t))))]);
  }
  return roots.map(boundOf);
}
