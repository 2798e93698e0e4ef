// One concrete behaviour of a path, which the explicit evaluator has replayed move by move.
import type { LabelSym } from "../../../encodings/tla/actions/outcome.ts";
import { decodeChosen, decodeState, isUnsupported, type Step, type Sym } from "../../../encodings/tla/index.ts";
import type { Guarded } from "../../../encodings/tla/values/sym.ts";
import { literal } from "../../core/ir/build.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { TraceState } from "../../core/trace/index.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { createLevelled, type Levelled, replay } from "../../semantics/evaluator/index.ts";
import type { Choices, Replayed } from "../../semantics/evaluator/replay.ts";
import { FALSE } from "../../solver/term/term-table.ts";
import type { Circuit, Valuation } from "./circuit.ts";
import type { Copier } from "./copier.ts";
import type { Move, Scope, State } from "./move.ts";

/** The state that a move appends, with its label and its choices, as a function of the inputs. */
export interface Appended extends Pick<Step, "labels" | "chosen"> {
  readonly circuit: Circuit;
  readonly state: readonly Sym[];
}

/** A behaviour up to one move. */
export interface Witness {
  readonly move: Move;
  readonly before: Witness | null;
  /** The number of earlier moves. */
  readonly index: number;
  /** The number of states. */
  readonly length: number;
  readonly last: TraceState;
  /** The state from which a step leads to `last`. */
  readonly previous: State | null;
  readonly choices: Choices;
  /** Present if a later move may change `last`: its formula, and the values of the inputs in it. */
  readonly open: { readonly appended: Appended; readonly values: Valuation } | null;
}

/** A path cannot be decided. The message is the reason. */
export class Undecided extends Error {}

export const evaluatorOf = perProgram((program) => createLevelled(program));

const always = literal(true);

/** Replays one or two states, of which the first is taken for granted. `level` is `TLCGet("level")` in it. */
export function replayFrom(
  { evaluator, atLevel }: Levelled,
  formulas: { readonly init?: Expr; readonly next?: Expr },
  states: readonly State[],
  { claim = null, level, chosen = [] }: { claim?: Wrong | null; level: number; chosen?: readonly Choices[] },
): Replayed {
  const problem: Problem = {
    program: evaluator.program,
    init: formulas.init ?? always,
    next: formulas.next ?? always,
    checks: [],
    liveness: [],
    fairness: [],
    view: null,
    alias: null,
    symmetry: null,
    postcondition: null,
    periodic: null,
    checkDeadlock: false,
  };
  const trace = { variables: [], states: states.map((values) => ({ values, action: null })) };
  const run = (): Replayed => replay(problem, evaluator, trace, claim, (i) => atLevel(i && i + level - 1), chosen);
  const givenUp = { ok: false, step: 0, reason: "it has too many choices", undecided: true } as const;
  return abandonAfter(tuning.integers.replay, run) ?? givenUp;
}

/** The concrete result of a step or a jump. */
type Decoded = Pick<Witness, "last" | "choices">;

export function decoded({ circuit, state, labels, chosen }: Appended, values: Valuation): Decoded {
  const model = circuit.under(values);
  return { last: decodeState(circuit.m, state, labels, model), choices: decodeChosen(circuit.m, chosen, model) };
}

