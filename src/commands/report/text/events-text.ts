// The sections of an explanation that tell a story in a few steps: races, and the faults of messages.
import type { Explained } from "../../../analysis/explain/index.ts";
import { inReadingOrder, layoutValue, readableValue, shortAction, type Trace } from "../../../core/trace/index.ts";
import { faultJson, raceJson } from "../explain-json.ts";
import { faultTitle, type StepEvent, messageEvents, raceEvents } from "../step-events.ts";
import { cut, type Layout, titleOf } from "./explain-layout.ts";

/** Each race as its steps in order; an empty line separates two races. */
export function raceLines({ guards, named }: Explained, layout: Layout): readonly string[] {
  return separated(guards.races.map((race) => eventLines(raceEvents(raceJson(race, readableValue)), named, layout)));
}

/** Each message with a fault, followed by its steps in order. */
export function faultLines({ guards, named }: Explained, layout: Layout): readonly string[] {
  return separated(
    guards.faults.map((fault) => {
      const json = faultJson(fault, readableValue);
      const head = `  ${faultTitle(json)}: `;
      const message = layoutValue(inReadingOrder(fault.message), layout.width - head.length);
      return [
        ...message.map((line, i) => (i === 0 ? head : " ".repeat(head.length)) + line),
        ...eventLines(messageEvents(json), named, layout),
      ];
    }),
  );
}

const separated = (blocks: readonly (readonly string[])[]): readonly string[] =>
  blocks.flatMap((lines, i) => (i === 0 ? lines : ["", ...lines]));

/** An event beyond the last state is the failure itself. */
function eventLines(events: readonly StepEvent[], trace: Trace, layout: Layout): readonly string[] {
  const { states } = trace;
  const titles = events.map(({ state }) => {
    const action = states[state]?.action;
    return action === undefined ? "the failure" : action === null ? titleOf(trace, state) : shortAction(action, 40);
  });
  const width = Math.max(...titles.map(({ length }) => length));
  return events.map(({ state, verb, text }, j) => {
    const head = `${(state < states.length ? String(state + 1) : "").padStart(4)} `;
    const rest = cut(`  ${verb} ${text}`, { ...layout, width: Math.max(30, layout.width - head.length - width) });
    return head + layout.paint.strong(titles[j].padEnd(width)) + rest;
  });
}
