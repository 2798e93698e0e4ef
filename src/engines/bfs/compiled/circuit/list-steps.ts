// Lists the steps of Next from an arbitrary state. The symbolic evaluator walks the action; this file makes that walk
// enumerate as the explicit evaluator does: in its order, under its names of actions, and with its repetitions.
import {
  type ActionContext,
  type Around,
  at,
  explore,
  guard,
  isComplete,
  mayAssign,
  passing,
} from "../../../../../encodings/tla/actions/action.ts";
import type { Outcome } from "../../../../../encodings/tla/actions/outcome.ts";
import { type Machine, rootContext, type StateSym } from "../../../../../encodings/tla/index.ts";
import { emptyPath, type Path } from "../../../../../encodings/tla/path.ts";
import { noSpan, type Span } from "../../../../base/span.ts";
import type { Expr, Program } from "../../../../core/ir/ir.ts";
import { tuning } from "../../../../runtime/index.ts";
import { type Term, TRUE } from "../../../../solver/term/term-table.ts";
import type { Obstacle } from "../../../shared/states/counters.ts";
import { callsRecursive, countWays, doubtArguments, doubtWays, mayHaveWays } from "./count-ways.ts";
import { one, times } from "./counts.ts";
import { isRefusal, obstacleOf } from "./is-refusal.ts";

/** The definition that a step is counted for. */
export interface ActionName {
  readonly name: string;
  readonly span: Span;
}

/** The explicit evaluator has to expand the states in which both the path and the term hold. */
export interface Trap {
  readonly path: Path;
  readonly term: Term;
}

/** Returns the parts of one instance of an action, in order. Each outcome has that action as its only label. */
export type Instance = () => readonly Part[];

/** An outcome, or a branch that is yet to be walked. */
export type Part = Outcome | Instance;

export class StepLister {
  /** Evaluation errors, and branches that are unsupported or left out. It grows as instances are encoded. */
  readonly traps: Trap[] = [];
  /** The expressions that have no encoding, or that print. */
  readonly refusals: Obstacle[] = [];
  readonly #context: ActionContext;
  readonly #isWanted: (path: Path) => boolean;
  readonly #around: Around | undefined;
  /** The outcomes that stand for instances which are not encoded yet. */
  readonly #postponed = new Map<Outcome, Instance>();
  /** The path at the start of the expression that is being walked, and the number of failures that have a trap. */
  #path: Path = emptyPath;
  #trappedFailures = 0;

  /** A branch whose path is not wanted becomes a trap. `around` walks the parts of an action that may assign. */
  constructor(machine: Machine, state: StateSym, isWanted: (path: Path) => boolean, around?: Around) {
    const cx = rootContext(machine, state, unassigned(state));
    this.#context = { cx, inputs: null, init: false, order: { sorts: true, isArbitrary: false } };
    this.#isWanted = isWanted;
    this.#around = around;
  }

