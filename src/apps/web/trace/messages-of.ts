// Recovers the messages of a trace from records that have a sender and a receiver field. messages-by-action.ts
// finds the others.
import { equalValues, printValue, type RecordValue, type Value } from "../../../core/value/index.ts";
import { receiverField, senderField, type Trace } from "../../../core/trace/index.ts";
import { type Actors, actorsOf } from "./actors-of.ts";
import { messagesByAction, networksOf } from "./messages-by-action.ts";
import { fieldOf } from "./step-title.ts";

/** The names of the record fields that hold a message's sender and receiver; empty if there is none. */
export interface Ends {
  readonly sender: string;
  readonly receiver: string;
}

/** A message between two processes. `sent` and `received` are zero-based state indices. `sent` is null if the message
 *  exists in the first state, and `received` is null if it is lost, or in flight at the end. */
export interface Message {
  readonly value: Value;
  readonly from: string;
  /** Null if the message names no receiver and no step handles it. */
  readonly to: string | null;
  readonly sent: number | null;
  readonly received: number | null;
}

/** Guesses the sender and receiver fields: the most common ones of the records that have both, or else of all messages.
 *  Null if the trace has no messages. */
export function endsOf(trace: Trace): Ends | null {
  const addressed = trace.states.flatMap(({ values }) => values.flatMap((value) => messagesIn(value, hasBothEnds)));
  const messages =
    addressed.length > 0 ? addressed : networksOf(trace).flatMap(({ elements }) => elements.map(({ value }) => value));
  if (messages.length === 0) return null;
  const records = messages.filter((value) => typeof value === "object" && value.kind === "record");
  const sender = commonField(records, senderField);
  const sent = addressed.length > 0 ? records.filter(({ fields }) => fields.includes(sender)) : records;
  return { sender, receiver: commonField(sent, receiverField) };
}

function hasBothEnds({ fields }: RecordValue): boolean {
  return [senderField, receiverField].every((names) => fields.some((field) => names.test(field)));
}

/** Returns the field with one of these names that most records have; "" if there is none. Among equals the shortest
 *  wins, since `target` and `origin` are more often data than `to` and `from`. */
function commonField(records: readonly RecordValue[], names: RegExp): string {
  const matching = records.flatMap(({ fields }) => fields.filter((field) => names.test(field)));
  const counted = [...Map.groupBy(matching, (field) => field)].map(([field, uses]) => ({ field, count: uses.length }));
  return counted.sort((a, b) => b.count - a.count || a.field.length - b.field.length).at(0)?.field ?? "";
}

/** Returns the messages in the order in which they are sent. `handled` is that of the `TracePage`. */
export function messagesOf(
  trace: Trace,
  ends: Ends,
  handled: readonly (readonly string[])[] = [],
  actors: Actors = actorsOf(trace),
): readonly Message[] {
  const all = [...addressedMessages(trace, ends, handled), ...messagesByAction(trace, ends, handled, actors)];
  return all.sort((a, b) => (a.sent ?? 0) - (b.sent ?? 0));
}

/**
 * Returns the records with both fields. A message is sent by the step after which its record first
 * occurs in the state. It is received by the step that removes the record, or by one that handles it. The second rule
 * covers specs that never remove messages. If the same action handles it again, it is listed again. For the
 * messages that the explanation follows, only `known` counts, so that a loss is not drawn as a delivery.
 */
function addressedMessages(trace: Trace, ends: Ends, known: readonly (readonly string[])[]): readonly Message[] {
  const recordsIn = (value: Value): readonly RecordValue[] =>
    messagesIn(value, ({ fields }) => fields.includes(ends.sender) && fields.includes(ends.receiver));
  const { states } = trace;
  const followed = new Set(networksOf(trace).flatMap(({ elements }) => elements.map(({ value }) => printValue(value))));
  const gone: Message[] = []; // the messages that have left the state
  let present: readonly Message[] = [];
  for (const [step, { values, action }] of states.entries()) {
    const { current, removed } = matchRecords(present, values.flatMap(recordsIn), ends, step);
    const handled = (action?.arguments ?? []).flatMap(({ value }) => recordsIn(value));
    const isKnown = ({ value }: Message): boolean => step < known.length && followed.has(printValue(value));
    const isHandled = (message: Message): boolean =>
      isKnown(message)
        ? known[step].includes(printValue(message.value))
        : handled.some((record) => equalValues(record, message.value));
    for (const message of removed) {
      const isReceived = isHandled(message) || (message.received === null && !isKnown(message));
      gone.push(isReceived ? { ...message, received: step } : message);
    }
    const removesHandled = removed.some(isHandled);
    present = current.map((message) => {
      if (!isHandled(message)) return message;
      if (removesHandled) return { ...message, received: null }; // the other copies in a bag stay in flight
      if (message.received !== null && states[message.received].action?.name === action?.name) {
        gone.push(message);
        return { ...message, received: step };
      }
      return message.received === null && message.sent !== step ? { ...message, received: step } : message;
    });
  }
  return [...gone, ...present];
}

/** Pairs the records of a state with the messages of the previous one. A record without a partner is a new message, and
 *  a message without a partner was removed. */
function matchRecords(
  previous: readonly Message[],
  records: readonly RecordValue[],
  ends: Ends,
  step: number,
): { readonly current: readonly Message[]; readonly removed: readonly Message[] } {
  const unmatched = [...previous];
  const current: Message[] = [];
  for (const record of records) {
    const from = fieldOf(record, ends.sender);
    const to = fieldOf(record, ends.receiver);
    if (from === null || to === null) continue;
    const index = unmatched.findIndex((message) => equalValues(message.value, record));
    if (index >= 0) current.push(...unmatched.splice(index, 1));
    else current.push({ value: record, from, to, sent: step === 0 ? null : step, received: null });
  }
  return { current, removed: unmatched };
}

/** A function from messages to numbers counts as a bag only if the number is below this. */
const copyLimit = 100;

/** Returns the outermost messages in a value, once for each copy in a bag. */
function messagesIn(value: Value, isMessage: (record: RecordValue) => boolean): readonly RecordValue[] {
  const recordsIn = (part: Value): readonly RecordValue[] => messagesIn(part, isMessage);
  if (typeof value !== "object") return [];
  switch (value.kind) {
    case "model":
      return [];
    case "record":
      return isMessage(value) ? [value] : value.values.flatMap(recordsIn);
    case "set":
    case "tuple":
      return value.elements.flatMap(recordsIn);
    case "function":
      return value.keys.flatMap((key, i) => {
        const copies = Number(value.values[i]);
        const inKey = recordsIn(key);
        const isBagEntry = inKey.length > 0 && copies > 0 && copies < copyLimit;
        return isBagEntry ? Array.from({ length: copies }, () => inKey).flat() : recordsIn(value.values[i]);
      });
  }
}
