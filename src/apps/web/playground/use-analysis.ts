import { useEffect } from "preact/hooks";
import { deadlineIn } from "../../../runtime/clock.ts";
import { type Engine, stopped } from "../start-engine.ts";
import { isGenerated, withGeneratedConfig } from "./generated-config.ts";
import { modelOf, type PlaygroundQueries } from "./queries.ts";
import type { Action } from "./state.ts";
import type { Workspace } from "./workspace.ts";

const seconds = {
  /** From the last key press to the analysis. */
  debounce: 0.15,
  /** From a failure to the next attempt. */
  retry: 2,
  /** An analysis of older text gets this long to finish, since the next one must wait for it. */
  outdated: 5,
};

/** After each edit, generates the configuration if it follows the spec, and then gets the diagnostics of the files. */
export function useAnalysis(
  workspace: Workspace,
  dispatch: (action: Action) => void,
  engine: Engine<PlaygroundQueries>,
): void {
  const { files, spec, config, length } = workspace;
  useEffect(() => {
    let isCurrent = true;
    let pending: Promise<void> | null = null;
    const analyse = async (): Promise<void> => {
      if (isGenerated(workspace, config)) {
        const text = await engine.ask("configure", modelOf(workspace));
        if (!isCurrent) return;
        // a new configuration changes the files, which starts the next analysis
        if (withGeneratedConfig(workspace, text) !== workspace)
          return dispatch({ kind: "generated", from: workspace, text });
      }
      const findings = await engine.ask("findings", modelOf(workspace));
      if (isCurrent) dispatch({ kind: "analysed", findings });
    };
    const attempt = (): void => {
      pending = analyse().catch(({ message }: Error) => {
        if (!isCurrent) return;
        if (message !== stopped) dispatch({ kind: "analysed", findings: message });
        cancel = deadlineIn(message === stopped ? 0 : seconds.retry).onExpiry(attempt);
      });
    };
    let cancel = deadlineIn(seconds.debounce).onExpiry(attempt);
    return () => {
      isCurrent = false;
      cancel();
      void pending?.finally(deadlineIn(seconds.outdated).onExpiry(engine.end));
    };
  }, [files, spec, config, length, engine]);
}