  /** Splits Next at its disjunctions, quantifiers and definitions, so that the caller can pause between instances. */
  instancesOf(next: Expr): readonly Instance[] {
    const start: Outcome = { path: emptyPath, values: unassigned(this.#context.cx.state ?? []), labels: [] };
    const outcomes = explore(
      { ...this.#context, around: this.#naming({ name: "Next", span: next.span }) },
      next,
      start,
    );
    return outcomes.map((outcome) => this.#postponed.get(outcome) ?? (() => [outcome]));
  }

  /** Returns undefined if the symbolic evaluator gives up, and records why. */
  unlessRefused<T>(encode: () => T): T | undefined {
    try {
      return encode();
    } catch (error) {
      if (!isRefusal(error)) throw error;
      this.refusals.push(obstacleOf(error));
      return undefined;
    }
  }

  /** The walk down to the actions, in which each definition gives the step its name. */
  #naming(outer: ActionName): Around {
    return (ax, e, start, walk) => {
      const definition = e.kind === "apply" ? ax.cx.machine.program.definitions[e.definition] : null;
      const { name, span } = definition ?? outer;
      const labels = [{ guard: TRUE, value: { name, span, arguments: [] } }];
      if (callsRecursive(ax.cx, e) || !keepsNameOpen(e)) {
        const placeholder = { ...start, labels };
        this.#postponed.set(placeholder, () => this.#partsOf(ax, e, placeholder));
        return [placeholder];
      }
      const around = this.#naming({ name, span });
      const outcomes = this.#orTrap(start, () => walk({ ...ax, around }, e, start));
      return outcomes.map((outcome) => (outcome.labels.length > 0 ? outcome : { ...outcome, labels }));
    };
  }

  /** Splits an action below its common guard, as in `steps < Max /\ Next`, so that the caller can pause there too. */
  #partsOf(ax: ActionContext, e: Expr, start: Outcome): readonly Part[] {
    const isSplit = e.kind === "and" && tuning.compiled.encoding.splitsBelowGuards > 0 && !isComplete(start);
    return this.#conjunction(ax, isSplit && mayAssign(ax, e) ? e.items : [e], start, isSplit);
  }

  /** Walks the conjuncts up to the first with a choice of actions. Each of those, with the rest, becomes a part. */
  #conjunction(ax: ActionContext, items: readonly Expr[], start: Outcome, isSplit = true): readonly Part[] {
    const inside = { ...ax, around: this.#inside };
    const { program } = ax.cx.machine;
    const index = isSplit ? items.findIndex((item) => hasChoice(program, item) && mayAssign(ax, item)) : -1;
    let outcomes: readonly Outcome[] = [start];
    for (const item of index < 0 ? items : items.slice(0, index))
      outcomes = outcomes.flatMap((outcome) => explore(inside, item, outcome));
    if (index < 0) return outcomes;
    const withRest = (part: Part): readonly Part[] =>
      typeof part === "function"
        ? [() => part().flatMap(withRest)]
        : this.#conjunction(ax, items.slice(index + 1), part);
    return outcomes
      .flatMap((outcome) => explore({ ...ax, around: this.#branching }, items[index], outcome))
      .flatMap((outcome) => withRest(this.#postponed.get(outcome) ?? outcome));
  }

  /** The walk down to the branches of a conjunct. Where it goes on, it does what `#inside` would. */
  readonly #branching: Around = (ax, e, start, walk) => {
    if (isComplete(start) || !isBranching(e) || !mayAssign(ax, e) || callsRecursive(ax.cx, e)) {
      const placeholder = { ...start };
      this.#postponed.set(placeholder, () => this.#partsOf(ax, e, start));
      return [placeholder];
    }
    return this.#orTrap(start, () => walk(ax, e, start));
  };

  /** The walk through one action. */
  readonly #inside: Around = (ax, e, start, walk) =>
    this.#orTrap(start, () => {
      if (isComplete(start)) return lastGuard(ax, e, start);
      // the state decides which element of a \A comes first, so an assignment there fails as a test, and traps
      if (!mayAssign(ax, e) || e.kind === "forall") return withWays(ax, e, start);
      doubtArguments(at(ax, start), e);
      return this.#around?.(ax, e, start, walk) ?? walk(ax, e, start);
    });

  /** Runs the walk through one expression, and turns its failures into traps. */
  #orTrap({ path }: Outcome, walk: () => readonly Outcome[]): readonly Outcome[] {
    const outer = this.#path;
    this.#trapFailures();
    this.#path = path;
    try {
      const outcomes = this.#isWanted(path) ? this.unlessRefused(walk) : undefined;
      if (outcomes !== undefined) return outcomes;
    } finally {
      this.#trapFailures();
      this.#path = outer;
    }
    this.traps.push({ path, term: TRUE });
    return [];
  }

  #trapFailures(): void {
    const { failures } = this.#context.cx;
    for (const { guard: term, kind, span } of failures.slice(this.#trappedFailures)) {
      this.traps.push({ path: this.#path, term });
      if (kind === "print") this.refusals.push({ reason: "the spec prints", span, remedy: "print in fewer states" });
    }
    this.#trappedFailures = failures.length;
  }
}

const unassigned = (state: StateSym): StateSym => state.map(() => null);

const isBranching = ({ kind }: Expr): boolean =>
  ["or", "exists", "let", "apply", "local", "apply-local"].includes(kind);

/** Whether an action is a disjunction or an \E, or has one as a conjunct. */
function hasChoice(program: Program, e: Expr): boolean {
  if (e.kind === "let") return hasChoice(program, e.body);
  if (e.kind === "and") return e.items.some((item) => hasChoice(program, item));
  if (e.kind !== "apply") return e.kind === "or" || e.kind === "exists";
  const { recursive, body } = program.definitions[e.definition];
  return !recursive && hasChoice(program, body);
}

/** Whether a definition inside the expression may still name the step. An IF without a span was not written: it chooses
 *  among the actions of Next. */
const keepsNameOpen = (e: Expr): boolean =>
  isBranching(e) || e.kind === "box-action" || (e.kind === "if" && e.span === noSpan);

/** Passes a conjunct after the last assignment, which is a value; but see NOTE(action or value). */
function lastGuard(ax: ActionContext, e: Expr, start: Outcome): readonly Outcome[] {
  const cx = at(ax, start);
  if (mayHaveWays(cx, e)) doubtWays(cx, e, countWays(cx, e).ways); // with its failures as an action
  return guard(ax, e, start);
}

/** Passes a conjunct that assigns nothing, and multiplies the ways of the outcome by its own. */
function withWays(ax: ActionContext, e: Expr, start: Outcome): readonly Outcome[] {
  if (!mayHaveWays(ax.cx, e)) return guard(ax, e, start);
  const { holds, ways } = countWays(at(ax, start), e);
  const passed = passing(ax, start, holds);
  return ways.length <= 1 ? passed : passed.map((o) => ({ ...o, ways: times(ax.cx.m.terms, o.ways ?? one, ways) }));
}
