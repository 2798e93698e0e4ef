import { useCallback, useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { TracePage } from "../../../commands/report/index.ts";
import { readableAction, type Trace } from "../../../core/trace/index.ts";
import { Pane, Splitter } from "../pane.tsx";
import type { Ask, StateViolation } from "../queries.ts";
import type { LocateScript } from "../start-engine.ts";
import { actorsOf } from "./actors-of.ts";
import { filterSteps, noFilter } from "./filter.ts";
import { ProcessFilter } from "./filter-controls.tsx";
import { keepArrows } from "./keep-arrows.tsx";
import { type Ends, endsOf, messagesOf } from "./messages-of.ts";
import { processesOf } from "./processes.ts";
import { failingPlaces, Why } from "./reason.tsx";
import { type Shown, shownOf, stateAfter, withClosingStep } from "./shown.ts";
import { type Lines, linesAt, linesOfStep, Source } from "./source.tsx";
import { stepChanges } from "./step-changes.ts";
import { stepTitle } from "./step-title.ts";
import { Steps } from "./steps.tsx";
import { Stories } from "./stories.tsx";
import { Tabs } from "./tabs.tsx";
import { traceEngine } from "./trace-engine.ts";
import { useSpareRoom } from "./use-spare-room.ts";
import { useStepper, useViolations } from "./use-stepper.tsx";
import { complete } from "./what-if.tsx";

interface Props {
  readonly page: TracePage;
  readonly locateScript: LocateScript;
}

/** The trace viewer. The steps get the full height and the tables the remaining width, so that 40 steps and five
 *  processes fit a window of 1366 x 850. */
export function TraceView({ page, locateScript }: Props) {
  const connect = useCallback(() => traceEngine(locateScript, page), [locateScript, page]);
  const { ask, stop } = useStepper(connect);
  const original = useMemo(() => shownOf(page), [page]);
  const [shown, setShown] = useState<Shown>(original);
  const [at, setAt] = useState(original.trace.states.length - 1); // the index of the selected state
  const [filter, onFilter] = useState(noFilter);
  const [chosenEnds, onEnds] = useState<Ends | null>(null);
  const closed = useMemo(() => withClosingStep(shown), [shown]);
  const { trace } = closed;
  const actors = useMemo(() => actorsOf(trace, original.singles), [trace]);
  const ends = useMemo(() => chosenEnds ?? endsOf(trace), [trace, chosenEnds]);
  const messages = useMemo(() => (ends === null ? [] : messagesOf(trace, ends, shown.handled, actors)), [shown, ends]);
  const processes = useMemo(() => processesOf(trace, messages, actors), [trace, messages]);
  const steps = filterSteps(filter, processes, at);
  const show = (next: Shown): void => {
    setShown(next);
    setAt(next.trace.states.length - 1);
  };
  useArrowKeys(steps, at, setAt);
  // a counterexample to induction starts from an assumed state, so no search can reproduce it
  const goal = page.fails && original.trace.hypothesis === undefined ? original.trace : null;
  const selection = { shown: closed, ends, steps, at, onStep: setAt };
  const column = useSpareRoom();
  // a counterexample has its explanation, and a stored trace without an error its own headline
  const isStepping = !shown.fails && (shown !== original || trace.states.length === 1);
  const violations = useViolations(ask, isStepping ? shown.trace : null);
  return (
    <div class="trace-view">
      <header>
        <h1>{shown.finding}</h1>
        <Violations violations={violations} />
        <p class="model">
          <strong>{page.spec}</strong> {page.constants?.join("; ")}
        </p>
        {shown !== original && (
          <ModifiedTraceControls ask={ask} shown={shown} goal={goal} onShow={show} onBack={() => show(original)} />
        )}
        <ProcessFilter names={processes.names} filter={filter} onFilter={onFilter} />
      </header>
      {stop !== null && (
        <p class="computing">
          Computing…{" "}
          <button type="button" onClick={stop}>
            Stop
          </button>
        </p>
      )}
      <div class="split-row">
        <Steps {...selection} violations={typeof violations === "string" ? [] : violations} />
        <Splitter label="Resize the steps" dimension="width" resizes="previous" />
        <div class="split-column" ref={column}>
          <Tabs
            {...{ ...selection, unclosed: shown, ask, connect, messages, processes, filter, onFilter, onEnds }}
            onPath={(path) => show({ ...modifiedTrace(path), locals: original.locals ?? [] })}
          />
          <Splitter label="Resize the changes" dimension="height" resizes="next" />
          <Changes shown={closed} at={at} />
          <Splitter label="Resize the spec" dimension="height" resizes="next" />
          <Dock files={page.files} shown={closed} at={at} onStep={setAt} />
        </div>
      </div>
    </div>
  );
}

/** Says where each check first fails. */
function Violations({ violations }: { readonly violations: readonly StateViolation[] | string }) {
  if (violations.length === 0) return null;
  const sentences =
    typeof violations === "string"
      ? [violations]
      : [...Map.groupBy(violations, ({ text }) => text)].map(([text, [{ state }]]) => `${text} in state ${state + 1}.`);
  return <output class="violations fails">{sentences.join(" ")}</output>;
}

/** The pane that lists what the step to the selected state changes. */
function Changes({ shown, at }: { readonly shown: Shown; readonly at: number }) {
  const { trace } = shown;
  const changes = useMemo(() => (at === 0 ? [] : stepChanges(trace, at)), [trace, at]);
  const { action } = trace.states[at];
  const title = action === null ? stepTitle(action, at, null, trace.hypothesis !== undefined) : readableAction(action);
  return (
    <Pane
      title="Changes"
      class="diff"
      caption={
        <span title={title}>
          {at === shown.closing ? "Back to state" : "State"} {stateAfter(shown, at) + 1}: {title}
        </span>
      }
    >
      <div class="changes scroll padded">
        {changes.map((text) => (
          <pre key={text}>{keepArrows(text)}</pre>
        ))}
      </div>
    </Pane>
  );
}

interface DockProps extends Pick<TracePage, "files"> {
  readonly shown: Shown;
  readonly at: number;
  readonly onStep: (state: number) => void;
}

/** The bottom row: the explanation beside the spec. The spec shows the selected action or a clicked location. */
function Dock({ files, shown, at, onStep }: DockProps) {
  const { why, trace } = shown;
  const [clicked, setClicked] = useState<Lines | null>(null);
  useLayoutEffect(() => setClicked(null), [shown, at]);
  return (
    <div class="split-row dock">
      {why !== null && (
        <>
          <Pane title="Explanation" class="why">
            <div class="scroll padded">
              <Why why={why} onPlace={(place) => setClicked(linesAt(files, place))} />
              <Stories shown={shown} onStep={onStep} />
            </div>
          </Pane>
          <Splitter label="Resize the explanation" dimension="width" resizes="previous" />
        </>
      )}
      <Source
        files={files}
        lines={clicked ?? linesOfStep(files, trace, at)}
        requested={clicked}
        failing={why ? failingPlaces(why) : []}
      />
    </div>
  );
}

/** Returns the display data of a trace that the user has modified, which has no failure to explain. */
function modifiedTrace(trace: Trace): Shown {
  const count = trace.states.length - 1;
  const start = trace.hypothesis === undefined ? "" : " from a state that need not be reachable";
  return {
    trace,
    fails: false,
    finding: `Modified trace: ${count} ${count === 1 ? "step" : "steps"}${start}.`,
    why: null,
    places: [],
    aliases: [],
  };
}

interface ModifiedTraceProps {
  readonly ask: Ask;
  readonly shown: Shown;
  /** The original counterexample, whose violation the user can search for again; null if there is none. */
  readonly goal: Trace | null;
  readonly onShow: (shown: Shown) => void;
  readonly onBack: () => void;
}

/** The buttons that continue a modified trace to the original violation, or discard it. */
function ModifiedTraceControls({ ask, shown, goal, onShow, onBack }: ModifiedTraceProps) {
  const [status, setStatus] = useState("");
  useEffect(() => setStatus(""), [shown]);
  const search = (target: Trace): void => {
    setStatus("Searching for the same violation…");
    complete(ask, shown.trace, target).then(
      (found) => (typeof found === "string" ? setStatus(found) : onShow(shownOf(found))),
      (error: Error) => setStatus(error.message),
    );
  };
  return (
    <div class="own-path">
      {shown.why === null && goal !== null && (
        <button type="button" onClick={() => search(goal)}>
          Continue to the same violation
        </button>
      )}
      <button type="button" onClick={onBack}>
        Back to the original trace
      </button>
      <output>{status}</output>
    </div>
  );
}

/** Arrow keys, Home and End move through the visible steps, unless the focused element uses them. */
function useArrowKeys(steps: readonly number[], at: number, select: (state: number) => void): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target, key } = event;
      if (target instanceof Element && target.closest("input, select, [contenteditable], .code, .splitter")) return;
      const move = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1, Home: -Infinity, End: Infinity }[key];
      if (move === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      select(steps[Math.max(0, Math.min(steps.length - 1, steps.indexOf(at) + move))]);
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
}
