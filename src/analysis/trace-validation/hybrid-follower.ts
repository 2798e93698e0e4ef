// Trace validation by enumeration while that is cheap, and otherwise on a symbolic path. It returns to the enumeration
// when the path has one state left, or cannot decide a line.
import { invariant } from "../../base/invariant.ts";
import { actionsOf, type LogLine } from "../../core/log/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { abandonAfter, type Budget, tuning } from "../../runtime/index.ts";
import { PathSolver, type PossiblePath, type Solving } from "../symbolic-path/index.ts";
import type { Candidate } from "./candidate.ts";
import { type FollowOptions, Follower, type LineAnswer, type LineOutcome, type Snapshot } from "./follower.ts";
import { type Refusal, refusalOf } from "./refusal.ts";
import { SymbolicFollower, type SymbolicOutcome, type SymbolicPosition } from "./symbolic-follower.ts";

/** Lines, from the last to the first. */
type Lines = { readonly line: LogLine; readonly before: Lines; readonly count: number } | null;

const appended = (before: Lines, line: LogLine): Lines => ({ line, before, count: (before?.count ?? 0) + 1 });

function inOrder(lines: Lines): readonly LogLine[] {
  const all: LogLine[] = [];
  for (let at = lines; at !== null; at = at.before) all.push(at.line);
  return all.reverse();
}

/** A snapshot of a `HybridFollower`. */
export interface Position {
  /** The last enumerated states. */
  readonly explicit: Snapshot;
  /** A recent snapshot with few states, from which a path can start, and the lines from it to `explicit`. */
  readonly anchor: { readonly snapshot: Snapshot; readonly since: Lines } | null;
  /** Present while lines are validated on a path: the lines after `explicit`, and the behaviours that match them. */
  readonly symbolic: { readonly lines: Lines; readonly position: SymbolicPosition } | null;
}

/** A line that the path has rejected in the position `from`. */
type Rejected = Extract<SymbolicOutcome, { kind: "refused" | "violated" }> & { readonly from: SymbolicPosition };

const anchoredAt = (snapshot: Snapshot): Position => ({
  explicit: snapshot,
  anchor: { snapshot, since: null },
  symbolic: null,
});

const start = anchoredAt({ candidates: null, level: 0 });

/** Lines of one kind tend to be equally wide. */
const kindOf = (line: LogLine): string => `${actionsOf(line)} ${line.arguments === null}`;

/** Has the interface of a `Follower`, but validating a line is a `Solving`. */
export class HybridFollower {
  readonly #explicit: Follower;
  readonly #options: FollowOptions;
  readonly #budget: Budget | undefined;
  /** The kinds of lines that have needed the path. */
  readonly #wide = new Set<string>();
  /** The kinds of lines that only the enumeration has decided. */
  readonly #undecided = new Set<string>();
  readonly #solver = new PathSolver();
  #lazySymbolic: SymbolicFollower | undefined;
  #position = start;
  #hasDroppedPath = false;
  #hasEnumeratedPath = false;

  /** Precondition: the problem has Init and Next. */
  constructor(problem: Problem, options: FollowOptions = {}, budget?: Budget) {
    this.#explicit = new Follower(problem, options);
    this.#options = options;
    this.#budget = budget;
  }

  /** Runs `accepts` or `consume` with all solvers. A synchronous caller uses `solveSync` instead. Most lines need no
   *  solver, and a promise for each would slow a long log down. */
  solve<T>(solving: Solving<T>): T | Promise<T> {
    const first = solving.next();
    return first.done === true ? first.value : this.#solver.run(solving, this.#budget, first);
  }

  /** Ends the solver's thread, if there is one. */
  dispose(): void {
    this.#solver.dispose();
  }

  get unclearActors(): Follower["unclearActors"] {
    return this.#explicit.unclearActors;
  }

  get snapshot(): Position {
    return this.#position;
  }

  restore(position: Position): void {
    this.#position = position;
    this.#explicit.restore(position.explicit);
  }

  restart(): void {
    this.#explicit.restart();
    this.#position = start;
  }

