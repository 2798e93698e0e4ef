import { faultTitle, type StepEvent, messageEvents, raceEvents } from "../../../commands/report/step-events.ts";
import { keepArrows } from "./keep-arrows.tsx";
import type { Shown } from "./shown.ts";
import { stepTitle } from "./step-title.ts";

/** A few steps that belong together: the fault of a message, or a race between processes. */
export interface Story {
  readonly title: string;
  /** The message, or the location of the race. */
  readonly subject: string;
  readonly events: readonly StepEvent[];
}

export function storiesOf({ faults = [], races = [] }: Shown): readonly Story[] {
  return [
    ...faults.map((one) => ({ title: `${faultTitle(one)}:`, subject: one.message, events: messageEvents(one) })),
    ...races.map((race) => ({ title: "Race on", subject: race.place, events: raceEvents(race) })),
  ];
}

/** Lists the stories that the explanation has found, each with links to its steps. Only the first is unfolded. An event
 *  beyond the last state is the failure itself. */
export function Stories({ shown, onStep }: { readonly shown: Shown; readonly onStep: (state: number) => void }) {
  const { states } = shown.trace;
  return (
    <>
      {storiesOf(shown).map(({ title, subject, events }, i) => (
        <details key={i} class="race" open={i === 0}>
          <summary>
            {title} <code>{keepArrows(subject)}</code>
          </summary>
          <ul>
            {events.map(({ state, verb, text }, j) => (
              <li key={j}>
                <button type="button" class="place" onClick={() => onStep(Math.min(state, states.length - 1))}>
                  {state < states.length
                    ? `${state + 1} ${stepTitle(states[state].action, state, null)}`
                    : "The failure"}
                </button>
                {verb} {keepArrows(text)}
              </li>
            ))}
          </ul>
        </details>
      ))}
    </>
  );
}
