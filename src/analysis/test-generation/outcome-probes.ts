// An outcome is a class of evaluations of one expression: its truth, the size of its result and of its operands (empty,
// one element, more), whether the result equals an operand, and how near a comparison is to its boundary. A wrong
// operator or a lost update in an implementation usually shows in only some of these classes.
import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr } from "../../core/ir/ir.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import type { Probes } from "../../semantics/evaluator/compile/probes.ts";
import type { Outcome } from "../../semantics/evaluator/runtime/lazy.ts";
import { spend, ticks } from "../../runtime/index.ts";

/** A part of Init or Next that a step has passed, with the values that it has chosen there. */
export interface Passage {
  readonly expr: Expr;
  readonly chosen: Value[];
}

/** The record of the evaluation of one step. */
export interface Observations {
  /** Each outcome is a number that stands for an action, an expression and a class. */
  readonly outcomes: Set<number>;
  readonly route: Passage[];
  /** The watched spans whose expressions were evaluated. */
  readonly visited: Set<Span>;
  /** The differences between compared integers. */
  readonly gaps: Set<bigint>;
}

/** One evaluation of an expression, with its first operand, or the difference of its two integers. */
export interface Example {
  readonly value: Value;
  readonly left?: Value | undefined;
  readonly gap?: bigint;
}

/** An expression, with its last value if that was not lazy. */
interface Cell {
  readonly index: number;
  value: Value | undefined;
}

/** Exceeds each class: those are three numbers below 16. */
const classCount = 16 ** 3;

export class OutcomeProbes implements Probes {
  observed: Observations = nothing();
  /** For each expression, an example of each class that it has had in any action. */
  readonly examples = new Map<Expr, Map<number, Example>>();
  readonly #watched: ReadonlySet<Span>;
  readonly #actions = new Map<string, number>();
  #cellCount = 0;
  readonly #cellOf = remember(
    (_: Argument): Cell => ({ index: this.#cellCount++, value: undefined }),
    new Map<Argument, Cell>(),
  );
  #action = 0;

  constructor(watched: ReadonlySet<Span>) {
    this.#watched = watched;
  }

  /** Starts new observations, for a step of this action. An operator has separate outcomes in each action. */
  begin(action: string): void {
    if (!this.#actions.has(action)) this.#actions.set(action, this.#actions.size);
    this.#action = this.#actions.get(action) ?? 0;
    this.observed = nothing();
  }

  action(expr: Expr): () => void {
    const { index } = this.#cellOf(expr);
    return () => {
      this.observed.route.push({ expr, chosen: [] });
      if (this.#watched.has(expr.span)) this.observed.visited.add(expr.span);
      this.#add(index, 0);
    };
  }

  value(e: Expr): (value: Outcome) => void {
    const cell = this.#cellOf(e);
    const isWatched = this.#watched.has(e.span);
    // a file name in angle brackets is that of a standard module
    const isCounted = e.kind !== "literal" && !e.span.file.startsWith("<");
    const [left, right] = operandsOf(e).map((operand) => this.#cellOf(operand));
    const isOrder = e.kind === "builtin" && !["=", "/=", "#"].includes(e.operator);
    const examples = this.examples.get(e) ?? new Map<number, Example>();
    this.examples.set(e, examples);
    const record = (kind: number, example: Example): void => {
      this.#add(cell.index, kind);
      if (!examples.has(kind)) examples.set(kind, example);
    };
    return (outcome) => {
      spend(ticks.variable);
      const value = plainValue(outcome);
      cell.value = value;
      if (isWatched) this.observed.visited.add(e.span);
      if (!isCounted || value === undefined) return;
      const [a, b] = [left?.value, right?.value];
      if (typeof value === "boolean" && isInteger(a) && isInteger(b)) {
        const gap = BigInt(a) - BigInt(b);
        this.observed.gaps.add(gap);
        record(classOf(value) + (isOrder ? 16 * (2 + Math.max(-2, Math.min(2, Number(gap)))) : 0), { value, gap });
      } else if (typeof value === "boolean" || left !== undefined) {
        record(classOf(value) + 16 * (operandClass(a, value) + 16 * operandClass(b, value)), { value, left: a });
      }
    };
  }

  /** Adds for each variable whether the step has changed it. An assignment has no value to probe. */
  compare(before: readonly Value[], after: readonly Value[]): void {
    for (const [v, value] of after.entries()) this.#add(-1 - v, equalValues(value, before[v]) ? 0 : 1);
  }

  #add(index: number, kind: number): void {
    this.observed.outcomes.add(this.#action * 2 ** 36 + index * classCount + kind);
  }
}

const nothing = (): Observations => ({ outcomes: new Set(), route: [], visited: new Set(), gaps: new Set() });

const isInteger = (value: Value | undefined): value is number | bigint =>
  typeof value === "number" || typeof value === "bigint";

/** Returns the operands that are evaluated whenever `e` is. */
function operandsOf(e: Expr): readonly Argument[] {
  if (e.kind === "builtin") return e.operator === "=>" ? e.arguments.slice(0, 1) : e.arguments;
  return ["except", "filter", "map", "exists", "forall", "choose"].includes(e.kind) ? children(e).slice(0, 1) : [];
}

function plainValue(outcome: Outcome): Value | undefined {
  if (typeof outcome !== "object") return outcome;
  const { kind } = outcome;
  return kind === "set" || kind === "tuple" || kind === "record" || kind === "function" ? outcome : undefined;
}

/** Returns a number below 8. */
function classOf(value: Value): number {
  if (typeof value === "boolean") return value ? 1 : 2;
  if (typeof value !== "object" || value.kind === "model") return 3;
  return 4 + Math.min(2, ("elements" in value ? value.elements : value.values).length);
}

function operandClass(operand: Value | undefined, result: Value): number {
  return operand === undefined ? 0 : classOf(operand) + (equalValues(operand, result) ? 8 : 0);
}
