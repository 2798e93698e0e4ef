// Validates the separate logs of several processes. Their lines have no total order, so this is a backtracking search
// over interleavings, restricted by the lines' clocks. The `Follower` validates one line at a time; the search saves
// and restores its snapshots.
import { type Clock, isBefore, type LogLine } from "../../core/log/index.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { PossiblePath } from "../symbolic-path/index.ts";
import { addNew } from "./candidate.ts";
import type { LineAnswer } from "./follower.ts";
import type { HybridFollower, Position } from "./hybrid-follower.ts";
import { type LineStream, LogBuffer } from "./log-buffer.ts";

/** Freeing old lines scans all open alternatives, so it is done in batches. */
const linesPerRelease = 50;

/** The result of validating several logs. */
export interface InterleavingResult {
  /** The length of the longest prefix of an interleaving that matches the spec. */
  readonly lines: number;
  /** The result for the line after the first `lines`: "accepted" at the end of the logs, null if the search was
   *  stopped. */
  readonly answer: LineAnswer | null;
  /** Interleavings outside the window were dropped, so only "accepted" is conclusive. */
  readonly isPartial: boolean;
}

/** How to search the interleavings. Depth first finds one quickly; breadth first refutes all in little memory. */
export interface SearchOrder {
  readonly breadthFirst?: boolean;
  /** Lines that the search may backtrack. Default: all. */
  readonly window?: number;
  /** Whether a symbolic path is dropped if another one at the same positions subsumes it. Default: true. */
  readonly mergesPaths?: boolean;
}

/** The states and the paths that the search has reached at one position in each log. */
interface Visited {
  readonly states: StateMap<true>;
  readonly paths: PossiblePath[];
}

/** A node of the search: try the next line of `log`, after `lines` lines of all logs. */
interface Attempt {
  /** The number of lines taken from each log. */
  readonly taken: readonly number[];
  readonly lines: number;
  readonly snapshot: Position;
  readonly log: number;
  readonly line: LogLine;
}

/** The longest matching prefix, and the lines that were rejected after it. */
interface Furthest {
  readonly lines: number;
  readonly snapshot: Position;
  readonly refused: readonly LogLine[];
}

/** Searches for an interleaving of the logs that their clocks and the spec allow. It leaves the follower at the longest
 *  matching prefix. `pause` receives that prefix's length before each line, and returns whether to stop. */
export async function followInterleaved(
  follower: HybridFollower,
  logs: readonly LineStream[],
  pause: (lines: number) => false | Promise<boolean>,
  { breadthFirst = false, window = Infinity, mergesPaths = true }: SearchOrder = {},
): Promise<InterleavingResult> {
  const frontier = new Frontier(follower, logs, breadthFirst, mergesPaths);
  let furthest: Furthest = { lines: 0, snapshot: follower.snapshot, refused: [] };
  let inconclusive: LineAnswer | null = null;
  let reached = 0; // the length of the longest matching prefix
  let isPartial = false;
  const noneTaken = logs.map(() => 0);
  const areAllEmpty = await frontier.expand(noneTaken, 0);
  if (areAllEmpty) return { lines: 0, answer: { kind: "accepted" }, isPartial };
  for (let attempt = frontier.take(); attempt !== undefined; attempt = frontier.take()) {
    const pausing = pause(reached);
    if (pausing !== false && (await pausing)) return { lines: reached, answer: null, isPartial };
    const { taken, lines, snapshot, log, line } = attempt;
    follower.restore(snapshot);
    const solved = follower.solve(follower.consume(line));
    const answer = solved instanceof Promise ? await solved : solved;
    if (answer.kind === "accepted") {
      reached = Math.max(reached, lines + 1);
      const haveAllEnded = await frontier.expand(taken.with(log, taken[log] + 1), lines + 1);
      if (haveAllEnded) return { lines: reached, answer, isPartial };
      if (frontier.dropBefore(reached - window)) isPartial = true;
      continue;
    }
    if (answer.kind !== "refused" && answer.kind !== "violated") inconclusive ??= answer;
    if (lines > furthest.lines || furthest.refused.length === 0) furthest = { lines, snapshot, refused: [line] };
    else if (snapshot === furthest.snapshot) furthest = { ...furthest, refused: [...furthest.refused, line] };
  }
  follower.restore(furthest.snapshot);
  return { lines: furthest.lines, answer: inconclusive ?? (await reasonOf(follower, furthest.refused)), isPartial };
}

