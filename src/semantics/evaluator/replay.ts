import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import type { Value } from "../../core/value/value.ts";
import { EvaluationError, isUnlistable } from "./evaluation-error.ts";
import type { Evaluator, Visit } from "./evaluator.ts";
import { truthOf } from "./judge.ts";
import { isPartial } from "./runtime/force.ts";
import { differences, witnessesIn } from "./witnesses.ts";
import { type Chooser, positiveBinders } from "../../core/ir/positive-binders.ts";
import { Pins } from "./runtime/pins.ts";
import { hasSummary, summaryReason } from "../../core/value/summary.ts";
import type { Levelled } from "./levelled.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { trustingFilters } from "./runtime/wide-filters.ts";

/** `diagnostic` is that of a claimed evaluation error, which may be a limit of this evaluator. A refusal names the
 *  state (from 0) where the trace stops being one of the spec's; `undecided`: it was not refuted, only this evaluator
 *  cannot tell. `witnessed`: the trace with the `witnesses` that another replay needs, if it needs any. */
export type Replayed =
  | { readonly ok: true; readonly diagnostic: Diagnostic | null; readonly witnessed?: Trace }
  | {
      readonly ok: false;
      readonly step: number;
      readonly reason: string;
      readonly undecided: boolean;
      /** Init, Next or a constraint cannot be evaluated on the way, so the claim is neither confirmed nor refuted. */
      readonly isObstructed?: boolean;
    };

/** The values that a solver has chosen in one step. */
export type Choices = ReadonlyMap<Chooser, readonly Value[]>;

/** Checks a trace state by state: the first state against Init, each step against Next, CONSTRAINTs in all states but
 *  the last and ACTION_CONSTRAINTs on all steps but the last, and then that its end is wrong as claimed (null: nothing is). Where a \E ranges over an infinite
 *  set in a step or a constraint, the values that occur in the two states and in the label are tried, and those
 *  `chosen` for it; a violation is judged without them first. `atLevel` is told TLCGet("level") before each evaluation: 0 in
 *  Init, then the number of the state, from 1; of a step that of its first state. */
export function replay(
  problem: Problem,
  evaluator: Evaluator,
  trace: Trace,
  claim: Wrong | null,
  atLevel: (level: number) => void = () => undefined,
  chosen: readonly Choices[] = [],
): Replayed {
  return trustingFilters(() => new Replay(problem, evaluator, trace, atLevel, chosen).run(claim));
}

/** `replay` of a trace whose steps are known to be real. Witnesses are taken from `outline`, which has plain values. */
export function replayEnd(
  problem: Problem,
  { evaluator, atLevel }: Levelled,
  trace: Trace,
  outline: Trace,
  claim: Wrong,
  chosen: readonly Choices[],
): Replayed {
  return trustingFilters(() => new Replay(problem, evaluator, trace, atLevel, chosen).end(claim, outline));
}

/** Smaller sets are enumerated, so that the error reported is the one that TLC meets first. */
export const maxUnpinned = 64;

const smallIntegers = Array.from({ length: 129 }, (_, i) => i - 64);

type Truth = boolean | EvaluationError;

type Refusal = Extract<Replayed, { readonly ok: false }>;

class Replay {
  readonly #problem: Problem;
  readonly #evaluator: Evaluator;
  readonly #trace: Trace;
  readonly #atLevel: (level: number) => void;
  readonly #chosen: readonly Choices[];
  #outline: Trace;
  readonly #used = new Map<number, { readonly witnesses: readonly Value[] }>();

  constructor(
    problem: Problem,
    evaluator: Evaluator,
    trace: Trace,
    atLevel: (level: number) => void,
    chosen: readonly Choices[],
  ) {
    this.#problem = problem;
    this.#evaluator = evaluator;
    this.#trace = trace;
    this.#outline = trace;
    this.#atLevel = atLevel;
    this.#chosen = chosen;
  }