  /** Returns false if one of the `visited` paths subsumes the current one, and otherwise adds it to them. Precondition:
   *  the caller tries the same lines after each of them, and heeds `mayHaveLostStates`. */
  *keepPath(visited: PossiblePath[]): Solving<boolean> {
    const path = this.#position.symbolic?.position.path;
    if (path === undefined || path.doubt !== null || this.#hasEnumeratedPath) return true;
    for (const wider of visited) {
      if (!(yield* this.#symbolic.subsumes(wider, path))) continue;
      this.#hasDroppedPath = true;
      return false;
    }
    visited.unshift(path);
    visited.splice(tuning.paths.subsumption.maxPaths);
    return true;
  }

  /** Whether `keepPath` may have dropped a behaviour, so that only an acceptance is conclusive. The formulas of a path may
   *  allow more states than its lines, and the enumeration that replaces an undecided path does not have those. */
  get mayHaveLostStates(): boolean {
    return this.#hasDroppedPath && this.#hasEnumeratedPath;
  }

  /** Drops the unwanted candidates; false if none remains. A path keeps all its states. */
  keep(isWanted: (candidate: Candidate) => boolean): boolean {
    if (this.#position.symbolic !== null) return true;
    const remains = this.#explicit.keep(isWanted);
    this.#position = { ...this.#position, explicit: this.#explicit.snapshot };
    return remains;
  }

  behaviour(last?: Candidate): Trace {
    return this.#explicit.behaviour(last ?? this.#position.symbolic?.position.example ?? undefined);
  }

  /** Like `consume`, but explains a rejection. */
  *accepts(line: LogLine): Solving<LineAnswer> {
    const outcome = this.#enumerate(line) ?? (yield* this.#consumeOnPath(line));
    if (outcome.kind !== "refused" && outcome.kind !== "violated") return outcome;
    if (outcome.kind === "violated" && "from" in outcome) {
      const reason = { kind: "invariant", names: outcome.names } as const;
      return { kind: "refused", refusal: { line, reason, instead: [], since: [] }, violating: outcome.example };
    }
    const explain = (): LineAnswer | null =>
      "from" in outcome ? this.#enumeratedRefusal(line) : this.#explicit.explain(line, outcome);
    const explained = this.#explicit.within(tuning.paths.enumeration.forOutput, explain);
    if (explained != null) return explained;
    const from = "from" in outcome ? outcome.from : yield* this.#enterPath();
    return { kind: "refused", refusal: yield* this.#symbolicRefusal(from, line) };
  }

  /** Consumes the next line. If it does not match, the position is unchanged. */
  *consume(line: LogLine): Solving<LineOutcome | Rejected> {
    return this.#enumerate(line) ?? (yield* this.#consumeOnPath(line));
  }

  /** Null if the line needs the path. */
  #enumerate(line: LogLine): LineOutcome | null {
    const kind = this.#wide.size + this.#undecided.size === 0 ? "" : kindOf(line); // most logs have neither
    const { symbolic, anchor } = this.#position;
    if (symbolic !== null) return null;
    if (anchor === null || this.#undecided.has(kind)) return this.#tracked(line, this.#explicit.consume(line));
    const { seconds, again } = tuning.paths.enumeration;
    const outcome = this.#explicit.consumeWithin(this.#wide.has(kind) ? again : seconds, line);
    return outcome === undefined || this.#needsPath(outcome) ? null : this.#tracked(line, outcome);
  }

  *#consumeOnPath(line: LogLine): Solving<LineOutcome | Rejected> {
    const { symbolic } = this.#position;
    const from = symbolic?.position ?? (yield* this.#enterPath());
    const outcome = from === null ? null : yield* this.#symbolic.consume(from, line);
    if (from === null || outcome === null || outcome.kind === "unknown") {
      const enumerated = this.#enumerateUpTo(line);
      if (["accepted", "refused", "violated"].includes(enumerated.kind)) this.#undecided.add(kindOf(line));
      return enumerated;
    }
    if (symbolic === null) this.#wide.add(kindOf(line));
    if (outcome.kind === "error") return outcome;
    // the path lacks whatever the enumeration has missed, also in another interleaving
    if (outcome.kind !== "accepted") return this.#explicit.doubt ?? { ...outcome, from };
    this.#advance(appended(symbolic?.lines ?? null, line), outcome.position);
    return { kind: "accepted" };
  }

  get #symbolic(): SymbolicFollower {
    const { problem, actors } = this.#explicit.context;
    const { init, next } = problem;
    invariant(init !== null && next !== null, "a followed problem has Init and Next");
    this.#lazySymbolic ??= new SymbolicFollower(
      { ...problem, init, next },
      actors,
      this.#options.unlogged ?? 0,
      this.#budget,
    );
    return this.#lazySymbolic;
  }

  /** A caller that limits the states has its own plan for too many of them. */
  #needsPath(outcome: LineOutcome): boolean {
    return outcome.kind === "too many" && this.#options.most === undefined && this.#options.width === undefined;
  }

  /** Updates the position after the enumeration of a line. */
  #tracked(line: LogLine, outcome: LineOutcome): LineOutcome {
    if (outcome.kind !== "accepted") return outcome;
    const { maxStates, maxLines } = tuning.paths.start;
    const explicit = this.#explicit.snapshot;
    const { anchor } = this.#position;
    // a beam lacks states, and the path should have all
    const areFew = this.#options.width === undefined && (explicit.candidates?.length ?? 0) <= maxStates;
    const isRecent = !areFew && anchor !== null && (anchor.since?.count ?? 0) < maxLines;
    const older = isRecent ? { ...anchor, since: appended(anchor.since, line) } : null;
    this.#position = areFew ? anchoredAt(explicit) : { explicit, anchor: older, symbolic: null };
    return outcome;
  }

  /** Updates the position after the path has accepted a line. */
  #advance(lines: Lines, position: SymbolicPosition): void {
    const only = this.#symbolic.onlyCandidate(position);
    if (only === null) this.#position = { ...this.#position, symbolic: { lines, position } };
    else {
      this.#explicit.skipTo(only, lines?.count ?? 0);
      this.#position = anchoredAt(this.#explicit.snapshot);
    }
  }

