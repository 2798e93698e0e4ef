import { useMemo, useState } from "preact/hooks";
import type { Trace } from "../../../core/trace/index.ts";
import type { Ask } from "../queries.ts";
import { layoutVariables } from "./columns.ts";
import { ExpressionForm, PendingWatches, useWatches, Watches } from "./expressions.tsx";
import { type Filter, filterVariables } from "./filter.ts";
import { VariableFilter } from "./filter-controls.tsx";
import { useKeepInView } from "./keep-in-view.ts";
import type { Ends, Message } from "./messages-of.ts";
import { OverTime } from "./over-time.tsx";
import type { Processes } from "./processes.ts";
import { MessageFields, Sequence } from "./sequence.tsx";
import { type Shown, stateAfter } from "./shown.ts";
import { StateTable } from "./state-table.tsx";
import type { TraceEngine } from "./trace-engine.ts";
import { WhatIf } from "./what-if.tsx";

const tabs = ["State", "All states", "Messages", "What if"] as const;

interface Props {
  readonly ask: Ask;
  /** Returns a further engine. */
  readonly connect: () => TraceEngine;
  /** The behaviour with the closing step of its loop, and without. */
  readonly shown: Shown;
  readonly unclosed: Shown;
  /** The sender and receiver fields of messages. Null if there are no messages, and so no tab "Messages". */
  readonly ends: Ends | null;
  readonly messages: readonly Message[];
  readonly processes: Processes;
  readonly filter: Filter;
  /** The states that pass the filter. */
  readonly steps: readonly number[];
  /** The index of the selected state. */
  readonly at: number;
  readonly onEnds: (ends: Ends) => void;
  readonly onFilter: (filter: Filter) => void;
  readonly onStep: (state: number) => void;
  /** Called with the modified trace when the user chooses another step. */
  readonly onPath: (path: Trace) => void;
}

/** The central pane: four views of the trace under one toolbar. */
export function Tabs(props: Props) {
  const { connect, unclosed: shown, ends, processes, filter, onEnds, onFilter } = props;
  const { trace } = shown;
  const at = stateAfter(props.shown, props.at);
  const isNewSimulation = trace.states.length <= 1 && !shown.fails;
  const [tab, setTab] = useState<(typeof tabs)[number]>(isNewSimulation ? "What if" : "State");
  const { watches, pending, add } = useWatches(shown, connect);
  const unfiltered = useMemo(() => layoutVariables(trace, processes.names, shown.locals), [trace, processes]);
  const layout = useMemo(
    () => filterVariables(filter, unfiltered, trace.variables, processes.names),
    [filter, unfiltered],
  );
  const container = useKeepInView("td.changed", "row", [props.at, shown, tab]);
  const content = () => {
    if (tab === "Messages" && ends !== null) return <Sequence {...props} ends={ends} />;
    if (tab === "All states")
      return (
        <OverTime
          {...props}
          shown={shown}
          at={at}
          layout={layout}
          watches={watches}
          onlyChanged={filter.only === "changed"}
        />
      );
    return (
      <div key={tab} class="state-tab">
        {tab === "What if" && <WhatIf {...props} />}
        <div class="scroll padded" ref={container}>
          <Watches watches={watches} at={at} />
          <StateTable {...props} layout={layout} />
        </div>
      </div>
    );
  };
  return (
    <main>
      <div class="toolbar">
        <div class="tabs" role="tablist">
          {tabs
            .filter((name) => name !== "Messages" || ends !== null)
            .map((name) => (
              <button type="button" role="tab" key={name} aria-selected={name === tab} onClick={() => setTab(name)}>
                {name}
              </button>
            ))}
        </div>
        {tab === "Messages" && ends !== null ? (
          <MessageFields ends={ends} onEnds={onEnds} />
        ) : (
          <>
            <VariableFilter filter={filter} onFilter={onFilter} />
            <ExpressionForm onAdd={add} />
          </>
        )}
      </div>
      <PendingWatches pending={pending} />
      {content()}
    </main>
  );
}
