import type { Expr } from "../../../src/core/ir/ir.ts";
import type { Span } from "../../../src/base/span.ts";
import { FALSE, type Term, not } from "../../../src/solver/term/term-table.ts";
import { project } from "../../../src/solver/term/project.ts";
import { type Age, ageOf, dependsOnYounger } from "../../../src/solver/term/younger.ts";
import { explore } from "./action.ts";
import {
  type Context,
  type Failure,
  type Machine,
  type StateSym,
  Unsupported,
  derive,
  fail,
  possible,
  unfoldingsIn,
  whileEncoding,
} from "../context.ts";
import { inExamples } from "./eliminate.ts";
import { unstorableIn } from "../operators/total-functions.ts";
import { listedInside } from "../operators/pointwise.ts";
import { type Chosen, joinChosen } from "./first-choice.ts";
import { mergeAll } from "../values/merge.ts";
import { Inputs, type LabelSym, type Outcome, selectors } from "./outcome.ts";
import { emptyPath } from "../path.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { isLimit } from "../unwinding.ts";
import { type Chooser, positiveBinders } from "../../../src/core/ir/positive-binders.ts";
import { isUndefined, withoutFailing } from "../undefined-values.ts";
import { readsSkolem } from "../operators/choose-in-interval.ts";
import { hasChosenSince } from "../free-choice.ts";

/** All states that Init allows, or that one step of Next leads to, as one guarded state. */
export interface Step {
  /** What restricts selectors; satisfiable whatever the state is. To be asserted before anything of the step is asked
   *  about. */
  readonly inputs: readonly Term[];
  /** The inputs of the step are younger. */
  readonly age: Age;
  /** Some outcome is selected: the condition for the step to be taken at all. */
  readonly taken: Term;
  /** The selector of each outcome, under the condition that allows it; none if there is no choice. */
  readonly selectors: readonly Guarded<Term>[];
  readonly state: StateSym;
  readonly labels: readonly Guarded<LabelSym | null>[];
  /** The values of each choice, on all branches of the step. */
  readonly chosen: ReadonlyMap<Chooser, ReadonlySet<Sym>>;
  /** What \E has chosen so far from values that may be exchanged. */
  readonly chosenBefore: Chosen | undefined;
  /** Where evaluating goes wrong; `guard` speaks about the state before and picks, not about selectors. */
  readonly failures: readonly Failure[];
  /** Where an outcome leaves variables unassigned. */
  readonly incomplete: readonly Incomplete[];
  /** The state before has a successor. False also where only a choice from an infinite or large set could tell: then it
   *  may have one. */
  readonly enabled: Term;
  /** `enabled` may be false in a state with successors. */
  readonly enabledIsDoubtful: boolean;
}

export interface Incomplete {
  readonly guard: Term;
  readonly label: LabelSym | null;
  readonly variables: readonly string[];
}

/** The root context: no path, no locals. */
export function rootContext(machine: Machine, state: StateSym | null, next: StateSym | null): Context {
  return {
    machine,
    m: machine.m,
    path: emptyPath,
    env: null,
    state,
    next,
    level: state === null ? 0 : (machine.levels.get(state) ?? null),
    failures: [],
    depth: 0,
    unfoldings: unfoldingsIn(machine, state),
    applied: false,
    iteration: null,
    caller: null,
    prefersWitness: null,
  };
}

/** The initial states. */
export function initialStep(machine: Machine, init: Expr): Step {
  return whileEncoding(machine, init, () => makeStep(machine, init, null, new Map()));
}

/** The successors of a guarded state; `chosen`: what \E has chosen on the way to it. */
export function nextStep(machine: Machine, next: Expr, state: StateSym, chosen: Chosen = new Map()): Step {
  return whileEncoding(machine, next, () => makeStep(machine, next, state, chosen));
}

/** One branch through Next: when it is taken, and its successor. */
export interface Branch extends Pick<Step, "state" | "labels"> {
  readonly guard: Term;
}

/** Like `nextStep`, but the branches are not merged. All terms range over free inputs; `fails` says when Next cannot be
 *  evaluated. Throws `Unsupported` if the inputs need side conditions. */
export function nextBranches(
  machine: Machine,
  next: Expr,
  state: StateSym,
): { readonly branches: readonly Branch[]; readonly fails: Term } {
  const { cx, inputs, found } = waysThrough(machine, next, state, undefined);
  if (inputs.cut || inputs.constraints.length > 0)
    throw new Unsupported("a step chooses from an infinite or very large set", next.span);
  const branches = found.filter(isComplete).map((outcome) => {
    const { path, values, labels } = listedOutcome(cx, outcome, next.span);
    return { guard: path.term, state: values, labels };
  });
  const incomplete = found.filter((outcome) => !isComplete(outcome)).map(({ path }) => path.term);
  return { branches, fails: machine.m.terms.any([...cx.failures.map(({ guard }) => guard), ...incomplete]) };
}

