// Trace validation on a symbolic path, which stands for the `Follower`'s set of candidates. The formulas of a line
// over-approximate it, so a rejection holds for all behaviours. An acceptance has a behaviour that the explicit evaluator
// has matched against every line.
import { call, conditional, junction, literal, prime, variable } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { mayHave } from "../../core/ir/effects.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { actionsOf, type Json, type LogLine, textOf } from "../../core/log/index.ts";
import { makeTuple } from "../../core/value/index.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import {
  type Condition,
  emptyPath,
  extend,
  hasTruth,
  type Move,
  type PossiblePath,
  type Solving,
  subsumes,
  type SymbolicPath,
  type Witness,
  withDoubt,
} from "../symbolic-path/index.ts";
import { type Actors, noChoice } from "./actors.ts";
import type { Candidate } from "./candidate.ts";
import { withoutDraws } from "./draws.ts";
import type { LineAnswer } from "./follower.ts";
import { hasLoggedValues } from "./logged-values.ts";
import { RecordedCalls, type Signature, tags } from "./recorded-calls.ts";

/** All behaviours that match the lines so far. */
export interface SymbolicPosition {
  readonly path: PossiblePath;
  /** The states in which the path starts; null if it starts with Init. */
  readonly start: readonly Candidate[] | null;
  /** The end of a behaviour that satisfies the invariants; null before the first line. */
  readonly example: Candidate | null;
}

export type SymbolicOutcome =
  | { readonly kind: "accepted"; readonly position: SymbolicPosition }
  | { readonly kind: "refused" }
  /** Every matching behaviour violates one of the `names`, as the one that ends in `example` does. */
  | { readonly kind: "violated"; readonly names: readonly string[]; readonly example: Candidate }
  | Extract<LineAnswer, { kind: "error" }>
  | { readonly kind: "unknown" };

const unknown = { kind: "unknown" } as const;

/** The `Follower` counts lines, and a path counts states. */
const readsLevel = mayHave(["level"]);

export class SymbolicFollower {
  readonly #problem: Problem;
  readonly #actors: Actors;
  readonly #unlogged: number;
  readonly #budget: Budget | undefined;
  readonly #calls: RecordedCalls;
  readonly #invariants: readonly Check[];
  /** The number, from 1, of the first invariant that the behaviour has violated; otherwise 0. A ghost variable has its
   *  value in the state before. */
  readonly #violated: Expr;
  readonly #ghost: Expr;
  /** By a value of `#violated`, the condition for it. */
  readonly #violations: readonly Condition[];
  readonly #steps = new Map<Expr, Expr>();
  readonly #lines = new WeakMap<Move, LogLine>();
  readonly #candidates = new WeakMap<Witness, Candidate>();

  /** Precondition: `init` and `next` are those of the problem. */
  constructor(problem: Problem & { init: Expr; next: Expr }, actors: Actors, unlogged: number, budget?: Budget) {
    this.#problem = problem;
    this.#actors = actors;
    this.#unlogged = unlogged;
    this.#budget = budget;
    this.#calls = new RecordedCalls(problem.program, problem.init, problem.next, ["the violated invariant"]);
    this.#invariants = checksOf(problem, "required", "state");
    this.#ghost = variable(this.#calls.program.variables[problem.program.variables.length + 2]);
    const now = this.#invariants.reduceRight(
      (rest, { expr }, i) => conditional(expr, rest, literal(i + 1)),
      literal(0),
    );
    this.#violated = conditional(call("=", this.#ghost, literal(0)), now, this.#ghost);
    this.#violations = Array.from({ length: this.#invariants.length + 1 }, (_, i) =>
      hasTruth(call("=", this.#violated, literal(i)), true, "state"),
    );
  }

