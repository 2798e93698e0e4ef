// The core of trace validation. A log rarely determines the whole state, so the `Follower` tracks the set of all states
// that match the lines so far, the "candidates", as a subset construction does. A line is rejected when that set would
// become empty.
import {
  createLevelled,
  EvaluationError,
  isUnlistable,
  type Levelled,
  type Successor,
  truthOf,
} from "../../semantics/evaluator/index.ts";
import type { Pins } from "../../semantics/evaluator/runtime/pins.ts";
import { abandonAfter, giveUp, tuning } from "../../runtime/index.ts";
import { StepPaths } from "../../semantics/actions/index.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Check, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { actionsOf, type Json, type LogLine, textOf } from "../../core/log/index.ts";
import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import { mayDraw, mayReadRegister, writesRegister } from "../../core/ir/effects.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { Actors, noChoice, type StatedActors } from "./actors.ts";
import { decidesByRegister } from "./decides-by-register.ts";
import { addNew, type Candidate } from "./candidate.ts";
import { TooManyDraws, withChosenDraws, withoutDraws } from "./draws.ts";
import { fitsLabel, isProcess, misfitsOfState } from "./fits.ts";
import { type LineSteps, lineSteps } from "./line-steps.ts";
import { nearestStates } from "./nearest-states.ts";
import { type FollowContext, type Refusal, refusalOf } from "./refusal.ts";

export interface FollowOptions {
  /** The maximum number of unlogged steps before each line. Default 0. */
  readonly unlogged?: number;
  /** The maximum number of states that match the log so far; beyond it, the answer is "too many". Default 50,000. */
  readonly most?: number;
  /** Turns on beam search, which keeps this many of the `nearestStates` after each line and each unlogged step. An
   *  accepted line is then still conclusive, but a rejected one gives "too many". Default: keep all states. */
  readonly width?: number;
  /** The spec's sources, for explanations. */
  readonly sources?: Sources;
  /** The number of recent lines whose states are kept for `behaviour` and for explanations. Default 1000. */
  readonly kept?: number;
  readonly actors?: StatedActors;
  /** @internal Each random operator gives one value only. That is cheaper, but only an accepted line is conclusive. */
  readonly samplesDraws?: boolean;
}

/** A snapshot of the follower: the possible states after `level` lines. */
export interface Snapshot {
  /** Null before the first line. */
  readonly candidates: readonly Candidate[] | null;
  readonly level: number;
}

/** The result of validating one line. "too many": more states match than the limit allows. */
export type LineAnswer =
  | { readonly kind: "accepted" }
  /** `violating`: the end of a behaviour that fits the line but violates an invariant. */
  | { readonly kind: "refused"; readonly refusal: Refusal; readonly violating?: Candidate }
  | { readonly kind: "too many"; readonly states: number }
  /** The spec has processes, but none with the name in the line. */
  | { readonly kind: "unknown process"; readonly name: string }
  /** No step matches, but this line or an earlier one may have been a call of the action that could not be seen. */
  | { readonly kind: "hidden action"; readonly name: string }
  /** No step matches, but one may if a random operator has another value. */
  | { readonly kind: "random" }
  /** Whether a step matches may depend on a register whose value only a search knows. */
  | { readonly kind: "register" }
  /** A step or an invariant, the `subject`, cannot be evaluated. */
  | { readonly kind: "error"; readonly subject: string; readonly diagnostic: Diagnostic };

/** A `LineAnswer` without the costly explanation. `states` are those in which the line was tried or, for "violated",
 *  those after it. */
export type LineOutcome =
  | Exclude<LineAnswer, { kind: "refused" }>
  | { readonly kind: "refused"; readonly states: readonly Candidate[] }
  | { readonly kind: "violated"; readonly states: readonly Candidate[] };

type Doubt = Extract<LineAnswer, { kind: "error" | "hidden action" | "random" | "register" }>;

/** A next-state relation, with the evaluator that enumerates its steps. */
interface Enumerator {
  readonly next: Expr;
  readonly levelled: Levelled;
}

/** With unlogged steps, the beam after a line is this many times narrower than the beam between lines. */
const beamNarrowing = 50;

/** Validates a log line by line, keeping every state that matches so far. Constraints are ignored, since they do not
 *  bind a real run. Each line costs the successors of all current states. */
