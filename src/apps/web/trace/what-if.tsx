import { useEffect, useMemo, useState } from "preact/hooks";
import type { TracePage } from "../../../commands/report/index.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { inReadingOrder, reviveTrace, shorten, type Trace, type TraceState } from "../../../core/trace/index.ts";
import type { Ask } from "../queries.ts";
import { keepArrows } from "./keep-arrows.tsx";
import type { Ends } from "./messages-of.ts";
import { stepChanges } from "./step-changes.ts";
import { stepTitle } from "./step-title.ts";

interface Props {
  readonly ask: Ask;
  /** The behaviour on the screen, and the state in it that is selected. */
  readonly trace: Trace;
  readonly at: number;
  /** Whether the behaviour ends in an error. If so, the default is to replace the last step, not to continue. */
  readonly fails: boolean;
  readonly ends: Ends | null;
  /** Called with the new behaviour when the user chooses a step. */
  readonly onPath: (path: Trace) => void;
}

/** The maximum number of steps listed. The filter finds the others. */
const maxListed = 60;

/** Lists every step that the spec allows instead of the selected one, or after it. Choosing one branches the trace. */
export function WhatIf({ ask, trace, at, fails, ends, onPath }: Props) {
  const isAtEnd = at === trace.states.length - 1;
  const [chosenMode, setChosenMode] = useState<"instead" | "after" | null>(null);
  const mode = chosenMode ?? (at > 0 && (fails || !isAtEnd) ? "instead" : "after");
  const [filter, setFilter] = useState("");
  const length = mode === "instead" ? at : at + 1; // the number of states that are kept
  const path = useMemo(() => {
    const { variables, states, hypothesis } = trace;
    return { variables, states: states.slice(0, length), hypothesis: length === 0 ? undefined : hypothesis };
  }, [trace, length]);
  const found = useSuccessors(ask, path);
  const options = typeof found === "string" ? [] : found.map((state) => ({ state, ...describe(path, state, ends) }));
  const matching = options.filter(({ title, changes }) =>
    `${title} ${changes.join(" ")}`.toLowerCase().includes(filter.toLowerCase()),
  );
  const noun = length === 0 ? "initial state" : "successor";
  return (
    <div class="what-if">
      <p class="tools">
        <select
          aria-label="Branching point"
          value={mode}
          onChange={({ currentTarget }) => setChosenMode(currentTarget.value === "after" ? "after" : "instead")}
        >
          <option value="instead">
            {at === 0
              ? "Another initial state"
              : `After state ${at}, instead of ${stepTitle(trace.states[at].action, at, ends)}`}
          </option>
          <option value="after">After state {at + 1}</option>
        </select>
        <input
          type="search"
          placeholder="Filter steps"
          value={filter}
          onInput={({ currentTarget }) => setFilter(currentTarget.value)}
        />
        {typeof found === "string" ? found : `${found.length} ${noun}${found.length === 1 ? "" : "s"}`}
        {length < trace.states.length - 1 && "; choosing one discards the later steps"}
      </p>
      <ul class="options">
        {matching.slice(0, maxListed).map(({ state, title, changes }, i) => (
          <li key={i}>
            <button type="button" onClick={() => onPath({ ...path, states: [...path.states, state] })}>
              <span>
                <strong>{title}</strong>
                {isNextIn(trace, length, state) && " (this trace)"}
              </span>
              <small title={changes.join("\n")}>{keepArrows(changes.join("; "))}</small>
            </button>
          </li>
        ))}
      </ul>
      {matching.length > maxListed && <p class="nothing">{matching.length - maxListed} more: use the filter.</p>}
    </div>
  );
}

/** Returns the successors of a path's last state, or a message while they are computed or if that fails. */
function useSuccessors(ask: Ask, path: Trace): readonly TraceState[] | string {
  const [found, setFound] = useState<{ readonly path: Trace; readonly states: readonly TraceState[] | string }>();
  useEffect(() => {
    ask("next", path).then(
      (states) => setFound({ path, states: reviveTrace({ variables: path.variables, states }).states }),
      (error: Error) => setFound({ path, states: `Cannot enumerate the successors: ${error.message}` }),
    );
  }, [ask, path]);
  return found?.path === path ? found.states : "Computing successors…";
}

/** Whether a state is the one that the trace on the screen has at `index`. */
function isNextIn({ states }: Trace, index: number, { values }: TraceState): boolean {
  return index < states.length && sameState(states[index].values, values);
}

/** Returns the title and changes of the step from the end of `path` to `state`. An initial state lists its values. */
function describe(path: Trace, state: TraceState, ends: Ends | null) {
  const at = path.states.length;
  const trace = { ...path, states: [...path.states, state] };
  const lines =
    at === 0
      ? path.variables.map((name, v) => `${name} = ${shorten(inReadingOrder(state.values[v]), 80)}`)
      : stepChanges(trace, at);
  return { title: stepTitle(state.action, at, ends), changes: lines };
}

/** The number of steps by which the search for the violation may exceed the length of the counterexample. */
const extraSteps = 4;

/** Extends `path` to the same violation as `goal`. Returns the page of that trace, or a sentence if it finds none. */
export function complete(ask: Ask, path: Trace, goal: Trace): Promise<TracePage | string> {
  const length = Math.max(1, goal.states.length - path.states.length) + extraSteps;
  return ask("complete", { path, goal, length });
}