  /** Returns the position of these candidates, or of the initial states; null if there is no such path. */
  *start(candidates: readonly Candidate[] | null): Solving<SymbolicPosition | null> {
    const { program, init, next } = this.#calls;
    if ([init, next, this.#violated].some((e) => readsLevel(program, e))) return null;
    const states = candidates?.map(({ values, violation }, i) => {
      const violated = this.#invariants.findIndex(({ name }) => name === violation?.name) + 1;
      return [...values, -1 - i, makeTuple([]), violated];
    });
    const action = junction("and", [init, call("=", this.#ghost, literal(0))]);
    const first: Move = states === undefined ? { kind: "step", action } : { kind: "jump", states };
    const isExact = (candidates ?? []).every(({ actors, violation }) => actors.key === "" && !violation?.error);
    const path = withDoubt(yield* this.#extend(emptyPath(program), [first]), isExact ? null : "states are missing");
    return path.kind === "possible" ? { path, start: candidates, example: null } : null;
  }

  *consume(position: SymbolicPosition, line: LogLine): Solving<SymbolicOutcome> {
    const path = yield* this.#matching(position, line);
    if (path.kind === "impossible") return { kind: "refused" };
    if (path.kind === "unknown")
      return path.error ? { kind: "error", subject: "a step", diagnostic: path.error } : unknown;
    const safe = this.#invariants.length === 0 ? path : yield* this.#assume(path, this.#violations[0]);
    if (safe.kind === "impossible") return yield* this.#violation(position, path);
    const example = safe.kind === "possible" ? this.#candidateOf(position, safe.witness) : null;
    return example === null ? unknown : { kind: "accepted", position: { ...position, path, example } };
  }

  /** Returns the only state that matches the lines so far; null if there may be several. */
  onlyCandidate({ path, example }: SymbolicPosition): Candidate | null {
    const last = path.frontier.states.at(-1) ?? [];
    const { length } = this.#problem.program.variables;
    const isConcrete = [...last.slice(0, length), ...last.slice(-1)].every(({ kind }) => kind === "ground");
    return isConcrete && path.doubt === null && path.guesses.length === 0 ? example : null;
  }

  /** Whether the formulas of `wider` allow every continuation of `path`. No later line reads the last call. */
  subsumes(wider: PossiblePath, path: PossiblePath): Solving<boolean> {
    const ghostId = this.#calls.program.variables.length - 1;
    return subsumes(wider, path, [...this.#problem.program.variables.keys(), ghostId]);
  }

  /** For a rejected line, returns the end of a behaviour that has its action and arguments, and as many of its values as
   *  a greedy search finds. "disabled": its action has no step, whatever the arguments are. */
  *nearMiss(position: SymbolicPosition, line: LogLine): Solving<Candidate | "disabled" | null> {
    let path = yield* this.#matching(position, { ...line, values: {} });
    if (path.kind === "impossible") {
      const any = yield* this.#matching(position, { ...line, values: {}, arguments: null });
      return any.kind === "impossible" ? "disabled" : null;
    }
    for (const [name, value] of Object.entries(line.values)) {
      const nearer: SymbolicPath = yield* this.#assume(
        path,
        hasLoggedValues(this.#problem, { ...line, values: { [name]: value } }),
      );
      if (nearer.kind === "possible") path = nearer;
    }
    if (path.kind !== "possible" || path.witness === null) return null;
    const stutters = this.#calls.tagIn(path.witness.last.values) === tags.stuttering;
    return stutters ? null : this.#candidateOf(position, path.witness);
  }

  *#violation(position: SymbolicPosition, path: PossiblePath): Solving<SymbolicOutcome> {
    const names = new Set<string>();
    let example: Candidate | null = null;
    for (const [i, { name }] of this.#invariants.entries()) {
      const violating = yield* this.#assume(path, this.#violations[i + 1]);
      if (violating.kind !== "impossible") names.add(name);
      if (violating.kind === "possible") example ??= this.#candidateOf(position, violating.witness);
    }
    return example === null ? unknown : { kind: "violated", names: [...names], example };
  }

  #extend(path: SymbolicPath, moves: readonly Move[]): Solving<SymbolicPath> {
    return extend(path, moves, { budget: this.#budget, workSeconds: tuning.paths.line.seconds });
  }

  #assume(path: SymbolicPath, condition: Condition): Solving<SymbolicPath> {
    return this.#extend(path, [{ kind: "assume", condition }]);
  }

  /** Returns the step of an action that also updates the ghost variable for invariants. */
  #step(action: Expr, line: LogLine | null): Move {
    const own = this.#steps.get(action) ?? junction("and", [action, call("=", prime(this.#ghost), this.#violated)]);
    this.#steps.set(action, own);
    const move: Move = { kind: "step", action: own };
    if (line !== null) this.#lines.set(move, line);
    return move;
  }

  /** Returns the behaviours that go on to match the line, whether or not they satisfy the invariants. */
  *#matching({ path, start, example }: SymbolicPosition, line: LogLine): Solving<SymbolicPath> {
    const values: Move = { kind: "assume", condition: hasLoggedValues(this.#problem, line) };
    const hasAction = actionsOf(line).length > 0;
    // the entry of a process, and the parameter that stands for it, are only guessed here
    const from = withDoubt(path, line.process === null ? null : "a line names a process");
    if (start === null && example === null && line.action === "Init") {
      this.#lines.set(values, line);
      return yield* this.#extend(from, [values]);
    }
    const unlogged = Array.from({ length: this.#unlogged }, () => this.#step(this.#calls.optionalNext, null));
    if (!hasAction) {
      if (line.action !== null || line.arguments !== null || line.process !== null)
        return { kind: "unknown", reason: "the line has arguments, but no action", pending: null };
      return yield* this.#extend(from, [...unlogged, this.#step(this.#calls.optionalNext, line), values]);
    }
    const { action, doubt } = this.#calls.stepsOf(line);
    const labelled: Move = { kind: "assume", condition: this.#calls.hasArguments(line) };
    const moves = [...unlogged, this.#step(action, line), labelled, values];
    const base = withDoubt(from, doubt);
    const byActor = line.process === null ? null : yield* this.#extend(base, [...moves, this.#hasActor(line)]);
    return byActor?.kind === "possible" ? byActor : yield* this.#extend(base, moves);
  }

  /** Assumes that an argument of the last step is the line's process. */
  #hasActor(line: LogLine): Move {
    const text = textOf(line.process);
    const forms: readonly Json[] = /^-?\d+$/.test(text) ? [text, { "#bigint": text }] : [line.process];
    const patterns = ({ definition, names }: Signature): readonly Json[] =>
      (this.#actors.statedFor(definition) ?? names).flatMap((path) => {
        const [name, ...fields] = path.split(".");
        const keys = [`${names.indexOf(name) + 1}`, ...fields];
        return forms.map((form) => keys.reduceRight((inner: Json, key) => ({ [key]: inner }), form));
      });
    const encode: Condition["encode"] = (cx) => this.#calls.fitsOneOf(cx, line, patterns);
    return { kind: "assume", condition: { scope: "state", encode, holds: () => true } };
  }

  /** Returns a behaviour as a chain of candidates; null if its actors contradict each other. */
  #candidateOf({ start }: SymbolicPosition, witness: Witness | null): Candidate | null {
    const missing: Witness[] = [];
    let at = witness;
    for (; at !== null && !this.#candidates.has(at); at = at.before) missing.push(at);
    let last = (at && this.#candidates.get(at)) ?? null;
    for (const one of missing.reverse()) {
      last = this.#following(last, one, start);
      if (last === null) return null;
      this.#candidates.set(one, last);
    }
    return last;
  }

  #following(before: Candidate | null, { move, last }: Witness, start: SymbolicPosition["start"]): Candidate | null {
    const line = this.#lines.get(move) ?? null;
    const tag = this.#calls.tagIn(last.values);
    if (move.kind === "jump") return start?.[-1 - tag] ?? null;
    if (move.kind === "assume" || tag === tags.stuttering)
      return before?.before === null && before.line === null ? { ...before, line } : before;
    const values = this.#calls.visible(last.values);
    const action = this.#calls.labelIn(last.values) ?? (last.action && withoutDraws(last.action));
    const chosen = before?.actors ?? noChoice;
    const actors =
      line === null || action === null ? chosen : this.#actors.choose(chosen, line.process, action, values);
    if (line !== null && action !== null) this.#actors.record(line.process, action, values);
    return actors && { values, action, line, before, actors, violation: null, witnesses: last.witnesses };
  }
}
