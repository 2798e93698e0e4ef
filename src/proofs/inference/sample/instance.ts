import { noSpan } from "../../../base/span.ts";
import { variable } from "../../../core/ir/build.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr, Problem, VariableId } from "../../../core/ir/ir.ts";
import { substitute } from "../../../core/ir/substitute.ts";
import type { Value } from "../../../core/value/index.ts";
import { StateMap } from "../../../core/value/state-map.ts";
import { Probe } from "../../../engines/shared/cross-check/probe.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { EvaluationError, type Successor } from "../../../semantics/evaluator/index.ts";
import type { Constants, Opaque } from "../logic/node.ts";
import { maxParameters } from "../logic/opaque.ts";
import { cutChoices, cutProblem, cutSet } from "./cut-integers.ts";

/** The values of an opaque term that are remembered. */
const maxMemo = 50_000;

type Row = readonly Value[];

/** The code of an opaque term, which reads its parameters from further state variables, and its values so far. */
interface Computed {
  readonly expr: Expr;
  memo: StateMap<Value | null>;
}

/** The spec with one choice of constants, as the explicit evaluator runs it. Nat ends at `maxInteger`. */
export class Instance implements Constants {
  readonly problem: Problem;
  readonly maxInteger: number;
  /** Tells the instances of a sample apart. */
  readonly id: number;
  /** The opaque terms that had no value so far, with repetitions. */
  failures = 0;
  readonly #steps: Probe;
  readonly #terms: Probe;
  readonly #named = new Map<string, Value | undefined>();
  readonly #opaque = new Map<number, Computed>();

  constructor(problem: Problem, maxInteger: number, id = 0) {
    this.id = id;
    this.problem = cutProblem(problem, maxInteger);
    this.maxInteger = maxInteger;
    const { program } = this.problem;
    const parameters = Array.from({ length: maxParameters }, (_, i) => this.#parameter(i));
    const extended = { ...program, variables: [...program.variables, ...parameters] };
    const { ticksAtOnce } = tuning.crossCheck;
    this.#steps = new Probe(this.problem, ticksAtOnce, Infinity);
    this.#terms = new Probe({ ...this.problem, program: extended }, ticksAtOnce, Infinity, { isRandom: false });
  }

  /** Returns a random initial state; null if none was found. */
  initial(): Row | null {
    const found = this.problem.init && this.#steps.successor(this.problem.init, 0, null);
    return found != null && "values" in found ? found.values : null;
  }

  /** Whether the state satisfies the constraints. One that does not is checked, but has no successors. */
  isWithin(state: Row): boolean {
    return checksOf(this.problem, "restriction", "state").every((check) => this.#steps.truth(check, 1, state) === true);
  }

  /** Returns the successors that an inductive invariant must hold in, or some of them if there are many. */
  successors(state: Row): readonly Row[] {
    const { next } = this.problem;
    const found = next !== null && this.isWithin(state) ? this.#steps.successors(next, state) : undefined;
    const constraints = checksOf(this.problem, "restriction", "step");
    return (found !== undefined && "states" in found ? found.states : []).filter((after) =>
      constraints.every((check) => this.#steps.truth(check, 1, state, after) === true),
    );
  }

  /** Returns some successors with the names and arguments of their actions. */
  labelledSuccessors(state: Row): readonly Successor[] {
    const { next } = this.problem;
    const found = next && this.#steps.attempt(next, () => this.#steps.levelled.evaluator.successors(next, state));
    return found == null || found instanceof EvaluationError ? [] : found;
  }

  /** Whether the explicit evaluator finds a predicate false or undefined in the state. */
  refutes(state: Row, predicate: Expr): boolean {
    const expr = cutChoices(this.problem.program, predicate, this.maxInteger);
    return (this.#steps.truth({ name: "a predicate", expr, span: expr.span }, 1, state) ?? true) !== true;
  }

  named(expr: Expr): Value | undefined {
    const key = expressionKey(expr);
    const known = this.#named.get(key);
    if (known !== undefined || this.#named.has(key)) return known;
    const cut = cutSet(this.problem.program, expr, this.maxInteger);
    const value = defined(this.#terms.attempt(cut, () => this.#terms.levelled.evaluator.constant(cut)));
    this.#named.set(key, value);
    return value;
  }

  opaque(opaque: Opaque, args: Row): Value | undefined {
    spend(ticks.memo);
    const computed = this.#opaque.get(opaque.hash) ?? this.#compile(opaque);
    let value = computed.memo.get(args);
    if (value === undefined) {
      value = this.#evaluate(opaque, computed.expr, args) ?? null;
      if (computed.memo.size >= maxMemo) computed.memo = new StateMap();
      computed.memo.set(args, value);
    }
    if (value === null) this.failures++;
    return value ?? undefined;
  }

  #parameter(index: number): Problem["program"]["variables"][number] {
    const id = (this.problem.program.variables.length + index) as VariableId; // the brand's constructor
    return { id, name: `parameter ${index + 1}`, span: noSpan };
  }

  #compile({ hash, expr, parameters }: Opaque): Computed {
    const uses = new Map(parameters.map((id, i) => [id, variable(this.#parameter(i))]));
    const computed = { expr: substitute(expr, uses), memo: new StateMap<Value | null>() };
    this.#opaque.set(hash, computed);
    return computed;
  }

  #evaluate({ parameters, variables }: Opaque, expr: Expr, args: Row): Value | undefined {
    const { length } = this.problem.program.variables;
    const state = new Array<Value>(length + maxParameters).fill(false);
    for (const i of parameters.keys()) state[length + i] = args[i];
    for (const [i, id] of variables.entries()) state[id] = args[parameters.length + i];
    spend(ticks.state);
    return defined(this.#terms.attempt(expr, () => this.#terms.levelled.evaluator.state(expr, state)));
  }
}

const defined = (result: Value | EvaluationError | undefined): Value | undefined =>
  result instanceof EvaluationError ? undefined : result;
