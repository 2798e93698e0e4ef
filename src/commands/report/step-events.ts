// Tells a message fault or a race as a sequence of steps.
import type { MessageFault, Race } from "../../analysis/explain/index.ts";

/** A `MessageFault`, with its messages as text. */
export type MessageFaultJson = Omit<MessageFault, "message" | "overtaker"> & {
  readonly message: string;
  readonly overtaker: { readonly message: string; readonly sent: number; readonly handled: number } | null;
};

/** One step of a race or in the history of a message, by the index of the state that it leads to. */
export interface StepEvent {
  readonly state: number;
  readonly verb: "has" | "sends" | "handles" | "loses" | "reads" | "writes" | "restores" | "uses";
  /** The rest of the sentence. */
  readonly text: string;
}

/** `Handled twice and overtaken`. */
export function faultTitle({ handled, lost, overtaker }: MessageFaultJson): string {
  if (lost !== null) return "Lost";
  if (handled.length < 2) return "Overtaken";
  return `Handled ${handled.length === 2 ? "twice" : `${handled.length} times`}${overtaker === null ? "" : " and overtaken"}`;
}

/** Describes the steps of a fault in their order, for both the terminal and the HTML page. */
export function messageEvents({ sent, handled, lost, overtaker }: MessageFaultJson): readonly StepEvent[] {
  const it = (state: number): string => (overtaker !== null && state > overtaker.sent ? "the earlier message" : "it");
  const events: StepEvent[] = [
    { state: sent, verb: sent === 0 ? "has" : "sends", text: "it" },
    ...handled.map((state, i): StepEvent => ({ state, verb: "handles", text: it(state) + (i > 0 ? " again" : "") })),
  ];
  if (lost !== null) events.push({ state: lost, verb: "loses", text: it(lost) });
  if (overtaker !== null)
    events.push(
      { state: overtaker.sent, verb: "sends", text: overtaker.message },
      { state: overtaker.handled, verb: "handles", text: "the later message" },
    );
  return events.sort((a, b) => a.state - b.state);
}

/** A `Race`, with its values as text. */
export type RaceJson = Omit<Race, "value" | "written"> & { readonly value: string; readonly written: string | null };

/** Describes the steps of a race (a stale read) in their order, for both the terminal and the HTML page. */
export function raceEvents(race: RaceJson): readonly StepEvent[] {
  const { place, read, value, write, written, restore, use, through } = race;
  return [
    { state: read, verb: "reads", text: `${place} = ${value}` },
    { state: write, verb: "writes", text: written === null ? `a value without ${place}` : `${place} = ${written}` },
    ...(restore === null ? [] : [{ state: restore, verb: "restores" as const, text: `${place} = ${value}` }]),
    { state: use, verb: "uses", text: `the stale read, through ${through}` },
  ];
}
