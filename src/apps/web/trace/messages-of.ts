import { equalValues, type RecordValue, type Value } from "../../../core/value/index.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { nameOf } from "./step-title.ts";

/** Fields of a record that name two processes. */
export interface Ends {
  readonly sender: string;
  readonly receiver: string;
}

/** A message between two processes. `sent` and `received` are states, from 0; it was there in the first state, or is still
 *  under way at the end, where they are null. */
export interface Message {
  readonly record: RecordValue;
  readonly from: string;
  readonly to: string;
  readonly sent: number | null;
  readonly received: number | null;
}

const senders = /^m?_?(from|source|src|sender|origin|snd)$/i;
const receivers = /^m?_?(to|dest|destination|dst|receiver|recipient|target|rcv)$/i;

/** The first fields with such names in records of the trace; null where there are none. */
export function endsOf(trace: Trace): Ends | null {
  for (const { values } of trace.states)
    for (const value of values)
      for (const { fields } of recordsIn(value)) {
        const sender = fields.find((field) => senders.test(field));
        const receiver = fields.find((field) => receivers.test(field));
        if (sender !== undefined && receiver !== undefined) return { sender, receiver };
      }
  return null;
}

/** Messages in the order in which they are sent. A message is received by the step that takes it away, or whose action has
 *  it as an argument. */
export function messagesOf({ states }: Trace, ends: Ends): readonly Message[] {
  const done: Message[] = [];
  let open: Message[] = [];
  states.forEach(({ values, action }, i) => {
    const waiting = [...open];
    open = [];
    for (const record of values.flatMap((value) => recordsIn(value))) {
      const [from, to] = [fieldOf(record, ends.sender), fieldOf(record, ends.receiver)];
      if (from === null || to === null) continue;
      const known = waiting.findIndex((message) => equalValues(message.record, record));
      if (known >= 0) open.push(...waiting.splice(known, 1));
      else open.push({ record, from, to, sent: i === 0 ? null : i, received: null });
    }
    done.push(...waiting.map((message) => (message.received === null ? { ...message, received: i } : message)));
    const taken = (action?.arguments ?? []).flatMap(({ value }) => recordsIn(value));
    open = open.map((message) =>
      message.received === null && message.sent !== i && taken.some((record) => equalValues(record, message.record))
        ? { ...message, received: i }
        : message,
    );
  });
  return [...done, ...open].sort((a, b) => (a.sent ?? 0) - (b.sent ?? 0));
}

function fieldOf(record: RecordValue, name: string): string | null {
  const at = record.fields.indexOf(name);
  return at < 0 ? null : nameOf(record.values[at]);
}

/** The records in a value, one for each time that a bag has them; those inside of records are left out. */
function recordsIn(value: Value): readonly RecordValue[] {
  if (typeof value !== "object") return [];
  switch (value.kind) {
    case "model":
      return [];
    case "record":
      return [value];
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
