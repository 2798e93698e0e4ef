import { useMemo, useState } from "preact/hooks";
import { Pane } from "../pane.tsx";
import type { PageModel } from "../queries.ts";
import type { Engine } from "../start-engine.ts";
import { TraceView } from "../trace/trace-view.tsx";
import type { Command, RunResult, PlaygroundQueries } from "./queries.ts";
import type { Draft } from "./workspace.ts";

/** Converts a draft to the model that the engine reads. */
export const modelOf = ({ files, spec, config }: Draft): PageModel => ({
  files,
  request: config === "" ? { spec } : { spec, config },
});

/** The state of the last run; null before the first one. */
type RunState = RunResult | "running" | null;

/** The last run, and the actions that start and stop one. */
export interface Runs {
  readonly found: RunState;
  /** The model has changed since the last run started. */
  readonly isStale: boolean;
  run(command: Command): void;
  /** Starts an interactive simulation in an initial state. */
  begin(): void;
  stop(): void;
}

/** Runs commands on the draft, and keeps the last result. */
export function useRuns(draft: Draft, runner: Engine<PlaygroundQueries>): Runs {
  const [checkedDraft, setCheckedDraft] = useState<Draft | null>(null);
  const isStale =
    checkedDraft !== null && (["files", "spec", "config"] as const).some((key) => checkedDraft[key] !== draft[key]);
  const [found, setFound] = useState<RunState>(null);
  const failed = (error: Error): void => setFound({ headline: error.message, isGood: false, text: "", page: null });
  const run = (command: Command): void => {
    setFound("running");
    setCheckedDraft(draft);
    runner.ask("run", { command, model: modelOf(draft), length: draft.length }).then(setFound, failed);
  };
  const begin = (): void => {
    setFound("running");
    setCheckedDraft(draft);
    runner.ask("begin", modelOf(draft)).then(setFound, failed);
  };
  return { found, isStale, run, begin, stop: () => runner.end() };
}

/** The trace of the last run, or its text. */
export function Result({ found, engine }: { readonly found: RunState; readonly engine: Engine<PlaygroundQueries> }) {
  const page = found === null || found === "running" ? null : found.page;
  // The engine must load the page's model before it can answer queries about the trace.
  const ask = useMemo(() => {
    const opened = page === null ? Promise.resolve([]) : engine.ask("open", page);
    opened.catch(() => {}); // the error is reported when a query is made
    const askWhenOpen: Engine<PlaygroundQueries>["ask"] = async (name, query) => {
      await opened;
      return engine.ask(name, query);
    };
    return askWhenOpen;
  }, [page, engine]);
  if (found === null) return <Introduction />;
  if (found === "running") return <output class="result scroll">Running…</output>;
  if (page !== null)
    return (
      <>
        <TraceView page={page} ask={ask} />
        {found.text !== "" && (
          <Pane title="Text output" class="text-output" startsFolded>
            <pre class="scroll padded">{found.text}</pre>
          </Pane>
        )}
      </>
    );
  return (
    <output class="result scroll">
      <strong class={found.isGood ? "holds" : "fails"}>{found.headline}</strong>
      <pre>{withoutHeadline(found.text)}</pre>
    </output>
  );
}

const withoutHeadline = (text: string): string => text.split("\n").slice(1).join("\n").replace(/^\n+/, "");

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