export class Follower {
  readonly #problem: Problem;
  readonly #fullNext: Enumerator;
  /** Caches Next restricted to the actions that a line names, by those names. */
  readonly #narrowed = new Map<string, Enumerator & LineSteps>();
  readonly #paths: StepPaths;
  readonly #options: Required<Omit<FollowOptions, "actors" | "samplesDraws">>;
  readonly #actors: Actors;
  readonly #invariants: readonly Check[];
  /** The states after the last line; null before the first one. */
  #candidates: readonly Candidate[] | null = null;
  /** The candidates that still have their predecessors, by level. */
  readonly #kept = new Map<number, (readonly Candidate[])[]>();
  /** The number of lines that have been accepted. */
  #level = 0;
  /** The first evaluation error during the current line. */
  #error: Diagnostic | null = null;
  /** An action of the current line of which some calls may have been missed. */
  #hidden: string | null = null;
  /** Why an accepted line may have matched more steps than were found. No later rejection is conclusive. */
  #doubt: Doubt | null = null;
  /** Whether draws have become choices, and whether the evaluator has drawn a value nevertheless. */
  readonly #choosesDraws: boolean;
  #hasDrawn = false;
  /** The number of states that the running enumeration has found. */
  #stored = 0;
  #maxStored = Infinity;
  #needsAllSteps = false;

  /** Precondition: the problem has Init and Next. */
  constructor(given: Problem, options: FollowOptions = {}) {
    const problem = options.samplesDraws ? given : withChosenDraws(given);
    this.#choosesDraws = problem !== given;
    const { unlogged = 0, most = 50_000, kept = 1000, sources = new Map(), width = Infinity } = options;
    this.#problem = problem;
    this.#fullNext = { next: problem.next ?? falseLiteral, levelled: this.#evaluatorOf(problem.program) };
    this.#paths = new StepPaths(problem.program, this.#fullNext.next);
    this.#options = { unlogged, most, kept, sources, width };
    this.#actors = new Actors(problem, options.actors ?? {});
    this.#invariants = checksOf(problem, "required", "state");
  }

  /** See `Actors.unclear`. */
  get unclearActors(): ReadonlyMap<string, readonly string[]> {
    return this.#actors.unclear;
  }

  /** Like `consume`, but explains a rejection. */
  accepts(line: LogLine): LineAnswer {
    return this.explain(line, this.consume(line));
  }

  /** Explains what `consume` has just returned for a line. */
  explain(line: LogLine, outcome: LineOutcome): LineAnswer {
    try {
      return this.#explained(line, outcome);
    } catch (thrown) {
      return this.#tooManyDraws(thrown);
    }
  }

