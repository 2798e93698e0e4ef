import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import type { Expr, NamedExpr, Program } from "../../core/ir/ir.ts";
import type { Profiler } from "../../core/profile/index.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/value.ts";
import { Analysis } from "./compile/analysis.ts";
import type { Probes } from "./compile/probes.ts";
import { CodeBase, type StaticLabel } from "./compile/unit.ts";
import { CompiledCode, type Purpose } from "./compiled.ts";
import { withSpecificHint } from "./specific-hint.ts";
import { evaluationDiagnostic } from "./catalogue.ts";
import { EvaluationError } from "./evaluation-error.ts";
import { demand } from "./runtime/demand.ts";
import { Failure } from "./runtime/failure.ts";
import { force, maxWithoutWitnesses } from "./runtime/force.ts";
import { shown } from "./runtime/unlisted.ts";
import { Machine, type Phase } from "./runtime/machine.ts";
import type { Registers, Surroundings } from "./runtime/surroundings.ts";
import { maxSetSize, type Outcome } from "./runtime/lazy.ts";
import { overflowDiagnostic } from "./runtime/recursions.ts";
import type { Sampler } from "./runtime/sampler.ts";
import { positiveBinders } from "../../core/ir/positive-binders.ts";
import { Pins } from "./runtime/pins.ts";
import { abandonAfter, tuning, watchEvaluation } from "../../runtime/index.ts";
import { asCalled, Asymmetry, type Interchange } from "./runtime/asymmetry.ts";
import { CacheGuards } from "./runtime/cache-guards.ts";
import { type Observe, OrderComparison } from "./runtime/order-comparison.ts";
import { everyOrder, inEveryOrder } from "../../core/value/every-order.ts";

export interface EvaluatorOptions extends Partial<Surroundings> {
  /** Measures each expression that is evaluated; the code is slower then. */
  readonly profiler?: Profiler;
  /** Values that may be exchanged: Asymmetry is thrown where a result depends on their order. */
  readonly interchange?: Interchange | undefined;
  /** Searches find some of the states, in random order. */
  readonly sampler?: Sampler;
  /** Work seconds for enumerating large sets after no witness has fitted. */
  readonly enumerationSeconds?: number;
  /** Called for each state that `initialStates` or `successors` stores. It may throw, to end the enumeration. */
  readonly onStored?: () => void;
  /** Called with the outcome of each Boolean operand and a small number that identifies it; must return the outcome. */
  readonly onTest?: (test: number, truth: boolean) => boolean;
  readonly probes?: Probes;
  /** A quantifier over a wide interval skips the elements that its linear guards exclude. Default: false. */
  readonly narrowsIntervals?: boolean;
}

/** A state that an action leads to. */
export interface Successor {
  readonly values: readonly Value[];
  readonly action: ActionLabel;
}

export interface InitialState {
  readonly values: readonly Value[];
  readonly action: ActionLabel | null;
}

/** Called with each state found. `values` is overwritten afterwards: copy what is kept. `label` is an index into
 *  `labels`. */
export type Visit = (values: readonly Value[], label: number) => void;

/** Evaluates the expressions of one program over concrete states. All methods throw EvaluationError where an expression
 *  has no value. */
export interface Evaluator {
  readonly program: Program;
  constant(expr: Expr): Value;
  /** A state-level expression. `witnesses` stand for the elements of infinite sets in the search for a \E: one that is
   *  found is a real one. */
  state(expr: Expr, values: readonly Value[], witnesses?: readonly Value[]): Value;
  /** The index of the first state predicate that is not TRUE, or -1. Cheaper than asking for each. */
  firstFalse(predicates: readonly Expr[], values: readonly Value[]): number;
  /** An action-level expression over two states. */
  step(expr: Expr, values: readonly Value[], next: readonly Value[], witnesses?: readonly Value[]): Value;
  /** Runs evaluations with their choices restricted by `pins`. */
  pinned<T>(pins: Pins, run: () => T): T;
  /** The first assumption that is not true, or null. */
  assumption(): NamedExpr | null;
  initialStates(init: Expr): readonly InitialState[];
  successors(next: Expr, values: readonly Value[]): readonly Successor[];
  /** The fast forms, for a search: no labels' arguments and no copies. States come in the same order, repetitions
   *  included. */
  visitInitial(init: Expr, visit: Visit): void;
  visitSuccessors(next: Expr, values: readonly Value[], visit: Visit): void;
  /** Like these two, with the arguments of actions, which `action` computes on demand. Null stands for Init. */
  visitLabelled(
    expr: Expr,
    values: readonly Value[] | null,
    visit: (values: readonly Value[], action: () => ActionLabel) => void,
  ): void;
  /** Whether an expression reaches a choice that has had several results so far; see NOTE(orders). */
  hasDependedOnOrder(expr: Expr): boolean;
  /** The number of evaluations so far that had to be repeated in other orders. */
  readonly repetitions: number;
  /** What the `label` of a visit means. */
  readonly labels: readonly StaticLabel[];
  readonly registers: Registers;
  /** States between the two actions of compositions that the searches for successors have found so far. */
  readonly between: number;
}

