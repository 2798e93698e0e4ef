import { useEffect, useMemo, useState } from "preact/hooks";
import type { TracePage } from "../../../commands/report/index.ts";
import { sameState } from "../../../core/value/state-map.ts";
import { inReadingOrder, reviveTrace, shorten, type Trace, type TraceState } from "../../../core/trace/index.ts";
import type { Ask } from "../queries.ts";
import { keepArrows } from "./keep-arrows.tsx";
import type { Ends } from "./messages-of.ts";
import { type Shown, stateAfter } from "./shown.ts";
import { stepChanges } from "./step-changes.ts";
import { stepTitle } from "./step-title.ts";

interface Props {
  readonly ask: Ask;
  /** The behaviour on the screen with the closing step of its loop, and the state in it that is selected. */
  readonly shown: Shown;
  readonly at: number;
  readonly ends: Ends | null;
  /** Called with the new behaviour when the user chooses a step. */
  readonly onPath: (path: Trace) => void;
}

/** The maximum number of steps listed. The filter finds the others. */
const maxListed = 60;

/** Lists every step that the spec allows instead of the selected one, or after it. Choosing one branches the trace. */
export function WhatIf({ ask, shown, at, ends, onPath }: Props) {
  const { trace, fails } = shown;
  const isAtEnd = at === trace.states.length - 1;
  // the user's choice is about one step of one trace
  const [chosen, setChosen] = useState<{ trace: Trace; at: number; mode: "instead" | "after" }>();
  const defaultMode = at > 0 && (fails || !isAtEnd) ? "instead" : "after";
  const mode = chosen?.trace === trace && chosen.at === at ? chosen.mode : defaultMode;
  const [filter, setFilter] = useState("");
  const length = mode === "instead" ? at : at + 1; // the number of states that are kept
  const path = useMemo(() => {
    const { variables, states, hypothesis } = trace;
    return { variables, states: states.slice(0, length), hypothesis: length === 0 ? undefined : hypothesis };
  }, [trace, length]);
  const { found, retry } = useSuccessors(ask, path);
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
          onChange={({ currentTarget }) =>
            setChosen({ trace, at, mode: currentTarget.value === "after" ? "after" : "instead" })
          }
        >
          <option value="instead">
            {at === 0
              ? "Another initial state"
              : `After state ${at}, instead of ${stepTitle(trace.states[at].action, at, ends)}`}
          </option>
          <option value="after">After state {stateAfter(shown, at) + 1}</option>
        </select>
        <input
          type="search"
          placeholder="Filter steps"
          value={filter}
          onInput={({ currentTarget }) => setFilter(currentTarget.value)}
        />
        {typeof found === "string" ? found : `${found.length} ${noun}${found.length === 1 ? "" : "s"}`}
        {length < trace.states.length - 1 && "; choosing one discards the later steps"}
        {retry !== null && (
          <button type="button" onClick={retry}>
            Try again
          </button>
        )}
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

/** Returns the successors of a path's last state, or a message while they are computed or if that fails. `retry` is
 *  null unless it has failed. */
function useSuccessors(ask: Ask, path: Trace): { found: readonly TraceState[] | string; retry: (() => void) | null } {
  const [found, setFound] = useState<{ readonly path: Trace; readonly states: readonly TraceState[] | string }>();
  const compute = (): void => {
    setFound(undefined);
    ask("next", path).then(
      (states) => setFound({ path, states: reviveTrace({ variables: path.variables, states }).states }),
      (error: Error) => setFound({ path, states: `Cannot enumerate the successors: ${error.message}` }),
    );
  };
  useEffect(compute, [ask, path]);
  if (found?.path !== path) return { found: "Computing successors…", retry: null };
  return { found: found.states, retry: typeof found.states === "string" ? compute : null };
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
