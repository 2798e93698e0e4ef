// NOTE(confirmed errors): an evaluator that follows NOTE(hidden-errors) raises an alarm if an evaluation might fail in some
// image of a state, and many alarms are false. A declared SYMMETRY is kept through those: the evaluation is repeated in the
// real order, and then in each image of that one state. Only a failure there restarts the search without SYMMETRY.
import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Expr, NamedExpr, Program } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import type { Value } from "../../../core/value/value.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { Asymmetry, EvaluationError, type Evaluator, isAbandoned } from "../../../semantics/evaluator/index.ts";
import { type Permutation, permute } from "./symmetry.ts";

type State = readonly Value[];
type Visit = Parameters<Evaluator["visitSuccessors"]>[2];
type Label = Evaluator["labels"][number];

export interface Evaluators {
  /** It evaluates as a search without the rule does, with all effects. */
  readonly real: Evaluator;
  /** It follows NOTE(hidden-errors), and has no output. */
  readonly wary: Evaluator;
  /** It knows no symmetry, and has no output. */
  readonly ofImages: Evaluator;
}

const hasEffect = mayHaveOther(["assert", "outside"]);
const composes = reaches((e) => e.kind === "builtin" && e.operator === "\\cdot");
const alarm = Symbol("alarm");

/** Evaluates like `real`, but throws `Asymmetry` if a state function, an action or Next fails in an image of the states.
 *  Without an alarm or an effect, only `wary` runs. */
export class ConfirmingEvaluator implements Evaluator {
  readonly program: Program;
  readonly #evaluators: Evaluators;
  readonly #group: readonly Permutation[];
  readonly #isObserved: boolean;
  /** Whether `real` must evaluate an expression in any case. */
  readonly #needsReal = new Map<Expr, boolean>();
  /** The labels of `real` and `wary`, and the index here of each of theirs. */
  readonly #labels: Label[] = [];
  readonly #indices = new Map<Evaluator, number[]>();

  /** `group` leaves out the identity. If the evaluations are `isObserved`, as by a profiler, `real` does all of them. */
  constructor(evaluators: Evaluators, group: readonly Permutation[], isObserved: boolean) {
    this.program = evaluators.real.program;
    this.#evaluators = evaluators;
    this.#group = group;
    this.#isObserved = isObserved || this.program.skipsUndefined === true;
  }

  state(expr: Expr, values: State, witnesses?: State): Value {
    return this.#value([expr], [values], (evaluator, [state]) => evaluator.state(expr, state, witnesses));
  }

  firstFalse(predicates: readonly Expr[], values: State): number {
    return this.#value(predicates, [values], (evaluator, [state]) => evaluator.firstFalse(predicates, state));
  }

  step(expr: Expr, values: State, next: State, witnesses?: State): Value {
    return this.#value([expr], [values, next], (evaluator, [from, to]) => evaluator.step(expr, from, to, witnesses));
  }