  /** Returns the behaviours of the enumerated lines as a path; null if that fails. */
  *#enterPath(): Solving<SymbolicPosition | null> {
    const { anchor } = this.#position;
    if (anchor === null) return null;
    let position = yield* this.#symbolic.start(anchor.snapshot.candidates);
    for (const line of inOrder(anchor.since)) {
      const outcome = position === null ? null : yield* this.#symbolic.consume(position, line);
      position = outcome?.kind === "accepted" ? outcome.position : null;
    }
    return position;
  }

  /** Enumerates the lines that the path has accepted, and then this one. */
  #enumerateUpTo(line: LogLine): LineOutcome {
    const before = this.#position;
    this.#hasEnumeratedPath ||= before.symbolic !== null;
    this.#position = { ...before, symbolic: null };
    let outcome: LineOutcome = { kind: "accepted" };
    for (const earlier of inOrder(before.symbolic?.lines ?? null)) {
      outcome = this.#tracked(earlier, this.#explicit.consume(earlier));
      if (outcome.kind === "accepted") continue;
      this.restore(before);
      // the line has a behaviour, so the enumeration can only have missed it
      const isMissed = outcome.kind === "refused" || outcome.kind === "violated";
      return isMissed ? { kind: "too many", states: tuning.paths.enumeration.maxSuccessors } : outcome;
    }
    return this.#tracked(line, this.#explicit.consume(line));
  }

  /** Explains a rejection of the path by enumeration, which compares all near misses. Null if that is not possible. */
  #enumeratedRefusal(line: LogLine): LineAnswer | null {
    if (this.#position.symbolic !== null) return null;
    const answer = this.#explicit.accepts(line);
    invariant(answer.kind !== "accepted", "the enumeration accepts no line that a symbolic path has rejected");
    return answer.kind === "refused" ? answer : null;
  }

  *#symbolicRefusal(from: SymbolicPosition | null, line: LogLine): Solving<Refusal> {
    const miss = from === null ? null : yield* this.#symbolic.nearMiss(from, line);
    const plain: Refusal = { line, reason: { kind: "no match" }, instead: [], since: [] };
    if (miss === null) return plain;
    const isInitial = this.#position.explicit.level === 0 && this.#position.symbolic === null && line.action === "Init";
    const example = miss === "disabled" ? (from?.example ?? this.#position.explicit.candidates?.at(0)) : miss;
    const context = { ...this.#explicit.context, level: isInitial ? 0 : Math.max(1, this.#explicit.context.level) };
    const successors = { all: () => [], named: () => (miss === "disabled" ? [] : [miss]) };
    const explain = (): Refusal => refusalOf(context, line, example === undefined ? [] : [example], successors);
    return abandonAfter(tuning.paths.enumeration.seconds, explain) ?? plain;
  }
}
