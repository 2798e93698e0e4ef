import { isUnsupported } from "../../../encodings/tla/index.ts";
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import type { Problem, Program } from "../../core/ir/ir.ts";
import { noUnwinding, raiseLimits, type UnwindingLimits } from "../../engines/bmc/raise-limits.ts";
import { type Budget, LimitReached, observeWork, tuning, workwatch } from "../../runtime/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { Circuit, defaultOf, type Input, type InputValue, type Valuation } from "./circuit.ts";
import { Copier } from "./copier.ts";
import { type Doubt, Extension, needsUndefined, type Start } from "./extension.ts";
import type { Move } from "./move.ts";
import { simplify } from "./simplify.ts";
import { sliceOf } from "./slice.ts";
import type { Decision, Solving } from "./solving.ts";
import { copyOf, decoded, replayed, revised, Undecided, type Witness } from "./witness.ts";

/** All behaviours that fit a sequence of moves. */
export type SymbolicPath = PossiblePath | { readonly kind: "impossible" } | UnknownPath;

export interface PossiblePath extends Start {
  readonly kind: "possible";
  /** One of the behaviours; null before the first state. */
  readonly witness: Witness | null;
  /** Why the formulas may lack behaviours; null if they are complete. No extension is then impossible. */
  readonly doubt: string | null;
}

interface UnknownPath extends Doubt {
  readonly kind: "unknown";
  /** The moves since the last possible path. A further observation may decide them. Null: they are given up. */
  readonly pending: { readonly base: PossiblePath; readonly moves: readonly Move[] } | null;
}

export interface PathLimits {
  readonly budget?: Budget | undefined;
  /** The most counted work for one extension. Default: no limit. */
  readonly workSeconds?: number;
}

/** Returns the path without a state. Precondition: the assumptions hold. */
export function emptyPath(program: Program): PossiblePath {
  const frontier = { circuit: new Circuit(), states: [], constraints: [] };
  return { kind: "possible", program, frontier, model: new Map(), guesses: [], witness: null, doubt: null };
}

/** Like `emptyPath`, but impossible if an assumption is false, and unknown if one cannot be evaluated. */
export function startPath(problem: Problem): SymbolicPath {
  const verdict = checkAssumptions(problem);
  if (verdict === null) return emptyPath(problem.program);
  const diagnostic = verdict.kind === "assumption" ? verdict.diagnostic : null;
  if (diagnostic?.code === "E534") return { kind: "impossible" };
  const reason = diagnostic?.message ?? "an assumption cannot be evaluated";
  return { kind: "unknown", reason, pending: null, ...(diagnostic && { error: diagnostic }) };
}

/** Records that a path lacks behaviours which its client means. A null reason changes nothing. */
export function withDoubt(path: SymbolicPath, reason: string | null): SymbolicPath {
  if (reason === null) return path;
  if (path.kind === "impossible") return { kind: "unknown", reason, pending: null };
  const doubted = (possible: PossiblePath): PossiblePath => ({ ...possible, doubt: possible.doubt ?? reason });
  if (path.kind === "possible") return doubted(path);
  // the pending moves may still be decided, and a jump among them would clear the doubt
  const { pending } = path;
  const isKept = pending !== null && pending.moves[0].kind !== "jump";
  return { ...path, pending: isKept ? { ...pending, base: doubted(pending.base) } : null };
}

/** Returns the path with further moves. They are encoded together, so an observation can make its step easy. A limit
 *  gives an unknown path. Precondition: a condition follows the state or the step that it is about. */
export function* extend(path: SymbolicPath, further: readonly Move[], limits: PathLimits = {}): Solving<SymbolicPath> {
  if (path.kind === "impossible") return path;
  const { base, moves: earlier } = (path.kind === "possible" ? { base: path, moves: [] } : path.pending) ?? {};
  if (base === undefined || earlier === undefined) return path;
  const moves = [...earlier, ...further];
  const pending = moves.length < tuning.paths.maxPending ? { base, moves } : null;
  try {
    const result = yield* within(limits, withRisingLimits(base, moves));
    return "kind" in result ? result : { kind: "unknown", ...result, pending };
  } catch (error) {
    return { kind: "unknown", reason: reasonOf(error), pending };
  }
}

/** Returns the reason for an unknown path. Rethrows a bug. */
function reasonOf(error: unknown): string {
  if (error instanceof Undecided || isUnsupported(error)) return error.message;
  if (isStackOverflow(error)) return "a formula is nested too deeply";
  if (!(error instanceof LimitReached)) throw error;
  return error.limit === "timeout" ? "the time limit was reached" : "the computation was interrupted";
}

