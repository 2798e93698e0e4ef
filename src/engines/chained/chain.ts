// The formula of the chained search; see docs/internals/chained-layers.md.
// - A turn is a step in which one fixed action may be taken or skipped.
// - A layer gives every action one turn, so it covers behaviours of many steps.
// - A link is Init or a turn, and the chain is the sequence of all links.
// - A target is a formula that holds in the behaviours with one particular error.
import type { Assignment } from "../../solver/term/assignment.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { Chooser } from "../../core/ir/positive-binders.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import {
  decodeChosen,
  decodeState,
  expansionTargets,
  failing,
  initialStep,
  isUnsupported,
  type Machine,
  nextStep,
  predicate,
  restrictions,
  type StateSym,
  type Step,
  stateTargets,
  stepFails,
  stepTargets,
  type Sym,
  type Target,
} from "../../../encodings/tla/index.ts";
import { merge } from "../../../encodings/tla/values/merge.ts";
import type { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { FALSE, not, type Term, TRUE } from "../../solver/term/term-table.ts";
import type { Candidate } from "./replay-candidate.ts";

/** An error at the end of the first `links` links of a chain. */
export interface ChainTarget {
  readonly claim: Wrong;
  readonly term: Term;
  readonly links: number;
  /** The step that cannot be evaluated, for an error of Init or Next. */
  readonly failing?: Step;
}

/** Init, or the turn of an action. `state` is the step's if `isTaken` holds, and otherwise that of the link before. */
interface Link {
  readonly step: Step;
  readonly isTaken: Term;
  readonly state: StateSym;
}

/** A part of the problem that can be left out. */
type Subject = Expr | Check | "deadlock";

/** An unrolling in which each step is the optional turn of one action.
 *
 *  NOTE(optional turns): every behaviour of the chain can skip all later turns. So the last state stands for all earlier
 *  ones, and an invariant that is violated in the middle of a layer is violated at its end too. For the same reason no
 *  assertion excludes a prefix. A turn is taken only from a state that TLC would expand, and only if its action can be
 *  evaluated. What cannot be encoded is left out, which loses behaviours and adds none; only Init and the constraints
 *  throw `Unsupported`. */
export class Chain {
  /** The reason why an action or a check was first left out. */
  omitted: string | null = null;
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #assertions: Assertions;
  readonly #links: Link[] = [];
  /** The values of each choice of Next, in the last turn that made it. */
  readonly #lastChosen = new Map<Chooser, ReadonlySet<Sym>>();
  readonly #unsupported = new Set<Subject>();
  /** The state constraints, with the variables that each reads, and its truth and errors in the last state. */
  readonly #constraints: { readonly check: Check; readonly reads: readonly number[]; holds: Term; fails: Target[] }[];
  /** The condition that all steps so far satisfy the action constraints. */
  #isWithinSteps: Term = TRUE;
  /** `#counts[i]` is the condition that more than i turns are taken. There are at most `#maxSteps` of them. */
  #counts: readonly Term[] = [];
  readonly #maxSteps: number;
  /** The targets of the turns in this layer. */
  #targets: ChainTarget[] = [];
  /** The condition that no action of this layer was enabled in its turn. */
  #isStuck: Term = FALSE;

  constructor(problem: Problem, machine: Machine, assertions: Assertions, maxSteps: number) {
    this.#problem = problem;
    this.#machine = machine;
    this.#assertions = assertions;
    this.#maxSteps = maxSteps;
    this.#constraints = checksOf(problem, "restriction", "state").map((check) => ({
      check,
      reads: [...mentionedVariables(problem.program, check.expr)],
      holds: TRUE,
      fails: [],
    }));
  }

  /** The condition of each turn that may be taken. */
  get turns(): readonly Term[] {
    return this.#links.slice(1).map(({ isTaken }) => isTaken);
  }

  /** Encodes Init. Returns its evaluation errors, which must be queried before `enter` asserts that it holds. */
  begin(init: Expr): { readonly targets: readonly ChainTarget[]; readonly enter: () => void } {
    const step = initialStep(this.#machine, init);
    this.#assertions.assert(...step.inputs);
    const enter = (): void => {
      this.#assertions.assert(not(stepFails(this.#machine, step)));
      this.#append({ step, isTaken: TRUE, state: this.#assertions.take(step).state });
    };
    const errors = expansionTargets(this.#machine, this.#problem, step, true);
    return { targets: errors.map((target) => this.#atEnd(target, TRUE, step)), enter };
  }

  /** Starts a layer. Its targets subsume those of earlier layers, since each action gets another turn. */
  beginLayer(): void {
    this.#targets = [];
    this.#isStuck = this.#problem.checkDeadlock ? TRUE : FALSE;
  }

  /** Appends the turn of an action, unless it is surely disabled. */
  turn(action: Expr): void {
    const { terms } = this.#machine.m;
    const [before, isExpanded] = [this.#state, this.#isExpanded];
    const step = this.#tryEncode(action, () => nextStep(this.#machine, action, before));
    this.#addDisabled(step);
    if (step === null) return;
    for (const [chooser, values] of step.chosen) this.#lastChosen.set(chooser, values);
    this.#assertions.assert(...step.inputs);
    const fails = stepFails(this.#machine, step);
    for (const target of expansionTargets(this.#machine, { ...this.#problem, checkDeadlock: false }, step, false))
      this.#targets.push(this.#atEnd(target, isExpanded, step));
    const isAllowed = terms.and(isExpanded, not(fails));
    if (!this.#machine.feasible([step.taken, isAllowed])) return;
    const link = this.#optionalStep(step, isAllowed);
    this.#append(link);
    this.#countTurn(link.isTaken);
    this.#checkStep(before, link);
  }

  /** Returns the targets of the last state, and of the turns in this layer. `isWhole` says that each action has had its
   *  turn, without which a deadlock cannot be recognized. */
  targets(isWhole: boolean): readonly ChainTarget[] {
    const { terms } = this.#machine.m;
    const isInitial = this.#links.length === 1;
    const ofState = this.#encodeEachCheck((single) => stateTargets(this.#machine, single, this.#state, isInitial));
    // if no action was enabled in its turn, all turns had the same state
    const deadlock: Target = { claim: { kind: "deadlock" }, term: terms.and(this.#isStuck, this.#isExpanded) };
    const all = [...ofState, ...(isWhole ? [deadlock] : [])];
    const ofConstraints = this.#constraints.flatMap(({ fails }, i) => {
      const isReached = terms.all(this.#constraints.slice(0, i).map(({ holds }) => holds));
      return fails.map((target) => this.#atEnd(target, isReached));
    });
    return [...ofConstraints, ...all.map((target) => this.#atEnd(target, TRUE)), ...this.#targets];
  }

  /** Decodes the behaviour to a target from a model in which the target holds. */
  decode({ claim, links, failing }: ChainTarget, model: Assignment): Candidate {
    const { m } = this.#machine;
    const taken = this.#links.slice(0, links).filter(({ isTaken }) => model.truth(isTaken));
    const steps = [...taken.map(({ step }) => step), ...(failing === undefined ? [] : [failing])];
    // The replay evaluates all of Next, and would enumerate the wide sets of the other actions if they had no choice.
    const others = decodeChosen(m, this.#lastChosen, model);
    return {
      claim,
      states: taken.map(({ step, state }, i) => decodeState(m, state, i === 0 ? null : step.labels, model)),
      chosen: steps.map(({ chosen }) => new Map([...others, ...decodeChosen(m, chosen, model)])),
    };
  }

  get #state(): StateSym {
    return this.#links[this.#links.length - 1].state;
  }

  /** The condition that TLC would expand the last state: it is below the bound, and it and the steps to it satisfy the
   *  constraints. */
  get #isExpanded(): Term {
    const isBelow = this.#maxSteps === 0 ? FALSE : not(this.#counts[this.#maxSteps - 1] ?? FALSE);
    return this.#machine.m.terms.all([isBelow, this.#isWithinSteps, ...this.#constraints.map(({ holds }) => holds)]);
  }

  /** Asserts that the step is taken where `isAllowed` holds, or skipped. Only the variables that it changes are pruned. */
  #optionalStep(step: Step, isAllowed: Term): Link {
    const { m } = this.#machine;
    const { terms } = m;
    const before = this.#state;
    const isTaken = step.selectors.length > 0 ? step.taken : terms.fresh("turn");
    const changes = step.state.map((value, v) => {
      const old = before[v];
      return value === old || value === null || old === null ? null : merge(m, isTaken, value, old);
    });
    const { age, inputs, labels, chosen, chosenBefore, failures, incomplete } = step;
    const { state } = this.#assertions.take({
      ...{ age, inputs, labels, chosen, chosenBefore, failures, incomplete },
      taken: terms.implies(isTaken, terms.and(step.taken, isAllowed)),
      selectors: [], // the stored models of the feasibility solver stay valid by skipping the turn
      state: changes,
      enabled: TRUE,
      enabledIsDoubtful: false,
    });
    return { step, isTaken, state: state.map((value, v) => value ?? before[v]) };
  }

  /** Appends a link, and evaluates the state constraints whose variables it changes. */
  #append(link: Link): void {
    const before = this.#links.at(-1)?.state;
    this.#links.push(link);
    for (const constraint of this.#constraints) {
      if (before !== undefined && constraint.reads.every((v) => link.state[v] === before[v])) continue;
      const { holds, ...failure } = predicate(this.#machine, constraint.check.expr, link.state, null);
      constraint.holds = this.#machine.m.terms.and(holds, not(failure.fails));
      constraint.fails = [failing(constraint.check, failure)];
    }
  }

  /** Evaluates the action constraints and the action properties on the last link. */
  #checkStep(before: StateSym, { isTaken, state }: Link): void {
    const { terms } = this.#machine.m;
    const { holds, targets: failures } = restrictions(this.#machine, this.#problem, before, state);
    const isWithin = terms.all([...holds, ...failures.map(({ term }) => not(term))]);
    this.#isWithinSteps = terms.and(this.#isWithinSteps, terms.implies(isTaken, isWithin));
    const properties = this.#encodeEachCheck((single) => stepTargets(this.#machine, single, before, state));
    const targets = [...failures, ...properties];
    this.#targets.push(...targets.map((target) => this.#atEnd(target, isTaken)));
  }

  /** Extends a sequential counter (Sinz, CP'05) by one turn. */
  #countTurn(isTaken: Term): void {
    if (this.#maxSteps === Infinity) return;
    const { terms } = this.#machine.m;
    const old = this.#counts;
    this.#counts = Array.from({ length: Math.min(this.#maxSteps, old.length + 1) }, (_, i) =>
      terms.or(old.at(i) ?? FALSE, terms.and(isTaken, i === 0 ? TRUE : old[i - 1])),
    );
  }

  /** Adds to the condition of a deadlock that this action is disabled. Eliminating its choices can be costly, so that
   *  stops once the condition is infeasible. */
  #addDisabled(step: Step | null): void {
    if (this.#isStuck === FALSE) return;
    const { terms } = this.#machine.m;
    const enabled = step === null ? null : this.#tryEncode("deadlock", () => step.enabled);
    const isStuck = terms.and(this.#isStuck, not(enabled ?? TRUE));
    this.#isStuck = this.#machine.feasible([isStuck]) ? isStuck : FALSE;
  }

  /** Returns a target at the end of the chain, under a condition. A limit of the encoding is not an error. */
  #atEnd({ claim, term, limits = [] }: Target, condition: Term, failing?: Step): ChainTarget {
    const { terms } = this.#machine.m;
    const withinLimits = terms.all([condition, term, ...limits.map(({ guard }) => not(guard))]);
    return { claim, term: withinLimits, links: this.#links.length, failing };
  }

  /** Encodes the required checks one by one, so that an unsupported one does not hide the others. */
  #encodeEachCheck(encode: (single: Problem) => readonly Target[]): readonly Target[] {
    return this.#problem.checks.flatMap(
      (check) => this.#tryEncode(check, () => encode({ ...this.#problem, checks: [check] })) ?? [],
    );
  }

  /** Returns null if the subject is unsupported, now or in an earlier layer. */
  #tryEncode<T>(subject: Subject, encode: () => T): T | null {
    if (this.#unsupported.has(subject)) return null;
    try {
      return encode();
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      this.#unsupported.add(subject);
      this.omitted ??= error.message;
      return null;
    }
  }
}
