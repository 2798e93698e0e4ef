import {
  createLevelled,
  EvaluationError,
  type Levelled,
  Sampler,
  truthOf,
} from "../../../semantics/evaluator/index.ts";
import { isUnlistedFunction } from "../../../semantics/evaluator/runtime/unlisted.ts";
import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { TraceState } from "../../../core/trace/trace.ts";
import { domainList, isFunction, rangeList, type Value } from "../../../core/value/index.ts";
import { abandonAfter, spend, ticks, ticksPerSecond, ticksSpent, tuning } from "../../../runtime/index.ts";
import { trustingFilters } from "../../../semantics/evaluator/runtime/wide-filters.ts";

type State = readonly Value[];

/** The result of an evaluation, or an error of the spec; undefined where the explicit evaluator cannot tell. */
export type Probed<T> = T | EvaluationError | undefined;

/** Errors that both evaluators must report: a function outside its domain, a missing field, a sequence operator out of
 *  range, CHOOSE or CASE without a match, division by zero, Assert, an unassigned variable. Others may be limits of
 *  enumeration, or depend on the order in which elements of different kinds are compared. */
const definiteErrors: ReadonlySet<string> = new Set("E501 E503 E504 E505 E506 E507 E515 E516 E520".split(" "));

/** Thrown to end a search early. */
const stopSearch = new Error("enough states were found");

/** Some successors of a state, in random order. */
export interface Successors {
  readonly states: readonly State[];
  /** Whether these are all the successors. */
  readonly isComplete: boolean;
}

interface ProbeOptions {
  /** False: choices are made in order, so that they can follow pinned ones. */
  readonly isRandom?: boolean;
}

/**
 * The explicit evaluator with random choices, on a counted budget. A method returns undefined if it cannot tell the
 * result: the budget has run out, or the error may be only a limit of the evaluator. The parameter `level` is the value
 * of TLCGet("level").
 */
export class Probe {
  readonly sampler = new Sampler(1);
  readonly levelled: Levelled;
  #ticksLeft: number;
  readonly #tooCostly = new Set<Expr>();
  readonly #maxTicksPerEvaluation: number;

  constructor(
    { program, checkDeadlock }: Problem,
    ticksAtOnce: number = tuning.crossCheck.ticksAtOnce,
    ticksInAll: number = tuning.crossCheck.ticks,
    { isRandom = true }: ProbeOptions = {},
  ) {
    this.#ticksLeft = ticksInAll;
    this.#maxTicksPerEvaluation = ticksAtOnce;
    this.levelled = createLevelled(program, {
      ...(isRandom ? { sampler: this.sampler } : {}),
      deadlock: checkDeadlock,
    });
  }

  /** Runs an evaluation of `expr`. An expression that has exceeded its budget is not evaluated again. */
  attempt<T>(expr: Expr, run: () => T | EvaluationError): Probed<T> {
    if (this.#ticksLeft <= 0 || this.#tooCostly.has(expr)) return undefined;
    const started = ticksSpent();
    const result = abandonAfter(this.#maxTicksPerEvaluation / ticksPerSecond, () => {
      try {
        return trustingFilters(run, 0);
      } catch (error) {
        if (error instanceof EvaluationError) return error;
        throw error;
      }
    });
    const ticks = ticksSpent() - started;
    this.#ticksLeft -= ticks;
    if (result === undefined) this.#tooCostly.add(expr);
    return result instanceof EvaluationError && !definiteErrors.has(result.diagnostic.code) ? undefined : result;
  }

  /** Evaluates a predicate in a state, or on the step to `next`. */
  truth(predicate: NamedExpr, level: number, state: State, next: State | null = null): Probed<boolean> {
    this.levelled.atLevel(level);
    return this.attempt(predicate.expr, () => truthOf(this.levelled.evaluator, predicate, state, next));
  }

  /**
   * Returns a random successor of `state`, or a random initial state if `state` is null. The result is null only
   * if no such state exists.
   */
  successor(action: Expr, level: number, state: State | null): Probed<TraceState | null> {
    const { evaluator, atLevel } = this.levelled;
    let found: TraceState | null = null;
    atLevel(level);
    const isComplete = this.#search(action, state, (values, label) => {
      values.forEach(spendSize);
      const { name, span } = evaluator.labels[label];
      found = { values: values.slice(), action: state === null ? null : { name, span, arguments: [] } };
      throw stopSearch;
    });
    if (typeof isComplete !== "boolean") return isComplete; // an error, or no result
    return found ?? (isComplete ? null : undefined);
  }

  /** Returns all successors of `state`, or some if there are many. */
  successors(action: Expr, state: State): Probed<Successors> {
    const states: State[] = [];
    const isComplete = this.#search(action, state, (values) => {
      if (states.push(values.slice()) === tuning.crossCheck.successors) throw stopSearch;
    });
    return typeof isComplete === "boolean" ? { states, isComplete } : isComplete;
  }

  /** Returns whether the search has visited all states: it was not ended early, and sampled no set. */
  #search(action: Expr, state: State | null, visit: (values: State, label: number) => void): Probed<boolean> {
    const { evaluator } = this.levelled;
    const { sampledSets } = this.sampler;
    return this.attempt(action, () => {
      try {
        if (state === null) evaluator.visitInitial(action, visit);
        else evaluator.visitSuccessors(action, state, visit);
        return this.sampler.sampledSets === sampledSets;
      } catch (error) {
        if (error !== stopSearch) throw error;
        return false;
      }
    });
  }
}

/**
 * Counts work in proportion to the size of a value. Without this, a value that doubles with each step would be almost
 * free to build, and the budget would not stop it.
 */
function spendSize(value: Value): void {
  const size =
    typeof value === "bigint" ? value.toString(32).length : typeof value === "string" ? 1 + (value.length >> 5) : 1;
  spend(size * ticks.explicitStep);
  if (typeof value !== "object" || isUnlistedFunction(value)) return;
  if (value.kind === "set") value.elements.forEach(spendSize);
  if (value.kind === "function") domainList(value).forEach(spendSize);
  if (isFunction(value)) rangeList(value).forEach(spendSize);
}