const isComplete = (o: Outcome): boolean => o.values.every((v) => v !== null);

function makeStep(machine: Machine, e: Expr, state: StateSym | null, before: Chosen): Step {
  const { program } = machine;
  const ways = waysThrough(machine, e, state, before);
  const { cx, inputs, found } = ways;
  const complete = found.filter(isComplete).flatMap((o) => {
    const listed = (): readonly Outcome[] => [listedOutcome(cx, o, e.span)];
    return program.skipsUndefined === true ? withoutFailing(cx, listed) : listed();
  });
  const incomplete = found
    .filter((o) => !isComplete(o))
    .map((o) => ({
      guard: o.path.term,
      label: o.labels[0]?.value ?? null,
      variables: program.variables.filter((v) => o.values[v.id] === null).map((v) => v.name),
    }));
  let known: Enabled | null = null;
  const enabled = (): Enabled => {
    known ??= whileEncoding(machine, e, () => enabledBy(machine, e, state, ways, machine.exchanges.length > 0));
    return known;
  };
  return {
    ...(machine.profiler === null
      ? select(machine, inputs, complete)
      : machine.profiler.measure(e, () => select(machine, inputs, complete))),
    inputs: inputs.constraints,
    age: ways.age,
    chosen: inputs.chosen,
    failures: cx.failures,
    incomplete,
    get enabled(): Term {
      return enabled().term;
    },
    get enabledIsDoubtful(): boolean {
      return enabled().doubtful;
    },
  };
}

/** All ways through an action, and what was made for them. */
interface Ways {
  readonly cx: Context;
  readonly inputs: Inputs;
  /** What restricts the inputs, without what is added when an outcome is selected. */
  readonly constraints: readonly Term[];
  readonly found: readonly Outcome[];
  /** Whether any input was made on the branches. */
  readonly hasInputs: boolean;
  /** Inputs are younger. */
  readonly age: Age;
}

/** `before` undefined: the order in which values are chosen does not matter. */
function waysThrough(machine: Machine, e: Expr, state: StateSym | null, before: Chosen | undefined): Ways {
  const { m, program } = machine;
  const age = ageOf(m.terms);
  const inputs = new Inputs(m);
  const unassigned = program.variables.map((): null => null);
  const cx = derive(rootContext(machine, state, unassigned), { prefersWitness: positiveBinders(program, e) });
  const all = explore({ cx, inputs, init: state === null, label: { name: "Next", span: e.span, arguments: [] } }, e, {
    path: emptyPath,
    values: unassigned,
    labels: [],
    chosen: before,
  });
  const found = all.filter((o) => possible(cx, o.path.term));
  return {
    cx,
    inputs,
    constraints: inputs.constraints.slice(),
    found,
    hasInputs: inputs.made.length + inputs.integers > 0,
    age,
  };
}

/** As in TLC, the values of variables are listed, and a value that cannot be is an error. */
function listedOutcome(cx: Context, o: Outcome, span: Span): Outcome {
  const inside = derive(cx, { path: o.path });
  const values = o.values.map((v) => (v === null ? v : listedInside(inside, v, span)));
  fail(inside, cx.m.terms.any(values.map((v) => (v === null ? FALSE : unstorableIn(cx.m, v)))), "infinite", span);
  return values.every((v, i) => v === o.values[i]) ? o : { ...o, values };
}

/** The same step to a state that is written in another way. */
export function withState(step: Step, state: StateSym): Step {
  const { inputs, age, taken, labels, chosen, chosenBefore, failures, incomplete } = step;
  return {
    inputs,
    age,
    taken,
    selectors: step.selectors,
    state,
    labels,
    chosen,
    chosenBefore,
    failures,
    incomplete,
    get enabled(): Term {
      return step.enabled;
    },
    get enabledIsDoubtful(): boolean {
      return step.enabledIsDoubtful;
    },
  };
}

interface Enabled {
  readonly term: Term;
  readonly doubtful: boolean;
}

/** Whether there is a successor, by the conditions of the ways through a step. What is chosen by inputs may not matter to
 *  any way, or some that it does not matter to may leave no state without a successor; else the step is walked again.
 *  `isPart`: there are more ways, which were left out because of NOTE(precedence). */