/** The open attempts, in ascending order of `lines`, and the visited states that they could still reach again. */
class Frontier {
  readonly #follower: HybridFollower;
  readonly #logs: readonly LogBuffer[];
  readonly #breadthFirst: boolean;
  readonly #mergesPaths: boolean;
  readonly #open: Attempt[] = [];
  /** The visited states, by the number of lines and then by the positions in the logs. */
  readonly #seen = new Map<number, Map<string, Visited>>();
  /** The entries of `#seen` for up to this many lines have been deleted. */
  #freed = 0;

  constructor(follower: HybridFollower, logs: readonly LineStream[], breadthFirst: boolean, mergesPaths: boolean) {
    this.#logs = logs.map((log) => new LogBuffer(log));
    this.#follower = follower;
    this.#breadthFirst = breadthFirst;
    this.#mergesPaths = mergesPaths;
  }

  take(): Attempt | undefined {
    return this.#breadthFirst ? this.#open.shift() : this.#open.pop();
  }

  /** Adds the lines that may follow the follower's new states. True if all logs have ended. */
  async expand(taken: readonly number[], lines: number): Promise<boolean> {
    if (lines > 0 && !(await this.#keepNew(taken, lines))) return false;
    const { snapshot } = this.#follower;
    const attempts: Attempt[] = [];
    let hasEnded = true;
    for (const [log, buffer] of this.#logs.entries()) {
      const head = await buffer.at(taken[log]);
      if (head === null) continue;
      hasEnded = false;
      if (head.clock === null || (await this.#isMinimal(head.clock, log, taken)))
        attempts.push({ taken, lines, snapshot, log, line: head.line });
    }
    this.#open.push(...(this.#breadthFirst ? attempts : attempts.reverse()));
    return hasEnded;
  }

  /** Drops the attempts whose prefix is shorter than `lines`, and returns whether there were any. */
  dropBefore(lines: number): boolean {
    const { length } = this.#open;
    while (this.#open.length > 0 && this.#open[0].lines < lines) this.#open.shift();
    if ((this.#open.at(0)?.lines ?? 0) >= this.#freed + linesPerRelease) this.#release();
    return this.#open.length < length;
  }

  /** Frees the lines and states that no attempt can reach. */
  #release(): void {
    while (this.#freed < this.#open[0].lines) this.#seen.delete(++this.#freed);
    for (const [log, buffer] of this.#logs.entries())
      buffer.releaseBefore(this.#open.reduce((min, { taken }) => Math.min(min, taken[log]), Infinity));
  }

  /** Whether no remaining line of another log happened before `clock`. Precondition: the clocks of each log never
   *  decrease, so its first one decides. */
  async #isMinimal(clock: Clock, log: number, taken: readonly number[]): Promise<boolean> {
    for (const [i, buffer] of this.#logs.entries()) {
      const other = i === log ? null : await buffer.clockFrom(taken[i]);
      if (other !== null && isBefore(other, clock)) return false;
    }
    return true;
  }

  /** Drops the follower's states that were already visited at these positions, and returns whether any remain. */
  #keepNew(taken: readonly number[], lines: number): boolean | Promise<boolean> {
    const follower = this.#follower;
    const level = this.#seen.getOrInsertComputed(lines, () => new Map());
    const { states, paths } = level.getOrInsertComputed(taken.join(), () => ({ states: new StateMap(), paths: [] }));
    if (follower.snapshot.symbolic === null) return follower.keep((candidate) => addNew(states, candidate));
    return !this.#mergesPaths || follower.solve(follower.keepPath(paths));
  }
}

/** Explains why none of the lines can come next. It prefers a line whose action is enabled, since a disabled one may
 *  only be waiting for another log. */
async function reasonOf(follower: HybridFollower, lines: readonly LogLine[]): Promise<LineAnswer> {
  const answers: LineAnswer[] = [];
  for (const line of lines) answers.push(await follower.solve(follower.accepts(line)));
  const withReason = (kind: string): LineAnswer | undefined =>
    answers.find((a) => a.kind === "refused" && a.refusal.reason.kind === kind);
  return withReason("invariant") ?? withReason("values") ?? answers[0];
}
