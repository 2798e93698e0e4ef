// The queries of bounded model checking at one depth. A target is a formula that holds in the behaviours with one
// particular error: a violated check, an evaluation error or a deadlock. Each target is refuted, or yields a
// counterexample that the explicit evaluator has replayed, or is left open.
import type { Assignment } from "../../solver/term/assignment.ts";
import { invariant } from "../../base/invariant.ts";
import type { Span } from "../../base/span.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import {
  decodeChosen,
  decodeState,
  exceededBy,
  type Machine,
  readsSkolem,
  type Step,
  type Target,
  withoutPlaceholders,
} from "../../../encodings/tla/index.ts";
import type { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { differs } from "../../../encodings/unrolling/differs.ts";
import { confirm, undecidedDeadlock } from "../../semantics/verdict/confirm.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import { type Answer, budgetSpent } from "../../solver/solver.ts";
import { instantiate } from "../../solver/term/instantiate.ts";
import { FALSE, not, type Term } from "../../solver/term/term-table.ts";
import { excludeCases } from "./exclude-cases.ts";
import type { OpenChecks } from "./open-checks.ts";
import { counterexample, errorAt, type Subject, subjectOf } from "./subject.ts";
import { boundedReplay, unconfirmedWarning, unlessSpurious } from "./bounded-replay.ts";
import { confirmTotals } from "../../semantics/verdict/confirm-totals.ts";
import type { Choices } from "../../semantics/evaluator/replay.ts";
import type { Value } from "../../core/value/value.ts";

/** The part of a bounded search that its queries need. */
export interface Unrolling {
  readonly problem: Problem;
  readonly machine: Machine;
  /** The steps that are asserted; the first leads to the initial states. */
  readonly steps: readonly Step[];
  readonly assertions: Assertions;
  readonly open: OpenChecks;
  /** The bound, in steps. */
  readonly length: number;
  /** Whether a search with higher limits may follow; see NOTE(unwinding). */
  readonly mayRaise: boolean;
  readonly check: (assumptions: readonly Term[], subject: Subject, workSeconds?: number) => Promise<Answer>;
  readonly onPhase: (phase: "solve" | "replay") => void;
}

/** Maps the code of an evaluation error to the limit under which a later search may avoid it. Both errors are attempts
 *  to enumerate something infinite. */
const avoidedBy: Partial<Record<string, "unwinding" | "totals">> = { E514: "unwinding", E528: "totals" };

type Unknown = Extract<Answer, { kind: "unknown" }>;

/** The result of a search at one depth. `none`: each target is impossible or left open. `empty`: no behaviour is this
 *  long. */
export type Found =
  | { readonly kind: "counterexample"; readonly verdict: Verdict; readonly trace: Trace; readonly isShortest: boolean }
  | { readonly kind: "none" | "empty" }
  | Unknown;

/** Searches for counterexamples at one depth. A target that cannot be decided or replayed goes to `OpenChecks`. */
export class TargetSearch {
  readonly #unrolling: Unrolling;
  /** The step out of the last state, if the targets refer to it. */
  readonly #following: Step | null;
  #targets: readonly Target[];
  /** The number of apparent deadlocks that `#refine` has excluded. */
  #refinements = 0;

  constructor(unrolling: Unrolling, targets: readonly Target[], following: Step | null) {
    this.#unrolling = unrolling;
    this.#targets = targets;
    this.#following = following;
  }

  /** Returns a replayed counterexample, if there is one. `blocked` are assumptions that exclude the counterexamples
   *  that were already reported. */
  async next(blocked: readonly Term[]): Promise<Found> {
    const { machine, assertions, open, onPhase } = this.#unrolling;
    this.#targets = this.#targets.filter(({ claim }) => !open.isDecided(claim));
    onPhase("solve");
    // a query on only the last steps would miss that no behaviour is this long
    if (this.#targets.length > 0 && blocked.length === 0 && !machine.feasible([], true)) return { kind: "empty" };
    for (let earlyModel = blocked.length === 0 ? await this.#excludeOneByOne() : null; ; earlyModel = null) {
      const bad = machine.m.terms.any(this.#targets.map((candidate) => candidate.term));
      const answer = earlyModel ?? (await this.#query([bad, ...blocked], counterexample));
      if (answer.kind === "unknown")
        return answer.reason === "incomplete" && this.#targets.every((candidate) => this.#skip(candidate, answer))
          ? { kind: "none" }
          : answer;
      if (answer.kind === "unsat") {
        if (bad !== FALSE && !answer.core.includes(bad) && blocked.length === 0) return { kind: "empty" };
        if (blocked.length === 0) assertions.addLemma(not(bad));
        else assertions.assert(not(bad)); // also excludes the same error in longer behaviours
        return { kind: "none" };
      }
      const found = await this.#checkModel(answer.model);
      if (found !== null) return found;
    }
  }

  /** Queries the targets one at a time, each after its parts, and asserts the negation of each impossible one. A single
   *  target is much easier to refute than their disjunction, and helps to refute the next. Returns a model if it found
   *  one that would be costly to find again. */
  async #excludeOneByOne(): Promise<Answer | null> {
    const { machine, assertions } = this.#unrolling;
    for (const target of this.#targets) {
      const violation = await excludeCases(this.#unrolling, target);
      if (violation !== null) return violation;
      for (const { bad, subject, topic } of queriesOf(target)) {
        if (assertions.refutesLocally(bad, topic)) {
          if (bad === target.term) this.#dropRefuted(target);
          continue;
        }
        const answer = await this.#query([bad], subject);
        if (answer.kind === "unknown" && this.#skip(target, answer)) break;
        if (answer.kind === "sat" && machine.m.terms.integers.variables > 0) return answer;
        if (answer.kind !== "unsat" || !answer.core.includes(bad)) return null;
        assertions.addLemma(not(bad));
      }
    }
    return null;
  }

  /** Drops a target that the last steps alone refute. It becomes a lemma only if it is an invariant: that helps with
   *  other queries, so it is worth its clauses in the solver. */
  #dropRefuted(target: Target): void {
    const { claim, term } = target;
    this.#targets = this.#targets.filter((candidate) => candidate !== target);
    if (claim.kind === "violated" && claim.check.about === "state") this.#unrolling.assertions.addLemma(not(term));
  }

  /** Runs a query on the budget of `OpenChecks`. The last query of the search has none, since nothing waits for it. */
  #query(assumptions: readonly Term[], subject: Subject): Promise<Answer> {
    const { machine, check, open, steps, length } = this.#unrolling;
    const isLast = steps.length > length && open.isEmpty && assumptions[0] === this.#targets.at(-1)?.term;
    return check(assumptions, subject, isLast ? undefined : open.budget(machine.m.terms.integers));
  }

  /** Leaves open a target that the solver did not decide. Returns false if the reason must end the whole search. */
  #skip(target: Target, { reason, detail = "the solver gave no answer" }: Unknown): boolean {
    if (reason !== "incomplete") return false;
    const { open, machine } = this.#unrolling;
    if (detail === budgetSpent.detail) open.postpone(target.claim, machine.m.terms.integers);
    else open.drop(target.claim, { reason: "undecided", detail });
    this.#remove(target);
    return true;
  }

  #remove(target: Target): void {
    this.#targets = this.#targets.filter((candidate) => candidate !== target);
    // values after an evaluation error are arbitrary, so no counterexample may pass through one
    if (target.claim.kind === "evaluation-error") this.#unrolling.assertions.assert(not(target.term));
  }

  /** Decodes and replays a model. Returns null if it is not a counterexample; the targets then exclude it. */
  async #checkModel(model: Assignment): Promise<Found | null> {
    const { machine, steps, open, onPhase } = this.#unrolling;
    const target = this.#targets.find((candidate) => model.truth(candidate.term));
    invariant(target !== undefined, "a model of 'something is bad' makes something bad");
    const exceededLimit = target.limits?.find((failure) => model.truth(failure.guard));
    if (exceededLimit !== undefined) {
      const { limit, detail } = exceededBy(exceededLimit, machine.limits);
      machine.exceeded.add(limit);
      return this.#omit(target, { detail, span: exceededLimit.span });
    }
    // no replay can follow a free choice
    if (machine.freeChoices !== null)
      return { kind: "unknown", reason: "incomplete", detail: "some choice of undefined values may be an error" };
    const trace = traceOf(this.#unrolling, model);
    if (target.claim.kind === "deadlock") {
      // holds for exactly the behaviour in the model
      const here = not(
        differs(
          machine,
          null,
          steps.map((s) => s.state),
          trace,
        ),
      );
      // if another choice fails in the same state, TLC reports that error
      const error = this.#targets.find((candidate) => candidate.claim.kind === "evaluation-error");
      const failing = error === undefined ? null : await this.#query([error.term, here], counterexample);
      if (failing?.kind === "sat") return this.#checkModel(failing.model);
      if (failing?.kind === "unknown") return this.#skip(target, failing) ? null : failing;
      if (target.claim.doubtful === true && (await this.#refine(target, here))) return null;
    }
    onPhase("replay");
    const verdict = replayModel(this.#unrolling, target, model, this.#following);
    if (verdict.kind === "unknown") {
      open.drop(target.claim, { reason: "unconfirmed", detail: verdict.detail, span: verdict.span });
      // a doubtful deadlock is no claim of the solver, and a total function has no value to show
      if (!machine.limits.totals && verdict.detail !== undecidedDeadlock) {
        const shown = traceOf(this.#unrolling, model, concreteStates);
        open.unconfirmed.push(unconfirmedWarning(subjectOf(target.claim).about, shown, verdict));
      }
      this.#remove(target);
      return null;
    }
    // another search may not have to enumerate an infinite set or function
    const limit = verdict.kind === "evaluation-error" ? avoidedBy[verdict.diagnostic.code] : undefined;
    if (
      verdict.kind !== "evaluation-error" ||
      limit === undefined ||
      !this.#unrolling.mayRaise ||
      machine.limits[limit]
    )
      return { kind: "counterexample", verdict, trace, isShortest: open.isShortest(target.claim) };
    machine.exceeded.add(limit);
    return this.#omit(target, { detail: verdict.diagnostic.message, span: verdict.diagnostic.span });
  }

  /** Continues the search without the behaviours in which this evaluation fails. */
  #omit(target: Target, reason: { readonly detail: string; readonly span: Span }): null {
    this.#unrolling.open.omit({ reason: "unsupported", ...reason });
    this.#remove(target);
    return null;
  }

  /** Counterexample-guided instantiation. `here` describes an apparent deadlock. If it has a successor after all, this
   *  excludes from the target all states in which the same choices are enabled. Returns false if no successor was
   *  found. */
  async #refine(target: Target, here: Term): Promise<boolean> {
    const step = this.#following;
    invariant(step !== null, "a deadlock is about the following step");
    const { machine } = this.#unrolling;
    const { terms } = machine.m;
    const isTaken = terms.all([step.taken, ...step.inputs]);
    if (readsSkolem(machine, isTaken, step.age)) return false; // its value is valid for one state only
    const answer = await this.#query([here, step.taken], subjectOf(target.claim));
    if (answer.kind !== "sat") return false;
    if (++this.#refinements > tuning.integers.deadlockRefinements)
      return this.#skip(target, { kind: "unknown", reason: "incomplete", detail: undecidedDeadlock });
    const enabled = instantiate(terms, isTaken, step.age, answer.model);
    this.#targets = this.#targets.map((candidate) =>
      candidate === target ? { ...candidate, term: terms.and(candidate.term, not(enabled)) } : candidate,
    );
    return true;
  }
}

/** Returns the queries that exclude a target: its parts, then the whole. A topic names the same query at every depth. */
function queriesOf({ claim, term, parts = [] }: Target): readonly { bad: Term; subject: Subject; topic: string }[] {
  return [
    ...parts.map((failure) => ({ bad: failure.guard, subject: errorAt(failure.span) })),
    { bad: term, subject: subjectOf(claim) },
  ].map(({ bad, subject }) => ({ bad, subject, topic: `${subject.about} ${subject.span?.start}` }));
}

/** Returns the states of the asserted steps in a model. */
function statesOf({ machine, steps }: Unrolling, model: Assignment): readonly TraceState[] {
  return steps.map((s, i) => decodeState(machine.m, s.state, i === 0 ? null : s.labels, model));
}

/** Like `statesOf`, but with placeholders replaced for the explicit evaluator; see NOTE(numbered strings). */
export function concreteStates(unrolling: Unrolling, model: Assignment): readonly TraceState[] {
  const concrete = (value: Value): Value => withoutPlaceholders(unrolling.machine, model, value);
  return statesOf(unrolling, model).map(({ values, action }) => ({
    values: values.map(concrete),
    action: action && { ...action, arguments: action.arguments.map((a) => ({ ...a, value: concrete(a.value) })) },
  }));
}

/** Returns the states of a lasso, each with the model's choices as witnesses for the replay. */
export function witnessedStates(unrolling: Unrolling, model: Assignment): readonly TraceState[] {
  const { machine, steps } = unrolling;
  return concreteStates(unrolling, model).map((state, i) => {
    if (machine.m.terms.integers.variables === 0) return state;
    return { ...state, witnesses: [...new Set([...decodeChosen(machine.m, steps[i].chosen, model).values()].flat())] };
  });
}

function traceOf(unrolling: Unrolling, model: Assignment, decode = statesOf): Trace {
  return { variables: unrolling.machine.program.variables.map((v) => v.name), states: decode(unrolling, model) };
}

/** Returns the values that each step chooses in a model. */
export function choicesOf(machine: Machine, steps: readonly Step[], model: Assignment): readonly Choices[] {
  const concrete = (value: Value): Value => withoutPlaceholders(machine, model, value);
  return steps.map(
    (s) => new Map([...decodeChosen(machine.m, s.chosen, model)].map(([id, values]) => [id, values.map(concrete)])),
  );
}

/** Returns the verdict of the explicit evaluator, which follows the model's choices. */
export function replayModel(
  unrolling: Unrolling,
  { claim }: Target,
  model: Assignment,
  following: Step | null,
): Verdict {
  const { problem, machine, steps } = unrolling;
  const chosen = choicesOf(machine, [...steps, ...(following === null ? [] : [following])], model);
  const replay = (): Verdict =>
    unlessSpurious(machine, steps.length - 2, () =>
      (machine.limits.totals ? confirmTotals : confirm)(
        problem,
        traceOf(unrolling, model, concreteStates),
        claim,
        chosen,
      ),
    );
  const isDoubtful = claim.kind === "deadlock" && claim.doubtful === true;
  if (machine.m.terms.integers.variables === 0 && !isDoubtful) return replay();
  return boundedReplay(subjectOf(claim).about, steps.length - 2, replay);
}