  run(claim: Wrong | null): Replayed {
    const { states } = this.#trace;
    const summarized = states.findIndex(({ values }) => values.some(hasSummary));
    if (summarized >= 0) return { ok: false, step: summarized, reason: summaryReason, undecided: true };
    for (let i = 0; i < states.length; i++) {
      const refused = i === 0 ? this.#initial() : this.#step(i);
      const outside = refused ?? (i < states.length - 1 ? this.#outside(i) : null);
      if (outside !== null) return outside;
    }
    const end: Replayed = claim === null ? { ok: true, diagnostic: null } : this.#claimed(claim);
    if (!end.ok || this.#used.size === 0) return end;
    return { ...end, witnessed: { ...this.#trace, states: states.map((s, i) => ({ ...s, ...this.#used.get(i) })) } };
  }

  end(claim: Wrong, outline: Trace): Replayed {
    this.#outline = outline;
    for (let i = 0; i < outline.states.length - 1; i++) {
      const outside = this.#outside(i);
      if (outside !== null) return outside;
    }
    return this.#claimed(claim);
  }

  #values(i: number): readonly Value[] {
    return this.#trace.states[i].values;
  }

  #witnesses(i: number): readonly Value[] {
    const [before, after] = [i - 1, i].map((k) => this.#outline.states[k]?.values ?? []);
    const labels = this.#trace.states[i].action?.arguments.map((a) => a.value) ?? [];
    return witnessesIn([
      ...labels,
      ...(this.#trace.states[i].witnesses ?? []),
      ...[...(this.#chosen[i]?.values() ?? [])].flat(),
      ...after,
      ...before,
      ...differences(before, after),
    ]);
  }

  /** Evaluates Init or Next with only the choices that lead to state `i`; false if they are not known. */
  #asChosen(action: Expr, i: number, evaluate: () => Value, maxEnumerated = maxUnpinned): Truth {
    const [chosen, recorded] = [this.#chosen.at(i), this.#trace.states.at(i)?.witnesses];
    if (chosen === undefined && recorded === undefined) return false;
    const pins = new Pins(
      positiveBinders(this.#problem.program, action),
      (id) => chosen?.get(id) ?? recorded,
      maxEnumerated,
    );
    const truth = this.#truth(() => this.#evaluator.pinned(pins, evaluate));
    if (pins.used.size > 0) this.#used.set(i, { witnesses: [...pins.used] });
    return truth;
  }

  #initial(): Replayed | null {
    const { init } = this.#problem;
    if (init === null) return refuse(0, "there is no initial predicate");
    this.#atLevel(0);
    if (this.#asChosen(init, 0, () => this.#evaluator.state(init, this.#values(0))) === true) return null;
    const tried = this.#witnesses(0);
    const truth = this.#truth(() => this.#evaluator.state(init, this.#values(0), tried));
    if (truth === true) return null;
    // Init may assign values that it cannot compare, as in `x = 1 \/ x = "a"`
    const isIncomparable = typeof truth !== "boolean" && !isLimit(truth);
    const refused = refuseOnTheWay(0, "the first state is not an initial state", truth, tried);
    if (!isIncomparable) return refused;
    let isWhole = true;
    const seek = (visit: Visit): void => {
      // Init may have far too many states to enumerate
      isWhole =
        abandonAfter(tuning.budgets.initialReplay, () => [this.#evaluator.visitInitial(init, visit)]) !== undefined;
    };
    const visited = this.#isVisited(0, seek);
    return visited === true ? null : { ...refused, undecided: refused.undecided || !isWhole || isLimit(visited) };
  }

  /** Evaluates Next over the two states; where that fails, looks whether the search for successors comes by the second
   *  one before it fails. */
  #step(i: number): Replayed | null {
    const { next } = this.#problem;
    if (next === null) return refuse(i, "there is no next-state relation");
    this.#atLevel(i);
    if (this.#asChosen(next, i, () => this.#evaluator.step(next, this.#values(i - 1), this.#values(i))) === true)
      return null;
    const tried = this.#witnesses(i);
    const truth = this.#truth(() => this.#evaluator.step(next, this.#values(i - 1), this.#values(i), tried));
    if (truth === true) return null;
    const successors = (visit: Visit): void => this.#evaluator.visitSuccessors(next, this.#values(i - 1), visit);
    const visited = typeof truth !== "boolean" && this.#isVisited(i, successors);
    if (visited === true) return null;
    const reason = `the step from state ${i} to state ${i + 1} is not a step of the next-state relation`;
    return refuseOnTheWay(i, reason, isLimit(visited) && !isLimit(truth) ? visited : truth, tried);
  }

  /** Whether the enumeration visits state `i`, or the error that ends it before. */
  #isVisited(i: number, enumerate: (visit: Visit) => void): Truth {
    let found = false;
    const wanted = this.#values(i);
    const truth = this.#truth(() => {
      enumerate((values) => {
        found ||= values.every((v, j) => equalValues(v, wanted[j]));
      });
      return found;
    });
    return found || truth;
  }

  /** A state that is not the last has to be one that is expanded. */
  #outside(i: number): Replayed | null {
    this.#atLevel(i + 1);
    const refused = this.#restricted("state", i, `state ${i + 1} is outside the constraint`);
    if (refused !== null || i === 0) return refused;
    this.#atLevel(i);
    return this.#restricted("step", i, `the step to state ${i + 1} is outside the action constraint`);
  }

  #restricted(about: "state" | "step", i: number, reason: string): Replayed | null {
    const [state, next] = about === "state" ? [this.#values(i), null] : [this.#values(i - 1), this.#values(i)];
    for (const check of checksOf(this.#problem, "restriction", about)) {
      const tried = this.#witnesses(i);
      const truth = truthOf(this.#evaluator, check, state, next, tried);
      if (truth !== true) return refuseOnTheWay(i, `${reason} ${check.name}`, truth, tried);
    }
    return null;
  }

  #claimed(claim: Wrong): Replayed {
    const last = this.#trace.states.length - 1;
    if (claim.kind === "evaluation-error") return this.#failing(claim, last);
    if (last < 0) return refuse(0, "the trace has no states");
    if (claim.kind === "deadlock") return this.#deadlock(last);
    const truth = this.#violated(claim.check, last);
    if (typeof truth !== "boolean")
      return refuse(last, `${claim.check.name} cannot be evaluated at the end${because(truth)}`, truth);
    return truth ? refuse(last, `${claim.check.name} holds at the end of the trace`) : { ok: true, diagnostic: null };
  }

  /** The truth of a check that is claimed to be false. Witnesses may decide its quantifiers over infinite sets. */
  #violated(check: Check, last: number): Truth {
    const truth = this.#property(check, last);
    if (typeof truth === "boolean" || truth.diagnostic.code !== "E514") return truth;
    // under a negation no \E is positive, so the result is exact
    const expr: Expr = { kind: "builtin", operator: "~", arguments: [check.expr], span: check.span };
    const isFalse = this.#property({ ...check, expr }, last, [...this.#witnesses(last), ...smallIntegers]);
    return typeof isFalse === "boolean" ? !isFalse : isFalse;
  }

  #property(check: Check, last: number, witnesses?: readonly Value[]): Truth {
    const isAction = check.about === "step";
    this.#atLevel(isAction ? Math.max(1, last) : last + 1);
    // A behaviour of one state is followed by steps that change nothing.
    return isAction
      ? truthOf(this.#evaluator, check, this.#values(Math.max(0, last - 1)), this.#values(last), witnesses)
      : truthOf(this.#evaluator, check, this.#values(last), null, witnesses);
  }

  #deadlock(last: number): Replayed {
    const { next } = this.#problem;
    if (next === null) return refuse(last, "there is no next-state relation");
    this.#atLevel(last + 1);
    let count = 0;
    const truth = this.#truth(() => {
      this.#evaluator.visitSuccessors(next, this.#values(last), () => count++);
      return true;
    });
    if (count > 0) return refuse(last, "the last state has a successor");
    return typeof truth !== "boolean"
      ? refuseOnTheWay(last, "the successors of the last state cannot be enumerated", truth)
      : { ok: true, diagnostic: null };
  }

  #failing({ check }: Extract<Wrong, { kind: "evaluation-error" }>, last: number): Replayed {
    const truth = this.#evaluate(check, last);
    if (typeof truth === "boolean")
      return refuse(
        Math.max(0, last),
        `${check?.name ?? "the next-state relation"} can be evaluated at the end of the trace`,
      );
    return { ok: true, diagnostic: truth.diagnostic };
  }

  #evaluate(check: Check | null, last: number): Truth {
    const { init, next } = this.#problem;
    if (check !== null) return this.#property(check, last);
    this.#atLevel(last + 1);
    const action = last < 0 ? init : next;
    if (action === null) return true;
    const search = (): boolean => {
      if (last < 0) this.#evaluator.visitInitial(action, () => undefined);
      else this.#evaluator.visitSuccessors(action, this.#values(last), () => undefined);
      return true;
    };
    // many small sets multiply, and then they are pinned too
    const truth =
      abandonAfter(tuning.bounded.firstErrorSeconds, () => this.#asChosen(action, last + 1, search)) ??
      this.#asChosen(action, last + 1, search, 1);
    return typeof truth === "boolean" ? this.#truth(search) : truth;
  }

  #truth(evaluate: () => Value): Truth {
    try {
      return evaluate() === true;
    } catch (error) {
      if (error instanceof EvaluationError) return error;
      throw error;
    }
  }
}

function because(truth: Truth, tried: readonly Value[] = []): string {
  if (typeof truth !== "boolean") return `: ${truth.diagnostic.message}`;
  return isPartial(tried) ? ", for the sampled elements of infinite sets" : "";
}

/** Refuses a trace because of Init, Next or a constraint, which is false or undefined. */
function refuseOnTheWay(step: number, reason: string, truth: Truth, tried: readonly Value[] = []): Refusal {
  return { ...refuse(step, reason + because(truth, tried), truth, tried), isObstructed: typeof truth !== "boolean" };
}

/** `tried`: what stood for the elements of infinite sets. */
function refuse(step: number, reason: string, truth?: Truth, tried: readonly Value[] = []): Refusal {
  return { ok: false, step, reason, undecided: isLimit(truth) || isPartial(tried) };
}

/** Whether an evaluation has ended at a limit of this evaluator, and not at an error of the spec. */
const isLimit = (truth: Truth | undefined): boolean =>
  truth instanceof EvaluationError && (truth.diagnostic.limit === true || isUnlistable(truth.diagnostic));
