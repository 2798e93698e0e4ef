import type { Failure } from "../../../encodings/tla/context.ts";
import {
  initialStep,
  listSets,
  type Machine,
  nextStep,
  rootContext,
  type Step,
  type Sym,
  Unsupported,
} from "../../../encodings/tla/index.ts";
import { undefinedSince } from "../../../encodings/tla/undefined-values.ts";
import { mergeAll } from "../../../encodings/tla/values/merge.ts";
import { invariant } from "../../base/invariant.ts";
import { noSpan } from "../../base/span.ts";
import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { not, type Term, TRUE } from "../../solver/term/term-table.ts";
import type { Condition, Move, State } from "./move.ts";
import type { Frontier } from "./simplify.ts";

/** A move as formulas. */
export interface EncodedMove extends Pick<Step, "inputs" | "taken" | "labels" | "chosen"> {
  /** The states of the frontier after it. */
  readonly states: Frontier["states"];
  readonly failures: readonly Failure[];
}

/** A behaviour is replayed in parts and more than once, so an evaluation must not depend on an earlier one. */
const hasHiddenState = mayHaveOther(["print", "assert", "outside", "level", "config", "property"]);

/** Encodes a move after the `states` of a path with `length` states. Throws `Unsupported`. */
export function encodeMove(machine: Machine, move: Move, states: Frontier["states"], length: number): EncodedMove {
  const expr = move.kind === "step" ? move.action : move.kind === "assume" ? move.condition.expr : undefined;
  if (expr !== undefined && hasHiddenState(machine.program, expr))
    throw new Unsupported("a formula uses a random value, a register or a statistic of TLC", expr.span);
  for (const [i, state] of states.entries()) machine.levels.set(state, length - (states.length - 1 - i));
  if (move.kind === "step") return encodeStep(machine, move.action, states.at(-1));
  const plain = { inputs: [], labels: [], chosen: new Map() };
  if (move.kind === "jump") return { ...plain, failures: [], taken: TRUE, states: [oneOf(machine, move.states)] };
  return { ...plain, ...encodeCondition(machine, move.condition, states) };
}

function encodeStep(machine: Machine, action: Expr, last: readonly Sym[] | undefined): EncodedMove {
  const step = last === undefined ? initialStep(machine, action) : nextStep(machine, action, last);
  const state = listSets(machine, step.state).map((sym) => sym ?? machine.m.noValue);
  const unassigned = step.incomplete.map(({ guard }): Failure => ({ guard, kind: "unassigned", span: noSpan }));
  const { inputs, taken, labels, chosen } = step;
  const states = last === undefined ? [state] : [last, state];
  return { inputs, taken, labels, chosen, states, failures: [...step.failures, ...unassigned] };
}

/** Returns a state that fresh inputs select. */
function oneOf({ m }: Machine, states: readonly State[]): readonly Sym[] {
  let isLeft = TRUE;
  const guards = states.map((_, i): Term => {
    const isPassed = i === states.length - 1 ? not(TRUE) : m.terms.fresh("state");
    const guard = m.terms.and(isLeft, not(isPassed));
    isLeft = m.terms.and(isLeft, isPassed);
    return guard;
  });
  return states[0].map((_, id) =>
    mergeAll(
      m,
      states.map((state, i) => ({ guard: guards[i], value: m.ground(state[id]) })),
    ),
  );
}

function encodeCondition(
  machine: Machine,
  { scope, encode, values }: Condition,
  states: Frontier["states"],
): Pick<EncodedMove, "taken" | "states" | "failures"> {
  const { m, program } = machine;
  const index = states.length - (scope === "step" ? 2 : 1);
  invariant(index >= 0, "a condition is about a state or a step of its path");
  const cx = rootContext(machine, states[index], states.at(index + 1) ?? null);
  const holds = encode(cx);
  const isUndefined = program.skipsUndefined === true ? undefinedSince(cx, 0) : not(TRUE);
  const observed = states[index].map((sym, id) => {
    const value = values?.get(id);
    return value === undefined ? sym : m.ground(value);
  });
  return { taken: m.terms.and(holds, not(isUndefined)), states: states.with(index, observed), failures: cx.failures };
}
