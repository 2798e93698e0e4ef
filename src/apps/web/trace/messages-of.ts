// Recovers the messages of a trace from records that have a sender and a receiver field.
import { equalValues, type RecordValue, type Value } from "../../../core/value/index.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { nameOf } from "./step-title.ts";

/** The names of the record fields that hold a message's sender and receiver. */
export interface Ends {
  readonly sender: string;
  readonly receiver: string;
}

/** A message between two processes. `sent` and `received` are zero-based state indices. `sent` is null if the message
 *  exists in the first state, and `received` is null if it is still in flight at the end. */
export interface Message {
  readonly record: RecordValue;
  readonly from: string;
  readonly to: string;
  readonly sent: number | null;
  readonly received: number | null;
}

const senders = /^m?_?(from|source|src|sender|origin|snd)$/i;
const receivers = /^m?_?(to|dest|destination|dst|receiver|recipient|target|rcv)$/i;

/** Guesses the sender and receiver fields from the first record in the trace that has such names; null if none has. */
export function endsOf(trace: Trace): Ends | null {
  for (const { values } of trace.states) {
    const [first] = values.flatMap((value) => messagesIn(value, (record) => guessEnds(record) !== null));
    if (first !== undefined) return guessEnds(first);
  }
  return null;
}

function guessEnds({ fields }: RecordValue): Ends | null {
  const sender = fields.find((field) => senders.test(field));
  const receiver = fields.find((field) => receivers.test(field));
  return sender === undefined || receiver === undefined ? null : { sender, receiver };
}

/** Messages in the order in which they are sent. A message is received by the step that takes it away, or whose action
 *  has it as an argument. */
export function messagesOf({ states }: Trace, ends: Ends): readonly Message[] {
  const recordsIn = (value: Value): readonly RecordValue[] =>
    messagesIn(value, ({ fields }) => fields.includes(ends.sender) && fields.includes(ends.receiver));
  // messages that have left the state
  const done: Message[] = [];
  let inFlight: Message[] = [];
  states.forEach(({ values, action }, i) => {
    const unmatched = [...inFlight];
    inFlight = [];
    for (const record of values.flatMap((value) => recordsIn(value))) {
      const [from, to] = [fieldOf(record, ends.sender), fieldOf(record, ends.receiver)];
      if (from === null || to === null) continue;
      const index = unmatched.findIndex((message) => equalValues(message.record, record));
      if (index >= 0) inFlight.push(...unmatched.splice(index, 1));
      else inFlight.push({ record, from, to, sent: i === 0 ? null : i, received: null });
    }
    const handled = (action?.arguments ?? []).flatMap(({ value }) => recordsIn(value));
    const isHandled = (message: Message): boolean => handled.some((record) => equalValues(record, message.record));
    done.push(...unmatched.map((m) => (m.received === null || isHandled(m) ? { ...m, received: i } : m)));
    if (unmatched.some(isHandled)) {
      inFlight = inFlight.map((m) => (isHandled(m) ? { ...m, received: null } : m)); // other copies in a bag stay in flight
      return;
    }
    inFlight = inFlight.map((message) =>
      message.received === null && message.sent !== i && isHandled(message) ? { ...message, received: i } : message,
    );
  });
  return [...done, ...inFlight].sort((a, b) => (a.sent ?? 0) - (b.sent ?? 0));
}

function fieldOf(record: RecordValue, name: string): string | null {
  const at = record.fields.indexOf(name);
  return at < 0 ? null : nameOf(record.values[at]);
}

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
        return inKey.length > 0 && copies > 0 && copies < 100
          ? Array.from({ length: copies }, () => inKey).flat()
          : recordsIn(value.values[i]);
      });
  }
}
