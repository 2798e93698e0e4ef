import { useEffect, useMemo, useState } from "preact/hooks";
import { formatCount, plural } from "../../../base/format-count.ts";
import { repeatEvery, stopwatch } from "../../../runtime/clock.ts";
import { Pane } from "../pane.tsx";
import type { LocateScript } from "../start-engine.ts";
import { TraceView } from "../trace/trace-view.tsx";
import type { RunProgress } from "./queries.ts";
import type { Run } from "./state.ts";

interface Props {
  readonly run: Run | null;
  readonly isStale: boolean;
  readonly locateScript: LocateScript;
}

/** The progress of the last run, and then its trace or its text. */
export function Result({ run, isStale, locateScript }: Props) {
  if (run === null) return <Introduction />;
  return (
    <>
      {isStale && <p class="notice stale">The model has changed since this run.</p>}
      {run.result === null ? (
        <Progress key={run.id} run={run} />
      ) : (
        <Outcome key={run.id} {...{ run, isStale, locateScript }} result={run.result} />
      )}
    </>
  );
}

const subjectOf = ({ command, draft: { spec, config } }: Run): string =>
  `${command} of ${spec}${config === spec ? "" : ` with ${config}`}`;

/** Returns phrases such as `step 4` and `1,200 distinct states`. */
const extentOf = ({ depth, states }: RunProgress): readonly string[] => [
  ...(depth === undefined ? [] : [`step ${formatCount(depth)}`]),
  ...(states === undefined ? [] : [plural(states, "distinct state")]),
];

function Progress({ run }: { readonly run: Run }) {
  const elapsed = useMemo(stopwatch, []);
  const [seconds, setSeconds] = useState(0);
  useEffect(() => repeatEvery(1, () => setSeconds(Math.round(elapsed()))), []);
  return (
    <div class="result scroll">
      <output>{run.phase === "stopping" ? "Stopping…" : `Running ${subjectOf(run)}…`}</output>
      <p class="progress">{[...extentOf(run.progress), `${seconds} s`].join(" · ")}</p>
      <Notes run={run} />
    </div>
  );
}

function Notes({ run }: { readonly run: Run }) {
  return run.notes.map((note) => (
    <p key={note} class="run-note">
      {note}
    </p>
  ));
}

type OutcomeProps = Omit<Props, "run"> & { readonly run: Run; readonly result: NonNullable<Run["result"]> };

function Outcome({ run, result, isStale, locateScript }: OutcomeProps) {
  const { page, text, tone } = result;
  const scope = result.scope.length > 0 && (
    <p class="scope">
      Result of {subjectOf(run)}. {result.scope.join(" ")}
    </p>
  );
  if (page !== null)
    return (
      <>
        {scope}
        <TraceView page={page} locateScript={locateScript} />
        {text !== "" && (
          <Pane title="Text output" class="text-output" startsFolded>
            <pre class="scroll padded">{text}</pre>
          </Pane>
        )}
      </>
    );
  const extent = extentOf(run.progress);
  return (
    <>
      {scope}
      <output class="result scroll">
        <strong class={isStale ? "note" : tone}>{result.headline}</strong>
        {result.isCutOff === true && (
          <p class="progress">
            {extent.length === 0 ? "No search had finished a step." : `The search had reached ${extent.join(" and ")}.`}
          </p>
        )}
        {tone === "open" && <Notes run={run} />}
        <pre>{text}</pre>
      </output>
    </>
  );
}

function Introduction() {
  return (
    <div class="introduction">
      <p>Paste a TLA+ or PlusCal spec into the editor, or drop its .tla and .cfg files anywhere on this page.</p>
      <dl>
        <dt>check</dt>
        <dd>runs all engines and reports the strongest result</dd>
        <dt>explore</dt>
        <dd>enumerates the reachable states, as TLC does</dd>
        <dt>prove</dt>
        <dd>infers an inductive invariant</dd>
        <dt>explain</dt>
        <dd>finds a counterexample and its cause</dd>
      </dl>
      <p>Everything runs in your browser; no file is uploaded.</p>
    </div>
  );
}