  #value<T>(
    exprs: readonly Expr[],
    given: readonly State[],
    run: (evaluator: Evaluator, states: readonly State[]) => T,
  ): T {
    const needsReal = this.#prepare(exprs);
    // a state under construction changes while its own evaluator runs
    const states = given.map((state) => state.slice());
    const found = orAlarm(() => run(this.#evaluators.wary, states));
    if (found !== alarm && !needsReal) return found;
    const value = run(this.#evaluators.real, states);
    if (found === alarm) this.#confirm(exprs[0], states, run);
    return value;
  }

  visitSuccessors(next: Expr, values: State, visit: Visit): void {
    const { real, wary } = this.#evaluators;
    const needsReal = this.#prepare([next]);
    let [visited, isVisiting] = [0, false];
    const visitOnce = this.#relabelled(wary, visit);
    const found = orAlarm(
      () =>
        wary.visitSuccessors(next, values, (state, label) => {
          if (needsReal) return;
          isVisiting = true;
          visitOnce(state, label);
          isVisiting = false;
          visited++;
        }),
      () => !isVisiting,
    );
    if (found !== alarm && !needsReal) return;
    // both evaluators find the same successors in the same order
    const visitRest = this.#relabelled(real, visit);
    real.visitSuccessors(next, values, (state, label) => (visited-- > 0 ? undefined : visitRest(state, label)));
    if (found === alarm) this.#confirm(next, [values], (one, [image]) => one.visitSuccessors(next, image, () => {}));
  }

  /** Returns whether `real` must evaluate these too. If so, the other evaluators get its registers. */
  #prepare(exprs: readonly Expr[]): boolean {
    const { program } = this;
    const isNeeded = (e: Expr): boolean => this.#isObserved || hasEffect(program, e) || composes(program, e);
    if (!exprs.some((e) => this.#needsReal.getOrInsertComputed(e, isNeeded))) return false;
    const { real, wary, ofImages } = this.#evaluators;
    for (const { registers } of [wary, ofImages])
      for (const [key, register] of real.registers) registers.set(key, register);
    return true;
  }

  #confirm(
    { span }: Expr,
    states: readonly State[],
    run: (evaluator: Evaluator, images: readonly State[]) => unknown,
  ): void {
    for (const permutation of this.#group) {
      spend(ticks.state);
      const images = states.map((state) => state.map((value) => permute(value, permutation)));
      try {
        run(this.#evaluators.ofImages, images);
      } catch (error) {
        if (!(error instanceof EvaluationError) || isAbandoned(error.diagnostic)) throw error;
        const at = error.diagnostic.span;
        throw new Asymmetry("an evaluation error", at.file.startsWith("<") ? span : at);
      }
    }
  }

  #relabelled(evaluator: Evaluator, visit: Visit): Visit {
    const indices = this.#indicesOf(evaluator);
    return (state, label) => visit(state, indices[label] ?? this.#indicesOf(evaluator)[label]);
  }

  #indicesOf(evaluator: Evaluator): readonly number[] {
    const indices = this.#indices.getOrInsert(evaluator, []);
    for (let i = indices.length; i < evaluator.labels.length; i++) {
      const label = evaluator.labels[i];
      const known = this.#labels.findIndex(
        ({ name, span, defined }) => name === label.name && span === label.span && defined === label.defined,
      );
      indices.push(known < 0 ? this.#labels.push(label) - 1 : known);
    }
    return indices;
  }

  get labels(): readonly Label[] {
    for (const evaluator of this.#indices.keys()) this.#indicesOf(evaluator);
    return this.#labels;
  }

  hasDependedOnOrder(expr: Expr): boolean {
    return this.#evaluators.real.hasDependedOnOrder(expr) || this.#evaluators.wary.hasDependedOnOrder(expr);
  }

  get repetitions(): number {
    return this.#evaluators.real.repetitions + this.#evaluators.wary.repetitions;
  }

  // Init and constants have no images, and traces are rebuilt from steps that the search has checked.

  visitInitial(init: Expr, visit: Visit): void {
    const { real } = this.#evaluators;
    real.visitInitial(init, this.#relabelled(real, visit));
  }

  constant(expr: Expr): Value {
    return this.#evaluators.real.constant(expr);
  }

  assumption(): NamedExpr | null {
    return this.#evaluators.real.assumption();
  }

  readonly initialStates: Evaluator["initialStates"] = (init) => this.#evaluators.real.initialStates(init);
  readonly successors: Evaluator["successors"] = (next, values) => this.#evaluators.real.successors(next, values);
  readonly visitLabelled: Evaluator["visitLabelled"] = (...all) => this.#evaluators.real.visitLabelled(...all);
  readonly pinned: Evaluator["pinned"] = (pins, run) =>
    this.#evaluators.real.pinned(pins, () => this.#evaluators.wary.pinned(pins, run));

  get registers(): Evaluator["registers"] {
    return this.#evaluators.real.registers;
  }

  get between(): number {
    return this.#evaluators.real.between;
  }
}

/** Returns `alarm` in place of an `Asymmetry` that `isOwn` accepts. */
function orAlarm<T>(run: () => T, isOwn = (): boolean => true): T | typeof alarm {
  try {
    return run();
  } catch (error) {
    if (error instanceof Asymmetry && isOwn()) return alarm;
    throw error;
  }
}
