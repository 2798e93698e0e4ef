// Finds the duplicated, overtaken and lost messages that matter to a failure. Steps are given by the index of the state
// that they lead to.
import type { Problem } from "../../core/ir/ir.ts";
import type { Location } from "../../core/trace/index.ts";
import { equalValues, exactText, type Value, valueAt } from "../../core/value/index.ts";
import { EvaluationError, witnessesIn } from "../../semantics/evaluator/index.ts";
import { overlap } from "./assignment.ts";
import type { Deliveries, Delivery, Message } from "./deliveries.ts";
import { type State, withEdit } from "./edit-state.ts";
import type { SliceStep } from "./follow-guards.ts";
import { evaluatorOf } from "./scene.ts";
import { witnessedSuccessors } from "./witnessed-successors.ts";

/** The history of one message with a fault. It has at least one of: an earlier handling, an overtaker, a loss. */
export interface MessageFault {
  readonly message: Value;
  /** 0 if the message is in the first state. */
  readonly sent: number;
  /** The steps that handle it. The failure depends on the last. */
  readonly handled: readonly number[];
  /** The step that removes it unhandled, or null. */
  readonly lost: number | null;
  /** A later message of the same sender, whose handling comes first and changes what that of this one uses. */
  readonly overtaker: { readonly message: Value; readonly sent: number; readonly handled: number } | null;
}

/** Returns the faults of the messages that the steps of a slice handle, the latest first. */
export function* deliveryFaults(deliveries: Deliveries, steps: readonly SliceStep[]): Generator<MessageFault> {
  const seen = new Set<Message["element"]>();
  for (const step of [...steps].reverse())
    for (const use of step.uses.filter(({ of, collection }) => of === "presence" && collection.holdsMessages)) {
      const { element } = deliveries.originalOf(use);
      const delivery = deliveries.describe(step.state, use);
      if (delivery.verb !== "handles" || seen.has(element)) continue;
      seen.add(element);
      const { message, sent, handledBefore } = delivery;
      const overtaker = overtakerOf(deliveries, delivery, use, step);
      if (handledBefore.length > 0 || overtaker !== null)
        yield { message, sent, handled: [...handledBefore, step.state], lost: null, overtaker };
    }
}

function overtakerOf(
  deliveries: Deliveries,
  delivery: Delivery,
  late: Message,
  step: SliceStep,
): MessageFault["overtaker"] {
  const { state, sent } = delivery;
  if (sent === 0) return null;
  const original = deliveries.originalOf(late).element;
  const used: readonly Location[] = [...step.guards, ...step.writes, ...step.writes.flatMap(({ origins }) => origins)];
  for (let handled = state - 1; handled > Math.max(sent + 1, delivery.handledBefore.at(-1) ?? 0); handled--) {
    if (!deliveries.changedBy(handled).some((changed) => used.some((one) => overlap(one, changed)))) continue;
    if (!isSameProcess(deliveries, handled, state)) continue;
    for (const use of deliveries.usedBy(handled)) {
      const { element } = deliveries.originalOf(use);
      const { added, value } = element;
      // A step that also uses the later message collects both, as for a quorum, so their order does not matter.
      if (added <= sent || use.collection.variable !== late.collection.variable || deliveries.uses(state, use))
        continue;
      if (!deliveries.haveSameEnds(original, element) || equalValues(value, delivery.message)) continue;
      if (deliveries.verbOf(handled, use) === "handles") return { message: value, sent: added, handled };
    }
  }
  return null;
}

/** Whether two steps may belong to one process. */
function isSameProcess(deliveries: Deliveries, a: number, b: number): boolean {
  const [first, second] = [deliveries.processOf(a), deliveries.processOf(b)];
  return first === null || second === null || first === second;
}

/**
 * Returns the lost messages that matter. Either the slice depends on the removal, or a step of the slice handles a
 * later message of the same sender where the lost one could have been handled. If the behaviour `isStuck`, in a deadlock
 * or a loop, so does a lost message that could be handled in its last state.
 */
export function* losses(
  problem: Problem,
  deliveries: Deliveries,
  steps: readonly SliceStep[],
  isStuck: boolean,
): Generator<MessageFault> {
  const { trace } = deliveries;
  for (const message of [...deliveries.messages()].reverse()) {
    const { value, added: sent, removed: lost } = message.element;
    if (lost === null || !deliveries.isLost(message)) continue;
    // The loss of one copy is harmless if another arrives.
    const copies = deliveries.messages().filter(({ element }) => equalValues(element.value, value));
    if (copies.some((copy) => copy.element.removed !== null && !deliveries.isLost(copy))) continue;
    const fault = { message: value, sent, handled: [], lost, overtaker: null };
    const [overtaker] = steps.flatMap(({ state, uses }) =>
      uses.flatMap((use) => {
        const { collection, element } = use;
        const isLater = use.of === "presence" && collection === message.collection && element.added > sent;
        if (state <= lost || !isLater || sent === 0 || !deliveries.haveSameEnds(message.element, element)) return [];
        const changed = deliveries.changedBy(state);
        const matters =
          deliveries.verbOf(state, use) === "handles" && couldChange(problem, deliveries, message, state - 1, changed);
        return matters ? [{ message: element.value, sent: element.added, handled: state }] : [];
      }),
    );
    const isRemovalUsed = steps.some(({ uses }) =>
      uses.some((use) => use.of === "removal" && use.element === message.element),
    );
    const everything = trace.variables.map((_, variable) => ({ variable, path: [] }));
    if (overtaker !== undefined) yield { ...fault, overtaker };
    else if (
      isRemovalUsed ||
      (isStuck && couldChange(problem, deliveries, message, trace.states.length - 1, everything))
    )
      yield fault;
  }
}

/** Whether, with a lost message back in a state, some step gives one of the locations a value that none does without
 *  it. The locations that its loss changed do not count, since it could be lost again. */
function couldChange(
  { program, next }: Problem,
  deliveries: Deliveries,
  { collection, element }: Message,
  state: number,
  locations: readonly Location[],
): boolean {
  if (next === null || element.removed === null) return false;
  const ignored = [collection, ...deliveries.changedBy(element.removed)];
  const watched = locations.filter((location) => !ignored.some((one) => overlap(one, location)));
  const { values } = deliveries.trace.states[state];
  const { evaluator, atLevel } = evaluatorOf(program);
  const witnesses = witnessesIn([element.value, ...values]);
  const outcomes = (from: State): readonly string[] =>
    [
      from,
      ...witnessedSuccessors(evaluator, next, from, witnesses).successors.map((successor) => successor.values),
    ].map((to) => watched.map(({ variable, path }) => exactText(valueAt(to[variable], path) ?? false)).join());
  atLevel(state + 1);
  try {
    const usual = new Set(outcomes(values));
    return outcomes(withEdit(values, state, collection, { restored: [element] })).some((one) => !usual.has(one));
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
}