/** Appends a move to a behaviour, and replays it. `result` is null for an assumption. Throws `Undecided`. */
export function replayed(
  program: Program,
  before: Witness | null,
  move: Move,
  result: Decoded | null,
  open: Witness["open"],
): Witness {
  const levelled = evaluatorOf(program);
  const [index, level] = [(before?.index ?? -1) + 1, before?.length ?? 0];
  const unconfirmed = (why: string): Undecided =>
    new Undecided(`the explicit evaluator cannot confirm the solver's behaviour: ${why}`);
  if (move.kind === "assume" || result === null) {
    if (move.kind !== "assume" || before === null) throw unconfirmed("it has no state");
    const [state, next, stateLevel] = statesIn(before, move.condition.scope);
    if (!move.condition.holds(levelled, state, next, stateLevel)) throw unconfirmed("it contradicts an observation");
    return { ...before, move, before, index, open: null };
  }
  const { last, choices } = result;
  const appended = { move, before, index, length: level + 1, choices, open };
  if (move.kind === "jump") {
    const isLast = (state: State): boolean => state.every((value, i) => equalValues(value, last.values[i]));
    if (!move.states.some(isLast)) throw unconfirmed("it starts in another state");
    return { ...appended, last, previous: null };
  }
  const previous = before?.last.values ?? null;
  const answer =
    previous === null
      ? replayFrom(levelled, { init: move.action }, [last.values], { level: 1, chosen: [choices] })
      : replayFrom(levelled, { next: move.action }, [previous, last.values], { level, chosen: [new Map(), choices] });
  if (!answer.ok) throw unconfirmed(answer.undecided ? answer.reason : `state ${level + 1} does not follow`);
  const witnesses = answer.witnessed?.states.at(-1)?.witnesses;
  const action = previous === null ? null : last.action;
  return { ...appended, last: { values: last.values, action, ...(witnesses && { witnesses }) }, previous };
}

function statesIn({ last, previous, length }: Witness, scope: Scope): readonly [State, State | null, level: number] {
  return scope === "step" && previous !== null ? [previous, last.values, length - 1] : [last.values, null, length];
}

/** Returns the behaviour in which some inputs have other values. It is decoded and replayed again from the first move
 *  that depends on one. Throws `Undecided`. */
export function revised(program: Program, witness: Witness | null, changes: Valuation): Witness | null {
  const first = [...changes.keys()].reduce((least, { birth }) => Math.min(least, birth), Infinity);
  const stale: Witness[] = [];
  let result = witness;
  for (; result !== null && result.index >= first; result = result.before) stale.push(result);
  for (const old of stale.reverse()) {
    const values = new Map([...(old.open?.values ?? [])].map(([input, value]) => [input, changes.get(input) ?? value]));
    const open = old.open && { appended: old.open.appended, values };
    const step = old.move.kind === "assume" ? null : open === null ? old : decoded(open.appended, values);
    result = replayed(program, result, old.move, step, open);
  }
  return result;
}

/** Copies the formula of a state. A choice or an argument that cannot be copied is left out: it is only a hint. */
export function copyOf({ state, labels, chosen }: Appended, copier: Copier, circuit: Circuit): Appended {
  const tryCopy = (sym: Sym): readonly Sym[] => {
    try {
      return [copier.sym(sym)];
    } catch (error) {
      if (isUnsupported(error)) return [];
      throw error;
    }
  };
  const copyLabel = ({ guard, value: label }: Guarded<LabelSym | null>): readonly Guarded<LabelSym | null>[] => {
    if (label === null || copier.term(guard) === FALSE) return [];
    const args = label.arguments.flatMap(({ name, value }) => tryCopy(value).map((copy) => ({ name, value: copy })));
    return [{ guard: copier.term(guard), value: { ...label, arguments: args } }];
  };
  return {
    circuit,
    state: state.map((sym) => copier.sym(sym)),
    labels: labels.flatMap(copyLabel),
    chosen: new Map([...chosen].map(([chooser, syms]) => [chooser, new Set([...syms].flatMap(tryCopy))])),
  };
}

/** Returns the states of a behaviour, from the first. */
export function statesOf(witness: Witness | null): readonly TraceState[] {
  const states: TraceState[] = [];
  for (let at = witness; at !== null; at = at.before) if (at.move.kind !== "assume") states.push(at.last);
  return states.reverse();
}

/** Evaluates an expression at the end of a behaviour. Throws `EvaluationError`. */
export function valueIn(program: Program, witness: Witness, expr: Expr, scope: Scope): Value {
  const { evaluator, atLevel } = evaluatorOf(program);
  const [state, next, level] = statesIn(witness, scope);
  atLevel(level);
  return next === null ? evaluator.state(expr, state) : evaluator.step(expr, state, next);
}
