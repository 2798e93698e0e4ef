import { useEffect } from "preact/hooks";
import { deadlineIn } from "../../../runtime/clock.ts";
import { type Engine, stopped } from "../start-engine.ts";
import { isGenerated, withGeneratedConfig } from "./generated-config.ts";
import { modelOf, type PlaygroundQueries, type RunResult } from "./queries.ts";
import type { Action, Run } from "./state.ts";

/** A run that is asked to stop gets this long for its partial result. Z3 and a single evaluation do not listen. */
const stoppingSeconds = 2;

const lacksIsolation =
  "Z3 cannot run, because this page is served without cross-origin isolation. A spec with unbounded integers may get no proof.";

export interface Runner {
  readonly engine: Engine<PlaygroundQueries>;
  /** The name of the channel on which the workers report that Z3 could not be downloaded. */
  readonly z3Channel: string;
}

/** Executes the run that the state has started, stops it when the state says so, and dispatches its reports. */
export function useRun(run: Run | null, dispatch: (action: Action) => void, { engine, z3Channel }: Runner): void {
  const active = run?.phase === "ended" ? null : run;
  useEffect(() => {
    if (active === null) return;
    const note = (text: string): void => dispatch({ kind: "note", run: active.id, text });
    const channel = crossOriginIsolated ? new BroadcastChannel(z3Channel) : null;
    channel?.addEventListener("message", ({ data }) => note(`${data}. The next run tries again.`));
    if (channel === null && ["check", "prove", "explain"].includes(active.command)) note(lacksIsolation);
    let hasEnded = false;
    void execute(active, dispatch, engine).then((result) => {
      hasEnded = true;
      dispatch({ kind: "ended", run: active.id, result });
    });
    return () => {
      channel?.close();
      if (!hasEnded) engine.end(); // other files have been opened
    };
  }, [active?.id]);
  useEffect(() => {
    if (active?.phase !== "stopping") return;
    const stop = (): void => void engine.ask("stop", null).catch(() => {});
    stop();
    return deadlineIn(stoppingSeconds).onExpiry(engine.end);
  }, [active?.phase]);
}

/** Generates the configuration first, if it follows the spec, so that no run can use an outdated one. */
async function execute(
  { id: run, command, draft: given }: Run,
  dispatch: (action: Action) => void,
  engine: Engine<PlaygroundQueries>,
): Promise<RunResult> {
  let partial = "";
  try {
    let draft = given;
    if (isGenerated(given, given.config)) {
      const text = await engine.ask("configure", modelOf(given));
      draft = withGeneratedConfig(given, text);
      dispatch({ kind: "generated", from: given, text });
      dispatch({ kind: "configured", run, draft });
    }
    const query = { command, model: modelOf(draft), length: draft.length };
    return await engine.ask("run", query, ({ note, ...progress }) => {
      partial = progress.partial ?? partial;
      dispatch(note === undefined ? { kind: "progress", run, progress } : { kind: "note", run, text: note });
    });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const failure = { scope: [], text: "", page: null };
    if (message !== stopped) return { ...failure, headline: message, tone: "fails" };
    const headline = partial.startsWith("Stopped") ? partial : `${stopped} ${partial}`.trim();
    return { ...failure, headline, tone: "open", isCutOff: true };
  }
}