/** Enforces the limits while the computation runs, but not while its caller answers a query. */
function* within<T>({ budget, workSeconds = Infinity }: PathLimits, solving: Solving<T>): Solving<T> {
  const worked = workwatch();
  const check = (): void => {
    budget?.check(0);
    if (worked() > workSeconds) throw new Undecided("the formula is too large");
  };
  for (let decision: Decision = "unknown"; ;) {
    check();
    const stop = observeWork(check);
    let step: ReturnType<Solving<T>["next"]>;
    try {
      step = solving.next(decision);
    } finally {
      stop();
    }
    if (step.done === true) return step.value;
    decision = yield { ...step.value, workSeconds: Math.min(step.value.workSeconds ?? Infinity, workSeconds) };
  }
}

type Outcome = Exclude<SymbolicPath, UnknownPath> | Doubt;

/** Repeats the encoding while a higher limit of NOTE(unwinding) may help. */
function* withRisingLimits(base: PossiblePath, moves: readonly Move[]): Solving<Outcome> {
  const { witness } = base;
  for (let limits = noUnwinding; ;) {
    const extension = new Extension(base, (witness?.index ?? -1) + 1, witness?.length ?? 0, limits);
    let unsupported: Error | null = null;
    try {
      for (const move of moves) yield* extension.add(move);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      unsupported = error;
    }
    const raised = unsupported !== null || extension.doubt !== null ? higherLimits(extension) : null;
    if (raised !== null) limits = raised;
    else if (unsupported !== null) throw unsupported;
    else return yield* decided(base, moves, extension);
  }
}

/** The other encodings of the bounded search keep facts in their machine, which a path does not carry. */
function higherLimits({ machine }: Extension): UnwindingLimits | null {
  const { unwinding, unfoldings } = raiseLimits(machine, {}) ?? machine.limits;
  const isSame = unwinding === machine.limits.unwinding && unfoldings === machine.limits.unfoldings;
  return isSame ? null : { ...noUnwinding, unwinding, unfoldings };
}

const unsolved = { reason: "the solver cannot decide the formula" };

function* decided(base: PossiblePath, moves: readonly Move[], extension: Extension): Solving<Outcome> {
  if (extension.fatal !== null) return extension.fatal;
  const inherited = base.doubt === null || moves[0]?.kind === "jump" ? null : { reason: base.doubt };
  const doubt = extension.doubt ?? inherited;
  const values = yield* extension.solve([], false);
  if (values === "unknown") return unsolved;
  if (values !== "unsat") return yield* possible(base, moves, extension, values, doubt?.reason ?? null);
  if (doubt !== null) return doubt;
  const guessed = extension.guesses.length === 0 ? "unsat" : yield* extension.solve([], true);
  return guessed === "unsat" ? { kind: "impossible" } : guessed === "unknown" ? unsolved : { reason: needsUndefined };
}

/** Simplifies the formulas, and replays the behaviour that the `values` stand for. */
function* possible(
  base: PossiblePath,
  moves: readonly Move[],
  extension: Extension,
  values: Valuation,
  doubt: string | null,
): Solving<PossiblePath> {
  const { program } = base;
  const valueOf = (input: Input): InputValue => values.get(input) ?? defaultOf(input);
  const added = { guards: extension.added, integers: [] };
  const { inputs: touched } = sliceOf(extension.circuit, extension.frontier.constraints, added);
  const { frontier, live } = yield* simplify(program, extension.frontier, values, touched);
  const model = new Map([...live].map((input) => [input, valueOf(input)]));
  const changed = [...base.model].flatMap(([input, old]) => (valueOf(input) === old ? [] : [input]));
  let witness = revised(program, base.witness, new Map(changed.map((input) => [input, valueOf(input)])));
  // an input that has left the frontier keeps its value for good
  const input = (one: Input): InputValue | undefined => (live.has(one) ? undefined : valueOf(one));
  const copier = new Copier(extension.circuit, frontier.circuit, { input });
  for (const [i, move] of moves.entries()) {
    const appended = extension.appended[i];
    const isOpen = appended !== null && live.size > 0;
    const open = isOpen ? { appended: copyOf(appended, copier, frontier.circuit), values: model } : null;
    witness = replayed(program, witness, move, appended && decoded(appended, values), open);
  }
  const guesses = extension.guesses.filter((guess) => live.has(guess));
  return { kind: "possible", program, frontier, model, guesses, witness, doubt };
}
