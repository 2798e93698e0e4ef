// Recovers the messages that do not name both their sender and their receiver. The sender is the process whose action
// adds the message to its collection, and a receiver is a process whose action handles it.
import { type Collection, collectionsOf, type Element, isPresent, type Trace } from "../../../core/trace/index.ts";
import { equalValues, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import type { Actors } from "./actors-of.ts";
import { columnsOf } from "./columns.ts";
import type { Ends, Message } from "./messages-of.ts";
import { fieldOf, isAtom, nameOf } from "./step-title.ts";

/** The lane of the actions that belong to no process. */
const globalLane = "(global)";

/** Returns the sets, bags and queues of messages in a trace. */
export const networksOf = (trace: Trace): readonly Collection[] =>
  collectionsOf(trace).collections.filter(({ holdsMessages }) => holdsMessages);

/**
 * Returns a message for each handling of an element, or one in flight if there is none. `handled` has, for each state,
 * the messages that the step to it handles. Beyond its end, a step handles its arguments and what it removes.
 */
export function messagesByAction(
  trace: Trace,
  ends: Ends,
  handled: readonly (readonly string[])[],
  actors: Actors,
): readonly Message[] {
  const { states } = trace;
  const networks = networksOf(trace);
  const all = networks.flatMap(({ elements }) => elements);
  const changerOf = ownersOf(trace, networks);
  const ownerOf = (step: number): string | null => actors[step] ?? changerOf(step);
  const handles = (step: number, { value, removed }: Element): boolean =>
    handled[step]?.includes(printValue(value)) ??
    (removed === step || (states[step].action?.arguments ?? []).some((one) => equalValues(one.value, value)));
  const handlersOf = (element: Element): readonly number[] =>
    [...states.keys()].filter((step) => {
      const isCopy = (other: Element): boolean => equalValues(other.value, element.value) && isPresent(other, step - 1);
      return isPresent(element, step - 1) && handles(step, element) && all.find(isCopy) === element;
    });
  const actorOf = (step: number): string => {
    const { arguments: given = [] } = states[step].action ?? {};
    const [addressee] = given.flatMap(({ value }) => fieldOf(value, ends.receiver) ?? []);
    const named = given.find(({ value }) => isAtom(value) && typeof value !== "boolean");
    return ownerOf(step) ?? addressee ?? (named === undefined ? globalLane : nameOf(named.value));
  };
  return networks.flatMap(({ elements, path }) =>
    elements.flatMap((element): readonly Message[] => {
      const { value, added, removed } = element;
      const [sender, receiver] = [fieldOf(value, ends.sender), fieldOf(value, ends.receiver)];
      const isForwarded = all.some((other) => other.added === removed && equalValues(other.value, value));
      if ((sender !== null && receiver !== null) || isForwarded) return [];
      const from = sender ?? (added === 0 ? globalLane : actorOf(added));
      const message = { value, from, sent: added === 0 ? null : added };
      const receipts = handlersOf(element).map((received) => {
        // In `Collect(p)`, which changes nothing of p, the argument names the sender.
        const isAboutSender = actorOf(received) === from && ownerOf(received) === null;
        return { ...message, to: receiver ?? (isAboutSender ? globalLane : actorOf(received)), received };
      });
      // The last key of `inbox[p]` or `channel[p][q]` is the receiver.
      const key = path
        .slice(-1)
        .filter(isAtom)
        .map(nameOf)
        .find((name) => name !== from);
      return receipts.length > 0 ? receipts : [{ ...message, to: receiver ?? key ?? null, received: null }];
    }),
  );
}

/** Returns, for a step, the only process whose entries in the variables change; null if there is no such process. */
function ownersOf(trace: Trace, networks: readonly Collection[]): (step: number) => string | null {
  const { states, variables: names } = trace;
  const groups = columnsOf(trace)
    .filter(({ keys }) => keys.every(isAtom))
    .map(({ keys, variables }) => ({
      keys,
      variables: variables.filter((v) => networks.every((n) => n.variable !== v)),
    }));
  const pc = groups.find(({ variables }) => variables.includes(names.indexOf("pc")));
  // A later argument is more often a round or a slot than a process.
  const firstArguments = states.flatMap(({ action }) => action?.arguments.find(({ value }) => isAtom(value)) ?? []);
  const isNamed = (key: Value): boolean => firstArguments.some(({ value }) => equalValues(value, key));
  const { keys = [], variables = [] } = pc ?? groups.find((group) => group.keys.some(isNamed)) ?? {};
  return (step) => {
    const entry = (state: number, variable: number, key: Value): Value =>
      valueAt(states[state].values[variable], [key]) ?? false;
    const changed = keys.filter((key) =>
      variables.some((v) => !equalValues(entry(step - 1, v, key), entry(step, v, key))),
    );
    return changed.length === 1 ? nameOf(changed[0]) : null;
  };
}
