// Builds the formulas of the liveness-to-safety monitor: its Init, its Next and its invariant. The monitor waits, and
// at some point saves the current state. From then on its flags record the events that a fair, violating cycle needs.
// The invariant says that the saved state is never reached again with all those events recorded.
import { noSpan as span } from "../../../base/span.ts";
import {
  bind,
  call,
  conditional,
  junction,
  literal,
  local,
  prime,
  select,
  tupled,
  type VariableUse,
} from "../../../core/ir/build.ts";
import type { Binding, Expr } from "../../../core/ir/ir.ts";

/**
 * A monitor variable that records whether `event` has occurred since the state was saved, for each value of the keys.
 */
export interface Flag {
  readonly variable: Expr;
  readonly event: Expr;
}

/**
 * A requirement on a fair cycle, for all values of `keys`: `met` occurs in it. With `enabled`, that is required only if
 * `enabled` occurs in it (strong fairness).
 */
export interface Condition {
  readonly keys: readonly Binding[];
  readonly met: Flag;
  readonly enabled: Flag | null;
}

/** The variables of a monitor, and the predicates that it records; see `Violation`. */
export interface MonitorParts {
  /** The variables of the spec, by name. */
  readonly state: readonly { readonly name: string; readonly value: Expr }[];
  /** Variables for the constant values that violate the property. */
  readonly chosen: readonly { readonly variable: Expr; readonly set: Expr }[];
  /** `marked` is true once a state is saved, and `mark` holds that state. */
  readonly marked: VariableUse;
  readonly mark: VariableUse;
  /** Whether the violation can start in the initial state; null: it always can. */
  readonly relevant: Flag | null;
  /** Formulas that must hold in every state of the behaviour. */
  readonly throughout: readonly Expr[];
  /** Records whether the violation has begun (see `Onset`); null if it has no such starting state. */
  readonly begun: { readonly variable: Expr; readonly start: readonly Expr[]; readonly since: readonly Expr[] } | null;
  /** Records whether `Onset.before` has held; null if there is no such formula. */
  readonly ready: Flag | null;
  /** Formulas that must hold throughout the cycle. */
  readonly persistent: readonly Expr[];
  readonly conditions: readonly Condition[];
}

const and = (...items: readonly Expr[]): Expr => junction("and", items);
const or = (...items: readonly Expr[]): Expr => junction("or", items);
const becomes = (variable: Expr, value: Expr): Expr => call("=", prime(variable), value);
const unchanged = (variables: readonly Expr[]): readonly Expr[] =>
  variables.length === 0 ? [] : [{ kind: "unchanged", body: tupled(variables), span }];

const variablesOf = (...owners: readonly ({ readonly variable: Expr } | null)[]): readonly Expr[] =>
  owners.flatMap((owner) => owner?.variable ?? []);

const flagsOf = ({ conditions }: MonitorParts): readonly (Flag & Pick<Condition, "keys">)[] =>
  conditions.flatMap(({ keys, met, enabled }) => [met, enabled ?? []].flat().map((flag) => ({ ...flag, keys })));

const flagValue = (keys: readonly Binding[], { variable }: Flag): Expr =>
  keys.length === 0 ? variable : select(variable, tupled(keys.map((key) => local(key.variable))));

/** Returns the record of the current state. */
export const stateRecord = ({ state }: MonitorParts): Expr => ({ kind: "record", fields: state, span });

/** Returns the monitored Init: the spec's Init, with no state saved and all flags false. */
export function monitorInit(parts: MonitorParts, init: Expr): Expr {
  const { chosen, relevant, begun, ready, marked, mark } = parts;
  return and(
    init,
    ...chosen.map(({ variable, set }) => call("\\in", variable, set)),
    ...(relevant === null ? [] : [call("=", relevant.variable, relevant.event)]),
    ...[...variablesOf(begun, ready), marked].map((variable) => call("=", variable, literal(false))),
    call("=", mark, stateRecord(parts)),
    ...flagsOf(parts).map(({ variable, keys }) => call("=", variable, bind("function", keys, literal(false)))),
  );
}

/**
 * Returns the monitored Next: a step of the spec or a stuttering step, in which the monitor either waits, or has saved
 * a state and updates its flags.
 */
export function monitorNext(parts: MonitorParts, next: Expr): Expr {
  const { chosen, relevant, begun, ready, marked, mark } = parts;
  const flags = flagsOf(parts);
  const waiting = and(
    call("~", marked),
    ...unchanged([marked, mark, ...variablesOf(...flags)]),
    ...(begun === null
      ? []
      : [or(and(call("~", begun.variable), ...unchanged([begun.variable])), beginsViolation(parts))]),
  );
  const recording = and(
    becomes(marked, literal(true)),
    becomes(mark, conditional(marked, mark, stateRecord(parts))),
    ...(begun === null ? [] : [beginsViolation(parts)]),
    ...parts.persistent,
    ...flags.map((flag) =>
      becomes(flag.variable, bind("function", flag.keys, or(flagValue(flag.keys, flag), flag.event))),
    ),
  );
  return and(
    or(next, ...unchanged(parts.state.map(({ value }) => value))),
    ...variablesOf(relevant),
    ...unchanged(variablesOf(...chosen, relevant)),
    // the event comes first, so that it is evaluated in every state
    ...(ready === null ? [] : [becomes(ready.variable, or(ready.event, ready.variable))]),
    or(waiting, recording),
    // last, since the tableau may evaluate the other predicates in a state in which these are false
    ...parts.throughout,
  );
}

/** Returns the condition for a step in which the violation begins, or continues if it has begun. */
function beginsViolation({ begun, ready }: MonitorParts): Expr {
  if (begun === null) return literal(true);
  const needed = [...variablesOf(ready).map(prime), ...begun.start].map((event) => or(begun.variable, event));
  return and(...needed, ...begun.since, becomes(begun.variable, literal(true)));
}

/** Returns the invariant that no behaviour returns to the saved state with all conditions met. */
export function noReturn(parts: MonitorParts): Expr {
  const satisfied = parts.conditions.map(({ keys, met, enabled }) =>
    bind(
      "forall",
      keys,
      enabled === null ? flagValue(keys, met) : call("=>", flagValue(keys, enabled), flagValue(keys, met)),
    ),
  );
  return call("~", and(parts.marked, call("=", parts.mark, stateRecord(parts)), ...satisfied));
}
