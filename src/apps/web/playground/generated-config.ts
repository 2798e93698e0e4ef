import { useEffect, useState } from "preact/hooks";
import type { Engine } from "../start-engine.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { modelOf } from "./result.tsx";
import { type Files, type Workspace, withGeneratedConfig } from "./workspace.ts";

/** Generates the configuration of a pasted spec, after each edit until the spec has no errors. Returns whether an
 *  attempt is under way. */
export function useGeneratedConfig(
  workspace: Workspace,
  engine: Engine<PlaygroundQueries>,
  update: (change: (workspace: Workspace) => Workspace) => void,
): boolean {
  const { files, pasted } = workspace;
  const [tried, setTried] = useState<Files | null>(null); // the files of the last finished attempt
  useEffect(() => {
    if (pasted === undefined) return;
    let isCurrent = true;
    const finish = (text: string | null): void => {
      if (!isCurrent) return;
      setTried(files);
      if (text === null) return;
      // an edit since the request makes the configuration stale
      update((latest) => (latest.files === files ? withGeneratedConfig(latest, text) : latest));
    };
    engine
      .ask("configure", { model: modelOf(workspace), keepsValid: pasted === "same name" })
      .then(finish, () => finish(null));
    return () => {
      isCurrent = false;
    };
  }, [files, pasted, engine]);
  return pasted !== undefined && tried !== files;
}