/** Makes an evaluator. Expressions are compiled to JavaScript when they are first evaluated. */
export function createEvaluator(program: Program, options: EvaluatorOptions = {}): Evaluator {
  return new CompiledEvaluator(program, options);
}

class CompiledEvaluator implements Evaluator {
  readonly #enumerationSeconds: number;
  readonly #onStored: EvaluatorOptions["onStored"];
  readonly program: Program;
  readonly #base: CodeBase;
  readonly #machine: Machine;
  readonly #code: CompiledCode;
  #searching = false;

  constructor(program: Program, options: EvaluatorOptions) {
    this.#onStored = options.onStored;
    this.#enumerationSeconds = options.enumerationSeconds ?? tuning.integers.enumeration;
    this.program = program;
    this.#base = new CodeBase(
      new Analysis(program),
      options.profiler !== undefined,
      options.interchange !== undefined,
      options.sampler !== undefined,
    );
    this.#machine = new Machine(program, this.#base.spans, {
      print: (text) => (this.#machine.orders?.isRepeating ? undefined : options.print?.(text)),
      writesFiles: () => !this.#machine.orders?.isRepeating && (options.writesFiles?.() ?? false),
      warn: options.warn ?? (() => undefined),
      seed: options.seed ?? 0,
      salt: options.salt ?? (() => 0),
      onDraw: options.onDraw,
      now: options.now ?? (() => 0),
      statistic: options.statistic ?? (() => undefined),
      mayLackRegister: options.mayLackRegister,
    });
    this.#machine.profiler = options.profiler ?? null;
    this.#machine.interchange = options.interchange ?? null;
    this.#base.findsHiddenErrors = options.interchange?.findsHiddenErrors === true;
    const orders = options.interchange?.comparedOrders ?? null;
    if (orders !== null) {
      this.#base.guards = new CacheGuards(program);
      this.#machine.orders = new OrderComparison(orders, this.#base.guards, this.#machine);
    }
    this.#machine.sampler = options.sampler ?? null;
    if (options.onTest !== undefined) this.#base.testObserver = this.#base.object(options.onTest);
    this.#base.narrowsIntervals = options.narrowsIntervals === true && options.sampler === undefined;
    this.#base.probes = options.probes ?? null;
    this.#machine.profiled = this.#base.profiled ?? [];
    this.#code = new CompiledCode(this.#base, this.#machine);
  }

  get labels(): readonly StaticLabel[] {
    return this.#base.labels;
  }

  get registers(): Registers {
    return this.#machine.registers;
  }

  get between(): number {
    return this.#machine.between;
  }

  get repetitions(): number {
    return this.#machine.orders?.repetitions ?? 0;
  }

  hasDependedOnOrder(expr: Expr): boolean {
    return this.#base.guards?.guardOf(expr)?.isValid === false;
  }

  constant(expr: Expr): Value {
    return this.#evaluate("constant", null, null, () => this.#value(expr, "next-value", "traced-next-value"));
  }

  state(expr: Expr, values: readonly Value[], witnesses?: readonly Value[]): Value {
    return this.#withWitnesses(expr, values, null, witnesses);
  }

  firstFalse(predicates: readonly Expr[], values: readonly Value[]): number {
    return this.#evaluate("state", values, null, () =>
      predicates.findIndex((p) => this.#value(p, "value", "traced-value") !== true),
    );
  }

  step(expr: Expr, values: readonly Value[], next: readonly Value[], witnesses?: readonly Value[]): Value {
    return this.#withWitnesses(expr, values, next, witnesses);
  }

  /** Tries the witnesses alone first: a disjunct that is false would enumerate its sets before the true one is reached. */
  #withWitnesses(
    expr: Expr,
    values: readonly Value[],
    next: readonly Value[] | null,
    witnesses?: readonly Value[],
  ): Value {
    const run = (): Value =>
      this.#evaluate(next === null ? "state" : "next", values, next, () => this.#value(expr, "value", "traced-value"));
    if (witnesses === undefined) return run();
    this.#machine.witnesses = witnesses;
    const positive = positiveBinders(this.program, expr);
    this.#machine.positive = expr.kind === "builtin" && expr.operator === "~" ? null : positive;
    try {
      const pins = new Pins(positive, (id) => (typeof id === "string" ? undefined : witnesses), maxWithoutWitnesses);
      const value = this.pinned(pins, run);
      if (value === true || !pins.hasSkipped) return value;
      const result = abandonAfter(this.#enumerationSeconds, run);
      if (result !== undefined) return result;
      throw new EvaluationError(
        evaluationDiagnostic("E517", { set: "of choices", size: "too many", limit: maxSetSize }, expr.span),
      );
    } finally {
      this.#machine.witnesses = null;
    }
  }

  pinned<T>(pins: Pins, run: () => T): T {
    this.#machine.pins = pins;
    try {
      return run();
    } finally {
      this.#machine.pins = null;
    }
  }

  assumption(): NamedExpr | null {
    return this.program.assumptions.find((a) => this.#truth(a) === false) ?? null;
  }

  #truth(assumption: NamedExpr): boolean {
    const value = this.constant(assumption.expr);
    if (typeof value === "boolean") return value;
    throw new EvaluationError(
      evaluationDiagnostic("E510", { operator: "ASSUME", value: String(value) }, assumption.span),
    );
  }

  initialStates(init: Expr): readonly InitialState[] {
    const found: InitialState[] = [];
    this.#searchOver(null, init, "labelled-init", "traced-init", (label, args) => {
      const values = this.#snapshot();
      const action = this.#label(label, args);
      found.push({ values, action: action.arguments.length === 0 && action.name === "Init" ? null : action });
    });
    return found;
  }

  successors(next: Expr, values: readonly Value[]): readonly Successor[] {
    const found: Successor[] = [];
    this.#searchOver(values, next, "labelled-next", "traced-next", (label, args) =>
      found.push({ values: this.#snapshot(), action: this.#label(label, args) }),
    );
    return found;
  }

  visitInitial(init: Expr, visit: Visit): void {
    this.#searchOver(null, init, "init", "traced-init", (label) => {
      this.#machine.iterations = 0; // an enumeration that yields states is not stuck
      return visit(this.#complete(), label);
    });
  }

  visitSuccessors(next: Expr, values: readonly Value[], visit: Visit): void {
    this.#searchOver(values, next, "next", "traced-next", (label) => visit(this.#complete(), label));
  }

  visitLabelled(
    expr: Expr,
    values: readonly Value[] | null,
    visit: (values: readonly Value[], action: () => ActionLabel) => void,
  ): void {
    const out: Machine["out"] = (label, args) => visit(this.#complete(), () => this.#labelIfDefined(label, args));
    if (values === null) this.#searchOver(null, expr, "labelled-init", "traced-init", out);
    else this.#searchOver(values, expr, "labelled-next", "traced-next", out);
  }

  /** The state under construction, which has all values when it is reported. */
  #complete(): readonly Value[] {
    return this.#machine.next as readonly Value[]; // generated code reports complete states only
  }

  #snapshot(): readonly Value[] {
    this.#onStored?.();
    return this.#complete().slice();
  }

  #label(index: number, args: readonly Outcome[] | null): ActionLabel {
    const label = this.#base.labels[index];
    const values = (args ?? []).map((a) => shown(force(a, -1)));
    return {
      name: label.name,
      span: label.span,
      arguments: label.arguments.map((name, i) => ({ name, value: values[i] })),
    };
  }

  /** An argument that the action has not needed may have no value. The label then has none. */
  #labelIfDefined(index: number, args: readonly Outcome[] | null): ActionLabel {
    try {
      return this.#label(index, args);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      const { name, span } = this.#base.labels[index];
      return { name, span, arguments: [] };
    }
  }

  /** Computes a value over these states. Under symmetry it must be the same in all orders; see NOTE(orders). */
  #evaluate<T extends Value>(
    phase: Phase,
    values: readonly Value[] | null,
    next: readonly Value[] | null,
    run: () => T,
  ): T {
    const { orders } = this.#machine;
    if (orders === null) return this.#over(phase, values, next, run);
    const evaluate = (): T => this.#over(phase, values, next, run);
    return orders.run(evaluate, (report) => report([evaluate()]));
  }

  /** Runs with these states in the machine. Within the visit of a search, its states are put back afterwards. */
  #over<T>(phase: Phase, values: readonly Value[] | null, next: readonly Value[] | null, run: () => T): T {
    const machine = this.#machine;
    if (everyOrder.isOn !== this.#base.findsHiddenErrors)
      return inEveryOrder(!everyOrder.isOn, () => this.#over(phase, values, next, run));
    if (!this.#searching) {
      for (const call of this.#base.recursiveCalls) call.depth = 0;
      this.#enter(phase, values, next);
      const endWatch = watchEvaluation(overdue);
      try {
        return run();
      } finally {
        endWatch?.();
      }
    }
    const saved = {
      phase: machine.phase,
      current: machine.current.slice(),
      next: machine.next.slice(),
      out: machine.out,
      random: machine.random,
    };
    try {
      this.#enter(phase, values, next);
      return run();
    } finally {
      this.#enter(saved.phase, saved.current, saved.next);
      machine.out = saved.out;
      machine.random = saved.random;
    }
  }

  #enter(phase: Phase, values: readonly Value[] | null, next: readonly (Value | undefined)[] | null): void {
    const machine = this.#machine;
    machine.phase = phase;
    demand.applied = false; // an evaluation before may have ended in an error
    machine.epoch.now++;
    machine.iterations = 0;
    machine.random = null;
    if (values !== null) for (let i = 0; i < values.length; i++) machine.current[i] = values[i];
    for (let i = 0; i < machine.next.length; i++) machine.next[i] = next === null ? undefined : next[i];
  }

  /** Under symmetry, each action must have the same successors in the orders of NOTE(twins). The initial states need
   *  not be symmetric. */
  #searchOver(
    values: readonly Value[] | null,
    expr: Expr,
    purpose: Purpose,
    traced: Purpose,
    out: Machine["out"],
  ): void {
    const machine = this.#machine;
    if (machine.orders === null) return this.#searchOnce(values, expr, purpose, traced, out);
    const observe: Observe = (report) => {
      const { between } = machine;
      this.#searchOnce(values, expr, purpose, traced, (label) => {
        const { file, start } = this.#base.labels[label].defined;
        report([file, start, ...this.#complete()]);
      });
      machine.between = between;
    };
    const search = (): void => this.#searchOnce(values, expr, purpose, traced, out);
    if (values === null) machine.orders.run(search, null);
    else machine.orders.run(search, observe, machine.interchange?.twinsIn?.(values));
  }

  #searchOnce(
    values: readonly Value[] | null,
    expr: Expr,
    purpose: Purpose,
    traced: Purpose,
    out: Machine["out"],
  ): void {
    this.#over(values === null ? "init" : "next", values, null, () => {
      const outer = this.#searching;
      this.#searching = true;
      try {
        this.#machine.out = out;
        this.#code.run(expr, purpose)();
      } catch (error) {
        throw this.#explain(error, expr, () => {
          this.#machine.next.fill(undefined);
          this.#machine.out = () => undefined;
          this.#code.run(expr, traced)();
        });
      } finally {
        this.#searching = outer;
      }
    });
  }

  #value(expr: Expr, purpose: Purpose, traced: Purpose): Value {
    try {
      return this.#code.run(expr, purpose)();
    } catch (error) {
      throw this.#explain(error, expr, () => this.#code.run(expr, traced)());
    }
  }

  #overflow({ span }: Expr): EvaluationError {
    const { phase, current } = this.#machine;
    const variables = phase === "state" || phase === "next" ? this.program.variables : [];
    const state = variables.map(({ name }, i) => [name, current[i]] as const);
    return new EvaluationError(overflowDiagnostic(this.#base.recursiveCalls, span, state));
  }

  /** What to throw for what compiled code threw. It is run once more, in a form that keeps track of the operators on
   *  the way. */
  #explain(error: unknown, expr: Expr, rerun: () => void): unknown {
    if (error instanceof Overdue) return new EvaluationError(evaluationDiagnostic(error.code, undefined, expr.span));
    if (this.#base.findsHiddenErrors)
      return error instanceof Failure || isStackOverflow(error)
        ? new Asymmetry("an evaluation error", expr.span)
        : error;
    if (isStackOverflow(error)) return this.#overflow(expr);
    if (error instanceof Asymmetry) return asCalled(thrownBy(rerun, Asymmetry) ?? error);
    if (!(error instanceof Failure)) return error;
    const failure = thrownBy(rerun, Failure) ?? error;
    const span = this.#base.spans[failure.site] ?? expr.span;
    return new EvaluationError(withSpecificHint(failure.diagnose(span), failure.frames, this.program), failure.frames);
  }
}

/** Thrown through compiled code when the budget is spent. */
class Overdue {
  readonly code: "E542" | "E543";
  constructor(code: Overdue["code"]) {
    this.code = code;
  }
}

function overdue(limit: "timeout" | "interrupted"): never {
  throw new Overdue(limit === "timeout" ? "E542" : "E543");
}

function thrownBy<T>(run: () => void, kind: new (...args: never[]) => T): T | null {
  demand.applied = false;
  try {
    run();
    return null;
  } catch (error) {
    return error instanceof kind ? error : null;
  }
}
