import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { TracePage } from "../../../api/report/index.ts";
import type { Trace } from "../../../core/trace/index.ts";
import type { Ask } from "../questions.ts";
import { endsOf } from "./messages-of.ts";
import { OverTime } from "./over-time.tsx";
import { failingPlaces, Why } from "./reason.tsx";
import { Sequence } from "./sequence.tsx";
import { type Shown, shownOf } from "./shown.ts";
import { type Lines, Source } from "./source.tsx";
import { type Selection, StateTable } from "./state-table.tsx";
import { Steps } from "./steps.tsx";
import { Expressions, type Watch } from "./expressions.tsx";
import { complete, WhatIf } from "./what-if.tsx";

type Tab = "State" | "All states" | "Messages" | "What if";

interface Props {
  readonly page: TracePage;
  readonly ask: Ask;
}

/** A trace to look at, step by step, and to change. */
export function TraceView({ page, ask }: Props) {
  const original = useMemo(() => shownOf(page), [page]);
  const [shown, setShown] = useState<Shown>(original);
  const [at, setAt] = useState(original.trace.states.length - 1);
  const [tab, setTab] = useState<Tab>(
    original.trace.states.length === 1 && original.why === null ? "What if" : "State",
  );
  const [place, setPlace] = useState<Lines | null>(null);
  const [watches, setWatches] = useState<readonly Watch[]>([]);
  const { trace } = shown;
  const ends = useMemo(() => endsOf(trace), [trace]);
  const causes = new Set(shown.places.flatMap((places, i) => (places.some((p) => p.fresh) ? [i] : [])));
  const select = (state: number): void => {
    setAt(Math.max(0, Math.min(trace.states.length - 1, state)));
    setPlace(null);
  };
  const show = (next: Shown, state: number): void => {
    setShown(next);
    setAt(state);
    setPlace(null);
  };
  useArrowKeys(at, trace.states.length, select);
  const lines = place ?? linesOfStep(page.files, trace, at);
  const tabs: readonly Tab[] = ["State", "All states", ...(ends === null ? [] : (["Messages"] as const)), "What if"];
  return (
    <div class="trace-view">
      <header>
        <h1>{shown.finding}</h1>
        {shown !== original && (
          <OwnPath
            ask={ask}
            shown={shown}
            goal={page.fails ? original.trace : null}
            onShow={(next) => show(next, next.trace.states.length - 1)}
            onBack={() => show(original, original.trace.states.length - 1)}
          />
        )}
        {shown.why !== null && (
          <details class="why" open={innerWidth > 420}>
            <summary>Why</summary>
            <Why why={shown.why} onPlace={(text) => setPlace(linesAt(page.files, text))} />
          </details>
        )}
      </header>
      <Steps trace={trace} ends={ends} at={at} causes={causes} onStep={select} />
      <main>
        <div class="tabs" role="tablist">
          {tabs.map((name) => (
            <button type="button" role="tab" key={name} aria-selected={name === tab} onClick={() => setTab(name)}>
              {name}
            </button>
          ))}
        </div>
        {tab === "What if" && (
          <WhatIf
            ask={ask}
            trace={trace}
            at={at}
            fails={shown.fails}
            ends={ends}
            onPath={(path) => show(nothingWrong(path), path.states.length - 1)}
          />
        )}
        {tab === "Messages" && ends !== null ? (
          <Sequence trace={trace} ends={ends} at={at} />
        ) : (
          <States key={tab} shown={shown} at={at} isWhole={tab === "All states"} onStep={select} />
        )}
        {tab !== "Messages" && <Expressions shown={shown} at={at} ask={ask} watches={watches} onWatch={setWatches} />}
      </main>
      <Source files={page.files} lines={lines} failing={shown.why === null ? [] : failingPlaces(shown.why)} />
    </div>
  );
}

/** A behaviour that somebody has chosen. */
function nothingWrong(trace: Trace): Shown {
  const count = trace.states.length - 1;
  return {
    trace,
    fails: false,
    finding: `Your changed trace: ${count} ${count === 1 ? "step" : "steps"}.`,
    why: null,
    places: [],
    aliases: [],
  };
}