function enabledBy(machine: Machine, e: Expr, state: StateSym | null, ways: Ways, isPart: boolean): Enabled {
  const { terms } = machine.m;
  const { inputs, constraints, age } = ways;
  const conditions = conditionsOf(ways.cx, ways.found);
  if (state === null) return { term: terms.any(conditions), doubtful: false };
  const independent = conditions.filter((t) => !dependsOnYounger(terms, t, age));
  const term = terms.any(independent);
  const isExact = !isPart && !inputs.cut && independent.length === conditions.length;
  if (isExact || !machine.feasible([not(term)], true)) return { term, doubtful: false };
  // a Skolem constant is no choice of the step, and a guard that reads it may be false
  if (machine.limits.skolems && readsSkolem(machine, terms.all([terms.any(conditions), ...constraints]), age))
    return isPart || ways.hasInputs ? { term, doubtful: true } : { term: terms.any(conditions), doubtful: false };
  const met = inExamples(machine, { conditions, constraints, inputs: inputs.made, age }, term);
  if (!machine.feasible([not(met.term)], true)) return { term: met.term, doubtful: false };
  if (isPart) return enabledBy(machine, e, state, waysThrough(machine, e, state, undefined), false);
  if (met.isComplete && !inputs.cut) return { term: met.term, doubtful: false };
  const projected = inputs.cut ? null : project(terms, terms.and(terms.any(conditions), terms.all(constraints)), age);
  if (projected !== null) return { term: projected, doubtful: false };
  const walked = enabledAtAll(machine, e, state);
  if (walked === null) return { term: met.term, doubtful: true };
  if (!walked.cut) return { term: walked.term, doubtful: false };
  const known = terms.or(met.term, walked.term); // each covers some of the states with a successor
  return { term: known, doubtful: machine.feasible([not(known)], true) };
}

/** When each branch may lead to a successor. A skipped one may, so it never counts towards a deadlock. */
function conditionsOf({ machine, failures }: Context, outcomes: readonly Outcome[]): readonly Term[] {
  const skipped = machine.program.skipsUndefined === true ? failures.filter(isUndefined) : [];
  return [...outcomes.map((o) => o.path.term), ...skipped.map((f) => f.guard)];
}

/** Without a free choice from a finite set, and with those from infinite ones projected away, so that the result is a
 *  condition on the state alone; null if that fails. `cut`: there may be more choices, because a set is too large to
 *  try all its elements, or because an evaluation may not end. */
function enabledAtAll(
  machine: Machine,
  e: Expr,
  state: StateSym,
): { readonly term: Term; readonly cut: boolean } | null {
  const unassigned = machine.program.variables.map((): null => null);
  const cx = rootContext(machine, state, unassigned);
  const { terms } = machine.m;
  const age = ageOf(terms);
  const inputs = new Inputs(machine.m, "infinite");
  try {
    const outcomes = explore({ cx, inputs, init: false }, e, { path: emptyPath, values: unassigned, labels: [] });
    const isPart = cx.failures.some((f) => f.kind === "infinite" || isLimit(f));
    const term = project(terms, terms.and(terms.any(conditionsOf(cx, outcomes)), terms.all(inputs.constraints)), age);
    return term === null || hasChosenSince(machine, age) ? null : { term, cut: inputs.cut || isPart };
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    return null;
  }
}

function select(
  machine: Machine,
  inputs: Inputs,
  outcomes: readonly Outcome[],
): Pick<Step, "taken" | "selectors" | "state" | "labels" | "chosenBefore"> {
  const { m, program } = machine;
  const chosen = outcomes.length === 1 ? [outcomes[0].path.term] : selectors(m, inputs, outcomes, "action");
  const state = program.variables.map((v): Sym => {
    const parts = outcomes.map((o, i) => ({ guard: chosen[i], value: o.values[v.id] ?? m.ground(false) }));
    return parts.length === 0 ? m.ground(false) : whileEncoding(machine, v, () => mergeAll(m, parts));
  });
  const labels = outcomes.flatMap((o, i) =>
    o.labels.length === 0
      ? [{ guard: chosen[i], value: null }]
      : o.labels.map((l) => ({ guard: m.terms.and(chosen[i], l.guard), value: l.value })),
  );
  const before = joinChosen(
    machine,
    outcomes.map((o, i) => ({ guard: chosen[i], value: o.chosen })),
  );
  const ways = outcomes.length === 1 ? [] : outcomes.map((o, i) => ({ guard: o.path.term, value: chosen[i] }));
  return { taken: m.terms.any(chosen), selectors: ways, state, labels, chosenBefore: before };
}
