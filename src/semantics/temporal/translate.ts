import { remember } from "../../base/remember.ts";
import { close, type Part, unfold } from "../../frontend/config/part.ts";
import { EvaluationError, evaluationDiagnostic, type Evaluator } from "../evaluator/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import { type Formula, FormulaTable } from "./formula.ts";
import { Instances } from "./instances.ts";
import { isEveryChange, variablesIn } from "./is-every-change.ts";
import { partsOfNext } from "./parts-of-next.ts";
import { NotCheckable, quantifierScopes } from "./quantifier-scopes.ts";
import { readsPosition } from "./reads-position.ts";
import { unfoldRecursion } from "./unfold-recursion.ts";

/** A predicate of a state, or of a step, that formulas are built from. */
export interface Atom {
  readonly expr: Expr;
  readonly ofStep: boolean;
  /** "some": it is false of a step that changes nothing, as `<<A>>_v` is. "every": besides, it is true of every step of the
   *  spec that changes something; or, if it is not a predicate of steps, of the state before. So nobody has to evaluate it
   *  there. */
  readonly change: "some" | "every" | null;
}

type Temporal = Extract<Expr, { kind: "temporal" }>;

/** Reads temporal formulas of the IR as formulas over atoms. Quantifiers over constant sets are listed, names are
 *  seen through, fairness becomes what it means (*Specifying Systems*, 8.4). Throws NotCheckable, and EvaluationError
 *  where a set or a constant has no value. */
export class Translator {
  readonly table = new FormulaTable();
  readonly atoms: Atom[] = [];
  /** The atoms of fairness conditions that have a value in each state in which `next` has been evaluated. */
  readonly evaluable = new Set<number>();
  /** Maps the atom `ENABLED <<A>>_v` of each fairness condition to its atom `<<A>>_v`. */
  readonly fairSteps = new Map<number, number>();
  readonly #program: Program;
  readonly #evaluator: Evaluator;
  readonly #next: Expr | null;
  readonly #instances: Instances;
  #isPartOfNext: ((action: Part) => boolean) | undefined;
  readonly #atomIndices = new Map<string, number>();

  /** `next` is the next-state relation of the behaviours that the formulas are about, where it is known. */
  constructor(program: Program, evaluator: Evaluator, next: Expr | null = null) {
    this.#program = program;
    this.#evaluator = evaluator;
    this.#next = next;
    this.#instances = new Instances(program);
  }

  /** The formula, or its negation. Locals that are free in it stay so in its atoms. */
  translate(expr: Expr, positive: boolean): Formula {
    return this.#part({ expr, frames: [] }, positive);
  }