function OwnPath({
  ask,
  shown,
  goal,
  onShow,
  onBack,
}: {
  readonly ask: Ask;
  readonly shown: Shown;
  /** A trace to the violation to look for; null where there is none. */
  readonly goal: Trace | null;
  readonly onShow: (shown: Shown) => void;
  readonly onBack: () => void;
}) {
  const [said, setSaid] = useState("");
  useEffect(() => setSaid(""), [shown]);
  const search = (wanted: Trace): void => {
    setSaid("Looking for a behaviour to the same violation…");
    complete(ask, shown.trace, wanted).then(
      (found) => (typeof found === "string" ? setSaid(found) : onShow(shownOf(found))),
      (error: Error) => setSaid(error.message),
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
      <output>{said}</output>
    </div>
  );
}

function States({
  shown,
  at,
  isWhole,
  onStep,
}: {
  readonly shown: Shown;
  readonly at: number;
  readonly isWhole: boolean;
  readonly onStep: (state: number) => void;
}) {
  const [selection, setSelection] = useState<Selection>({
    only: isWhole ? "changed" : "all",
    filter: "",
    pinned: new Set(),
    hidden: new Set(),
  });
  const toggle = (field: "pinned" | "hidden") => (name: string) => {
    const names = new Set(selection[field]);
    if (!names.delete(name)) names.add(name);
    setSelection({ ...selection, [field]: names });
  };
  const { filter, only, pinned, hidden } = selection;
  const isShown = (name: string): boolean =>
    !hidden.has(name) && name.toLowerCase().includes(filter.toLowerCase()) && (only !== "pinned" || pinned.has(name));
  return (
    <>
      <p class="tools">
        <select
          aria-label="Variables to show"
          value={only}
          onChange={({ currentTarget }) =>
            setSelection({ ...selection, only: currentTarget.value as Selection["only"] })
          }
        >
          <option value="all">All variables</option>
          <option value="changed">{isWhole ? "What changes" : "What this step changes"}</option>
          <option value="pinned">Pinned variables</option>
        </select>
        <input
          type="search"
          placeholder="Filter by name"
          value={filter}
          onInput={({ currentTarget }) => setSelection({ ...selection, filter: currentTarget.value })}
        />
        {shown.places.length > 0 && <span class="legend">used in the failed check</span>}
        {hidden.size > 0 && (
          <button type="button" onClick={() => setSelection({ ...selection, hidden: new Set() })}>
            Show {hidden.size} hidden
          </button>
        )}
      </p>
      {isWhole ? (
        <OverTime shown={shown} at={at} isShown={isShown} onlyChanged={only === "changed"} onStep={onStep} />
      ) : (
        <StateTable shown={shown} at={at} selection={selection} onPin={toggle("pinned")} onHide={toggle("hidden")} />
      )}
    </>
  );
}

/** The text of the action that leads to a state. */
function linesOfStep(files: TracePage["files"], { states }: Trace, at: number): Lines | null {
  const span = states[at].action?.span;
  const text = span && files[span.file];
  if (span === undefined || text === undefined) return null;
  const lineOf = (offset: number): number => text.slice(0, offset).split("\n").length;
  return { file: span.file, from: lineOf(span.start), to: lineOf(Math.max(span.start, span.end - 1)) };
}

/** `Spec.tla:279:5`. */
function linesAt(files: TracePage["files"], place: string): Lines | null {
  const [, file = "", line = ""] = /^(.*):(\d+):\d+$/.exec(place) ?? [];
  return file in files ? { file, from: Number(line), to: Number(line) } : null;
}

/** Arrow keys go from step to step, where they mean nothing else. */
function useArrowKeys(at: number, count: number, select: (state: number) => void): void {
  const latest = useRef({ at, count, select });
  latest.current = { at, count, select };
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { target, key } = event;
      if (target instanceof HTMLElement && target.closest("input, select, textarea, .code, .drawing") !== null) return;
      const goal = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1, Home: -Infinity, End: Infinity }[key];
      if (goal === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      latest.current.select(latest.current.at + goal);
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
}