  #explained(line: LogLine, outcome: LineOutcome): LineAnswer {
    if (outcome.kind === "violated") {
      const names = [...new Set(outcome.states.flatMap(({ violation }) => violation?.name ?? []))];
      const refusal: Refusal = { line, reason: { kind: "invariant", names }, instead: [], since: [] };
      return { kind: "refused", refusal, violating: outcome.states[0] };
    }
    if (outcome.kind !== "refused") return outcome;
    const successors = (c: Candidate): readonly Candidate[] => this.#successors(c).map((step) => ({ ...step, line }));
    const named = (c: Candidate): readonly Candidate[] => this.#namedSteps(c, line).map((step) => ({ ...step, line }));
    return { kind: "refused", refusal: refusalOf(this.context, line, outcome.states, { all: successors, named }) };
  }

  get context(): FollowContext {
    return { problem: this.#problem, sources: this.#options.sources, level: this.#level, actors: this.#actors };
  }

  /** The answer that replaces a rejection, because a matching step may have been missed so far. */
  get doubt(): Doubt | null {
    if (this.#doubt !== null) return this.#doubt;
    const { program, init, next } = this.#problem;
    const uses = (test: typeof mayDraw): boolean => [init, next].some((e) => e !== null && test(program, e));
    const storesDraw = program.assumptions.some(({ expr }) => writesRegister(program, expr) && mayDraw(program, expr));
    if (this.#hasDrawn || (storesDraw && uses(mayReadRegister))) return { kind: "random" };
    return uses(decidesByRegister) ? { kind: "register" } : null;
  }

  /** Runs calls of this follower. Returns undefined, and consumes no line, if they take more than `seconds` of work or
   *  meet a state with very many successors. */
  within<T>(seconds: number, run: () => T): T | undefined {
    this.#maxStored = tuning.paths.enumeration.maxSuccessors;
    try {
      return abandonAfter(seconds, run);
    } finally {
      this.#maxStored = Infinity;
    }
  }

  /** Like `consume` and `within`. It also gives up at a set that cannot be enumerated, even if another step matches. */
  consumeWithin(seconds: number, line: LogLine): LineOutcome | undefined {
    this.#needsAllSteps = true;
    try {
      return this.within(seconds, () => this.consume(line));
    } finally {
      this.#needsAllSteps = false;
    }
  }

  /** Moves on by some lines, after which only this state matches. */
  skipTo(candidate: Candidate, lines: number): void {
    for (let line = 0; line < lines; line++) this.#advance([candidate]);
  }

  /** Consumes the next line. If it does not match, the follower's state is unchanged. */
  consume(line: LogLine): LineOutcome {
    try {
      const outcome = this.#search(line);
      if (outcome.kind === "accepted") this.#doubt ??= this.#doubtOfLine();
      return outcome;
    } catch (thrown) {
      return this.#tooManyDraws(thrown);
    }
  }

  #tooManyDraws(thrown: unknown): Extract<LineAnswer, { kind: "too many" }> {
    if (thrown instanceof TooManyDraws) return { kind: "too many", states: this.#options.most };
    throw thrown;
  }

  #search(line: LogLine): LineOutcome {
    // Next is evaluated in several states for a line, and one evaluation would then change the steps of another.
    const [{ program }, { next }] = [this.#problem, this.#fullNext];
    if (writesRegister(program, next) && decidesByRegister(program, next)) return { kind: "register" };
    this.#error = null;
    this.#hidden = null;
    const start = this.#candidates ?? this.#initial();
    const isFirst = this.#candidates === null;
    const isInitial = isFirst && line.action === "Init";
    const matched = new StateMap<true>();
    // a line without an action may describe the current state, or the initial one
    const found = (line.action === null || isInitial ? start : [])
      .filter((c) => misfitsOfState(this.#problem, c.values, line).length === 0 && addNew(matched, c))
      .map((c) => (isFirst ? { ...c, line } : c));
    if (isInitial) return this.#conclude(line, start, found);
    if (this.#options.width < Infinity) return this.#beamStep(line, start, found);
    // Search breadth-first: layer k has the states after k unlogged steps, and the line may follow any layer.
    const layers = [start];
    const seen = new StateMap<true>();
    for (let left = this.#options.unlogged; ; left--) {
      const later: Candidate[] = [];
      for (const before of layers[layers.length - 1]) {
        for (const match of this.#matches(before, line))
          if (addNew(matched, match)) found.push(this.#withInvariants(match));
        // an unlogged step may be of any action
        for (const step of left > 0 ? this.#successors(before) : [])
          if (addNew(seen, step)) later.push(this.#withInvariants(step));
        if (found.length + seen.size > this.#options.most)
          return { kind: "too many", states: found.length + seen.size };
      }
      if (later.length === 0) break;
      layers.push(later);
    }
    return this.#conclude(line, layers.length === 1 ? start : layers.flat(), found);
  }

  /** Returns to the start, for a new run. */
  restart(): void {
    this.restore({ candidates: null, level: 0 });
    this.#kept.clear();
    this.#doubt = null;
  }

  get snapshot(): Snapshot {
    return { candidates: this.#candidates, level: this.#level };
  }

  /** Restores an earlier snapshot. */
  restore({ candidates, level }: Snapshot): void {
    this.#candidates = candidates;
    this.#level = level;
  }

  /** Drops the unwanted candidates; false if none remains. */
  keep(isWanted: (candidate: Candidate) => boolean): boolean {
    this.#candidates = (this.#candidates ?? []).filter(isWanted);
    return this.#candidates.length > 0;
  }

  /** Returns a behaviour that matches the lines so far, or that ends in `last`. It goes back at most `kept` lines. */
  behaviour(last = this.#candidates?.find(isSafe) ?? this.#candidates?.at(0)): Trace {
    const states: Candidate[] = [];
    for (let at = last ?? null; at !== null; at = at.before) states.push(at);
    states.reverse();
    return {
      variables: this.#problem.program.variables.map((v) => v.name),
      states: states.map(({ values, action, witnesses }) => ({
        values,
        action: action && withoutDraws(action),
        ...(witnesses && { witnesses }),
      })),
    };
  }

  /** Accepts the line if one of the states `found` after it satisfies the invariants. `tried` are the states before. */
  #conclude(line: LogLine, tried: readonly Candidate[], found: readonly Candidate[]): LineOutcome {
    return found.some(isSafe) ? this.#advance(found) : this.#failure(line, tried, found);
  }

  /** Beam search: expands only the nearest states, and stops at the first layer with a match. `withoutStep` are the
   *  states that match without a step. */
  #beamStep(line: LogLine, start: readonly Candidate[], withoutStep: readonly Candidate[]): LineOutcome {
    const { unlogged, width } = this.#options;
    const nearest = (states: readonly Candidate[], count: number): readonly Candidate[] =>
      nearestStates(this.#problem.program, line, states, count)
        .map((c) => this.#withInvariants(c))
        .filter(isSafe);
    let layer = start;
    for (let left = unlogged; ; left--) {
      const steps = layer.flatMap((c) => this.#matches(c, line));
      const found = nearest([...withoutStep, ...steps], unlogged === 0 ? width : Math.ceil(width / beamNarrowing));
      if (found.length > 0) return this.#advance(found);
      if (left === 0) return { kind: "too many", states: layer.length };
      layer = nearest(
        layer.flatMap((c) => this.#successors(c)),
        width,
      );
    }
  }

  /** Returns the steps from a state that match the line, attributed to it. */
  #matches(before: Candidate, line: LogLine): readonly Candidate[] {
    const enumerator = this.#enumeratorFor(line);
    const found: Candidate[] = [];
    if (enumerator.hidden !== undefined) this.#hidden ??= enumerator.hidden.name;
    for (const step of this.#successors(before, enumerator, enumerator.pinsFor(line.arguments))) {
      const { values } = step;
      if (misfitsOfState(this.#problem, values, line).length > 0) continue;
      const [count, failures] = [found.length, this.#paths.failures];
      for (const action of this.#callsOf(step, enumerator, line.arguments)) {
        const actors = fitsLabel(line, action) ? this.#actors.choose(step.actors, line.process, action, values) : null;
        if (actors === null) continue;
        this.#actors.record(line.process, action, values);
        found.push({ ...step, action, line, actors });
        if (line.process === null) break; // another call could differ only in its actors
      }
      const mayMissCalls = enumerator.lacksArguments || this.#paths.failures > failures;
      if (found.length === count && mayMissCalls) this.#hidden ??= actionsOf(line)[0];
    }
    return found;
  }

  /** Returns a step from a state for each call of the line's actions, whatever its arguments and values are. */
  #namedSteps(before: Candidate, line: LogLine, pins: Pins | null = null): readonly Candidate[] {
    const enumerator = this.#enumeratorFor(line);
    return this.#successors(before, enumerator, pins).flatMap((step) =>
      [...this.#callsOf(step, enumerator)].map((action) => ({ ...step, action })),
    );
  }

  *#callsOf({ before, action, values }: Candidate, { callsOf }: LineSteps, logged?: Json): Iterable<ActionLabel> {
    if (before === null || action === null) return;
    const step = { before: before.values, after: values, label: action, level: this.#level + 1 };
    for (const call of callsOf(step, logged)) yield withoutDraws(call);
  }

  /** Evaluates the invariants. A violating candidate stays, since later lines may show that it was the real state. */
  #withInvariants(candidate: Candidate): Candidate {
    if (!isSafe(candidate)) return candidate;
    const { evaluator, atLevel } = this.#fullNext.levelled;
    atLevel(this.#level + (candidate.before === null ? 1 : 2)); // TLCGet("level") is 1 in an initial state
    for (const check of this.#invariants) {
      const truth = truthOf(evaluator, check, candidate.values, null);
      if (truth !== true)
        return { ...candidate, violation: { name: check.name, error: truth === false ? null : truth.diagnostic } };
    }
    return candidate;
  }

  #doubtOfLine(): Doubt | null {
    if (this.#error !== null) return { kind: "error", subject: "a step", diagnostic: this.#error };
    return this.#hidden === null ? null : { kind: "hidden action", name: this.#hidden };
  }

  /** Classifies a line that leads from `states` to no candidate, or only to the `violating` ones. */
  #failure(line: LogLine, states: readonly Candidate[], violating: readonly Candidate[]): LineOutcome {
    const doubt = this.#doubtOfLine();
    if (doubt?.kind === "error") return doubt;
    for (const { violation } of violating)
      if (violation?.error)
        return { kind: "error", subject: `the invariant ${violation.name}`, diagnostic: violation.error };
    const first = this.#doubt ?? doubt ?? this.doubt;
    if (first !== null) return first;
    if (violating.length > 0) return { kind: "violated", states: violating };
    if (this.#hasUnknownProcess(line, states)) return { kind: "unknown process", name: textOf(line.process) };
    return { kind: "refused", states };
  }

  /** Whether the line's action is enabled in one of `states` and needs a process, but the spec lacks the line's one. */
  #hasUnknownProcess(line: LogLine, states: readonly Candidate[]): boolean {
    if (line.process === null) return false;
    const pins = this.#enumeratorFor(line).pinsFor(line.arguments);
    const steps = states.flatMap((state) => this.#namedSteps(state, line, pins));
    const named = steps.flatMap(({ values, action }) => (action === null ? [] : [{ values, action }]));
    const isArgument = named.some(({ action }) => action.arguments.some(({ value }) => isProcess(value, line.process)));
    return !isArgument && named.some(({ values, action }) => this.#actors.isUnknown(line.process, action, values));
  }

  /** Moves on to the next line. It unlinks old candidates from their predecessors, so that memory stays bounded. */
  #advance(candidates: readonly Candidate[]): LineOutcome {
    this.#candidates = candidates;
    this.#kept.getOrInsert(++this.#level, []).push(candidates);
    const expired = this.#level - this.#options.kept;
    for (const group of this.#kept.get(expired) ?? []) for (const c of group) c.before = null;
    this.#kept.delete(expired);
    return { kind: "accepted" };
  }

  #initial(): readonly Candidate[] {
    const { init } = this.#problem;
    if (init === null) return [];
    const { levelled } = this.#fullNext;
    return this.#catchingErrors(levelled, 0, () => levelled.evaluator.initialStates(init)).map(({ values, action }) => {
      return this.#withInvariants({ values, action, line: null, before: null, actors: noChoice, violation: null });
    });
  }

  #successors(before: Candidate, { levelled, next } = this.#fullNext, pins: Pins | null = null): readonly Candidate[] {
    const { actors, violation } = before;
    const { evaluator } = levelled;
    const find = (): readonly Successor[] => evaluator.successors(next, before.values);
    const steps = this.#catchingErrors(
      levelled,
      this.#level + 1,
      pins === null ? find : () => evaluator.pinned(pins, find),
    );
    return steps.map(({ values, action }) => ({ values, action, line: null, before, actors, violation }));
  }

  /** Returns Next restricted to the actions that the line allows. */
  #enumeratorFor(line: LogLine): Enumerator & LineSteps {
    const key = actionsOf(line).join();
    const known = this.#narrowed.get(key);
    if (known !== undefined) return known;
    const steps = lineSteps(this.#problem.program, this.#fullNext.next, this.#paths, line);
    const { restricted } = steps;
    const own = restricted && { next: restricted.next, levelled: this.#evaluatorOf(restricted.program) };
    const enumerator = { ...steps, ...(own ?? this.#fullNext) };
    this.#narrowed.set(key, enumerator);
    return enumerator;
  }

  #evaluatorOf(program: Program): Levelled {
    const onDraw = (): void => {
      this.#hasDrawn = true;
    };
    const onStored = (): void => {
      if (++this.#stored > this.#maxStored) giveUp();
      if (this.#choosesDraws && this.#stored > this.#options.most) throw new TooManyDraws();
    };
    return createLevelled(program, { onDraw, onStored });
  }

  /** Runs `find`, and returns nothing after an evaluation error. The error is reported only if no state matches this
   *  line or a later one. */
  #catchingErrors<T>(levelled: Levelled, level: number, find: () => readonly T[]): readonly T[] {
    levelled.atLevel(level);
    this.#stored = 0;
    try {
      return find();
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      if (this.#needsAllSteps && isUnlistable(error.diagnostic)) giveUp();
      this.#error ??= error.diagnostic;
      return [];
    }
  }
}

/** Whether no invariant is violated on the path to a candidate. */
const isSafe = ({ violation }: Candidate): boolean => violation === null;

const falseLiteral: Expr = { kind: "literal", value: false, span: { file: "", start: 0, end: 0 } };