  #part(part: Part, positive: boolean): Formula {
    const closed = close(part);
    const level = this.#instances.levelOf(closed);
    if (level === 0 && freeLocals(closed).size === 0 && !readsPosition(this.#program, closed))
      return this.#constant(closed) === positive ? this.table.true : this.table.false;
    if (level <= 1) return this.#atom(closed, false, positive);
    const expanded = level > 2 ? unfoldRecursion(this.#evaluator, part) : null;
    if (expanded !== null) return this.#part(expanded, positive);
    const { expr, frames } = part;
    const at = (inner: Expr): Part => ({ expr: inner, frames });
    const connective = this.#connective(expr, at, positive);
    if (connective !== null) return connective;
    if (level === 2) {
      const inner = unfold(this.#program, part);
      return inner === null ? this.#atom(closed, true, positive) : this.#part(inner, positive);
    }
    if (expr.kind === "forall" || expr.kind === "exists") return this.#quantified(expr, part, positive);
    if (expr.kind === "temporal") return this.#temporal(expr, at, positive);
    const inner = unfold(this.#program, part);
    if (inner === null) throw new NotCheckable("a temporal formula of this form", expr.span);
    return this.#part(inner, positive);
  }

  #connective(expr: Expr, at: (inner: Expr) => Part, positive: boolean): Formula | null {
    const { table } = this;
    const all = (items: readonly Formula[], conjunction: boolean): Formula =>
      conjunction === positive ? table.and(items) : table.or(items);
    if (expr.kind === "and" || expr.kind === "or")
      return all(
        expr.items.map((item) => this.#part(at(item), positive)),
        expr.kind === "and",
      );
    if (expr.kind === "if") {
      const { condition } = expr;
      return table.and([
        this.#implied(at(condition), true, at(expr.then), positive),
        this.#implied(at(condition), false, at(expr.else), positive),
      ]);
    }
    if (expr.kind !== "builtin") return null;
    const [left, right] = expr.arguments.filter((a): a is Expr => a.kind !== "lambda");
    switch (expr.operator) {
      case "~":
        return this.#part(at(left), !positive);
      case "=>":
        return all([this.#part(at(left), !positive), this.#part(at(right), positive)], false);
      case "<=>":
        return table.and([
          table.or([this.#part(at(left), false), this.#part(at(right), positive)]),
          table.or([this.#part(at(left), true), this.#part(at(right), !positive)]),
        ]);
      default:
        return null;
    }
  }

  /** Where the condition has this truth value, the formula (or its negation) holds. */
  #implied(condition: Part, truth: boolean, then: Part, positive: boolean): Formula {
    return this.table.or([this.#part(condition, !truth), this.#part(then, positive)]);
  }

  #temporal(e: Temporal, at: (inner: Expr) => Part, positive: boolean): Formula {
    const { table } = this;
    const [first, second, third] = e.arguments;
    switch (e.operator) {
      case "always":
        return positive ? table.always(this.#part(at(first), true)) : table.eventually(this.#part(at(first), false));
      case "eventually":
        return positive ? table.eventually(this.#part(at(first), true)) : table.always(this.#part(at(first), false));
      case "leads-to":
        return positive
          ? table.always(table.or([this.#part(at(first), false), table.eventually(this.#part(at(second), true))]))
          : table.eventually(table.and([this.#part(at(first), true), table.always(this.#part(at(second), false))]));
      case "weak-fairness":
      case "strong-fairness": {
        const isEvery = this.#next !== null && isEveryChange(this.#program, this.#next, at(second), at(first));
        const enabled = this.#atomIndex(close(at(third)), false, isEvery ? "every" : null);
        const taken = this.#atomIndex(close(at(stepOf(e))), true, isEvery ? "every" : "some");
        this.fairSteps.set(enabled, taken);
        if (isEvery || this.#isEvaluable(at(second), at(first))) this.evaluable.add(enabled).add(taken);
        return this.#fairness(e.operator === "strong-fairness", enabled, taken, positive);
      }
      case "guarantees":
        throw new NotCheckable("a formula with -+->", e.span);
      case "forall":
      case "exists":
        throw new NotCheckable("a formula that hides variables with \\EE or \\AA", e.span);
    }
  }

  #isEvaluable(action: Part, subscript: Part): boolean {
    if (this.#next === null || variablesIn(this.#program, subscript).includes(null)) return false;
    return (this.#isPartOfNext ??= partsOfNext(this.#evaluator, this.#next))(action);
  }

  /** WF_v(A): always eventually A is disabled or taken. SF_v(A): if A is enabled again and again, it is taken again and
   *  again. */
  #fairness(strong: boolean, enabled: number, taken: number, positive: boolean): Formula {
    const { table } = this;
    const [able, unable] = [table.literal(enabled, false), table.literal(enabled, true)];
    const [done, lazy] = [table.literal(taken, false), table.literal(taken, true)];
    if (positive)
      return strong ? table.strong(able, unable, done) : table.always(table.eventually(table.or([unable, done])));
    return strong
      ? table.and([table.always(table.eventually(able)), table.eventually(table.always(lazy))])
      : table.eventually(table.always(table.and([able, lazy])));
  }

  #quantified(e: Extract<Expr, { kind: "forall" | "exists" }>, part: Part, positive: boolean): Formula {
    const scopes = quantifierScopes(this.#evaluator, e, part.frames);
    const items = scopes.map((frames) => this.#part({ expr: e.body, frames }, positive));
    return (e.kind === "forall") === positive ? this.table.and(items) : this.table.or(items);
  }

  #constant(expr: Expr): boolean {
    const value = this.#evaluator.constant(expr);
    if (typeof value === "boolean") return value;
    throw new EvaluationError(
      evaluationDiagnostic("E510", { operator: "a temporal formula", value: printValue(value) }, expr.span),
    );
  }

  #atom(expr: Expr, ofStep: boolean, positive: boolean): Formula {
    return this.table.literal(this.#atomIndex(expr, ofStep), !positive);
  }

  #atomIndex(expr: Expr, ofStep: boolean, change: Atom["change"] = null): number {
    const key = `${ofStep} ${change} ${this.#instances.keyOf(expr)}`;
    const index = this.#atomIndices.get(key) ?? this.atoms.push({ expr, ofStep, change }) - 1;
    this.#atomIndices.set(key, index);
    return index;
  }
}

/** Returns `<<A>>_v` for `WF_v(A)` or `SF_v(A)`. It is one expression, and so one atom, for all properties. */
const stepOf = remember(
  ({ arguments: [subscript, action], span }: Temporal): Expr => ({ kind: "angle-action", action, subscript, span }),
  new WeakMap<Temporal, Expr>(),
);
