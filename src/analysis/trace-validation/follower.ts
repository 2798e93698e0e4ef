import { createLevelled, EvaluationError, type Levelled, type Successor } from "../../eval/explicit/index.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { actionsOf, type LogLine, textOf } from "../../core/log/index.ts";
import type { ActionLabel, Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { StateMap } from "../../core/value/state-map.ts";
import { fitsLabel, isNamed, isOfStranger, misfitsOfState } from "./fits.ts";
import { nearestStates } from "./nearest-states.ts";
import { onlyActions } from "./only-actions.ts";
import { type Refusal, refusalOf } from "./refusal.ts";

export interface FollowOptions {
  /** Steps that the log may leave out before each line. Default 0. */
  readonly unlogged?: number;
  /** States that fit the log so far, at most; with more of them the answer is "too many". Default 50,000. */
  readonly most?: number;
  /** States that are kept after each line, and after each step that is not logged: those with the fewest and nearest such
   *  steps. What fits then does fit; for a line that does not, the answer is "too many". Default: all. */
  readonly width?: number;
  /** Texts of the spec, for reasons. */
  readonly sources?: Sources;
  /** Lines whose states are kept for `behaviour` and for reasons. Default 1000. */
  readonly kept?: number;
}

/** A state that the spec may be in, with the way there. */
export interface Candidate {
  readonly values: readonly Value[];
  readonly action: ActionLabel | null;
  /** The line that its step fits; null for a step that is not logged. */
  readonly line: LogLine | null;
  /** Null for an initial state, and where it is too long ago. */
  before: Candidate | null;
}

/** Where a run may be after some lines. */
export interface Place {
  /** Null before the first line. */
  readonly candidates: readonly Candidate[] | null;
  readonly level: number;
}

/** What a line says about the spec. "too many": more states fit than can be looked at. */
export type LineAnswer =
  | { readonly kind: "accepted" }
  | { readonly kind: "refused"; readonly refusal: Refusal }
  | { readonly kind: "too many"; readonly states: number }
  /** The spec has processes, but none of the line's name. */
  | { readonly kind: "unknown process"; readonly name: string }
  /** A step that would have to be looked at cannot be evaluated. */
  | { readonly kind: "error"; readonly diagnostic: Diagnostic };

/** The same before anybody asks why a line is refused. `states`: those in which it was tried. */
export type Tried =
  Exclude<LineAnswer, { kind: "refused" }> | { readonly kind: "refused"; readonly states: readonly Candidate[] };

/** A next-state relation, with the evaluator that lists its steps. */
interface Listing {
  readonly next: Expr;
  readonly levelled: Levelled;
}

/** Follows a log with the spec. CONSTRAINTs are not asked: a real run is not bound by them. Cost of a line: the successors
 *  of every state that fits the lines before it. */
export class Follower {
  readonly #problem: Problem;
  readonly #whole: Listing;
  /** By the names of actions: how their steps alone are listed. */
  readonly #narrowed = new Map<string, Listing>();
  readonly #options: Required<FollowOptions>;
  /** The states after the last line; null before the first one. */
  #candidates: readonly Candidate[] | null = null;
  readonly #kept: (readonly Candidate[])[] = [];
  #level = 0;
  #error: Diagnostic | null = null;

  /** `problem` has Init and Next. */
  constructor(problem: Problem, options: FollowOptions = {}) {
    const { unlogged = 0, most = 50_000, kept = 1000, sources = new Map(), width = Infinity } = options;
    this.#problem = problem;
    this.#whole = { next: problem.next ?? never, levelled: createLevelled(problem.program) };
    this.#options = { unlogged, most, kept, sources, width };
  }

  /** Takes the next line. Where it does not fit, the follower stays where it was, and says why. */
  accepts(line: LogLine): LineAnswer {
    const tried = this.takes(line);
    if (tried.kind !== "refused") return tried;
    const successors = (c: Candidate): readonly Candidate[] =>
      this.#successors(c).map(({ values, action }) => ({ values, action, line, before: c }));
    const context = { problem: this.#problem, sources: this.#options.sources, level: this.#level };
    return { kind: "refused", refusal: refusalOf(context, line, tried.states, successors) };
  }

  /** Takes the next line. Where it does not fit, the follower stays where it was. */
  takes(line: LogLine): Tried {
    this.#error = null;
    const found = new StateMap<Candidate>();
    const begin = this.#candidates ?? this.#initial();
    const isFirst = this.#candidates === null;
    const add = (candidate: Candidate): void => {
      if (found.get(candidate.values) === undefined) found.set(candidate.values, candidate);
    };
    // a line without an action may say again what is so already, or what the initial state is
    if (line.action === null || (isFirst && line.action === "Init"))
      for (const c of begin)
        if (misfitsOfState(this.#problem, c.values, line).length === 0) add(isFirst ? { ...c, line } : c);
    if (this.#options.width < Infinity && !(isFirst && line.action === "Init"))
      return this.#acceptsNearest(
        line,
        begin,
        [...found.entries()].map(([, c]) => c),
      );
    const layers = [begin];
    const seen = new StateMap<true>();
    for (let left = this.#options.unlogged; !(isFirst && line.action === "Init"); left--) {
      const later: Candidate[] = [];
      for (const before of layers[layers.length - 1]) {
        // steps that the log leaves out may be any
        const listing = left === 0 ? this.#listingFor(line) : this.#whole;
        for (const { values, action } of this.#successors(before, listing)) {
          const fits = fitsLabel(values, line, action);
          if (fits && misfitsOfState(this.#problem, values, line).length === 0) add({ values, action, line, before });
          if (left === 0 || seen.get(values) !== undefined) continue;
          seen.set(values, true);
          later.push({ values, action, line: null, before });
        }
        if (found.size + seen.size > this.#options.most) return { kind: "too many", states: found.size + seen.size };
      }
      if (left === 0 || later.length === 0) break;
      layers.push(later);
    }
    if (found.size > 0) return this.#goOn([...found.entries()].map(([, candidate]) => candidate));
    if (this.#error !== null) return { kind: "error", diagnostic: this.#error };
    const states = layers.flat();
    const steps = line.process === null ? [] : states.flatMap((c) => this.#successors(c, this.#listingFor(line)));
    if (steps.some(({ values, action }) => isOfStranger(values, line, action)))
      return { kind: "unknown process", name: textOf(line.process) };
    return { kind: "refused", states };
  }

  get place(): Place {
    return { candidates: this.#candidates, level: this.#level };
  }

  /** Goes on from a place where this run was before. For this, all lines have to be kept. */
  returnTo({ candidates, level }: Place): void {
    this.#candidates = candidates;
    this.#level = level;
  }

  /** Goes on with some of the states that fit the lines so far; false if there are none. */
  keep(isWanted: (values: readonly Value[]) => boolean): boolean {
    this.#candidates = (this.#candidates ?? []).filter(({ values }) => isWanted(values));
    return this.#candidates.length > 0;
  }

  /** A behaviour that fits the lines so far, from at most `kept` lines before on. */
  behaviour(): Trace {
    const states: Candidate[] = [];
    for (let at = (this.#candidates ?? []).at(0) ?? null; at !== null; at = at.before) states.push(at);
    states.reverse();
    return {
      variables: this.#problem.program.variables.map((v) => v.name),
      states: states.map(({ values, action }) => ({ values, action })),
    };
  }

  /** Looks at the nearest states alone, and no further than where some fit; `still`: those that fit without a step. */
  #acceptsNearest(line: LogLine, begin: readonly Candidate[], still: readonly Candidate[]): Tried {
    const { unlogged, width } = this.#options;
    const listing = this.#listingFor(line);
    const { program } = this.#problem;
    const after = (c: Candidate, wanted: Listing, fitted: LogLine | null): readonly Candidate[] =>
      this.#successors(c, wanted).map(({ values, action }) => ({ values, action, line: fitted, before: c }));
    const fits = ({ values, action }: Candidate): boolean =>
      action !== null && fitsLabel(values, line, action) && misfitsOfState(this.#problem, values, line).length === 0;
    let layer = begin;
    for (let left = unlogged; ; left--) {
      const found = [...still, ...layer.flatMap((c) => after(c, listing, line).filter(fits))];
      if (found.length > 0)
        return this.#goOn(nearestStates(program, line, found, unlogged === 0 ? width : Math.ceil(width / 50)));
      if (left === 0) return { kind: "too many", states: layer.length };
      layer = nearestStates(
        program,
        line,
        layer.flatMap((c) => after(c, this.#whole, null)),
        width,
      );
    }
  }

  #goOn(candidates: readonly Candidate[]): Tried {
    this.#candidates = candidates;
    this.#level++;
    if (this.#options.kept === Infinity) return { kind: "accepted" };
    this.#kept.push(candidates);
    if (this.#kept.length > this.#options.kept) for (const c of this.#kept.shift() ?? []) c.before = null;
    return { kind: "accepted" };
  }

  #initial(): readonly Candidate[] {
    const { init } = this.#problem;
    if (init === null) return [];
    const { levelled } = this.#whole;
    return this.#evaluated(levelled, 0, () => levelled.evaluator.initialStates(init)).map(({ values, action }) => {
      return { values, action, line: null, before: null };
    });
  }

  #successors({ values }: Candidate, { levelled, next }: Listing = this.#whole): readonly Successor[] {
    return this.#evaluated(levelled, this.#level + 1, () => levelled.evaluator.successors(next, values));
  }

  /** How the steps that a line may mean are listed. */
  #listingFor(line: LogLine): Listing {
    if (line.action === null) return this.#whole;
    const key = actionsOf(line).join();
    const known = this.#narrowed.get(key);
    if (known !== undefined) return known;
    const { program, next } = onlyActions(this.#problem.program, this.#whole.next, (d) => isNamed(line, d));
    const listing = next === this.#whole.next ? this.#whole : { next, levelled: createLevelled(program) };
    this.#narrowed.set(key, listing);
    return listing;
  }

  /** What the evaluator finds; nothing where it fails, which is told only if no state fits the line. */
  #evaluated<T>(levelled: Levelled, level: number, find: () => readonly T[]): readonly T[] {
    levelled.atLevel(level);
    try {
      return find();
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      this.#error ??= error.diagnostic;
      return [];
    }
  }
}

const never: Expr = { kind: "literal", value: false, span: { file: "", start: 0, end: 0 } };
