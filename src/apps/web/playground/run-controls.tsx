import { useRef } from "preact/hooks";
import { commands } from "./queries.ts";
import type { Runs } from "./result.tsx";
import { configsIn, modulesIn, selectSpec, type Workspace } from "./workspace.ts";

interface Props {
  readonly workspace: Workspace;
  readonly runs: Runs;
  /** The configuration is being generated, so no run can start. */
  readonly isWaiting: boolean;
  readonly onChange: (workspace: Workspace) => void;
}

/** Selects the root module, the configuration and the bound, and starts a command. */
export function RunControls({ workspace, runs, isWaiting, onChange }: Props) {
  const { files, spec, config, length } = workspace;
  const lengthInput = useRef<HTMLInputElement>(null);
  const isRunning = runs.found === "running";
  const option = (file: string) => (
    <option key={file} value={file}>
      {file}
    </option>
  );
  return (
    <>
      <label>
        Spec{" "}
        <select name="spec" value={spec} onChange={(e) => onChange(selectSpec(workspace, e.currentTarget.value))}>
          {modulesIn(files).map(option)}
        </select>
      </label>
      <label>
        Config{" "}
        <select
          name="config"
          value={config}
          onChange={(e) => onChange({ ...workspace, config: e.currentTarget.value, pasted: undefined })}
        >
          <option value="">(default)</option>
          {configsIn(files).map(option)}
        </select>
      </label>
      <label title="The maximum number of steps for check and explain, as with --length">
        Length{" "}
        <input
          ref={lengthInput}
          type="number"
          min={0}
          placeholder="auto"
          value={length ?? ""}
          onInput={({ currentTarget: { value } }) =>
            onChange({ ...workspace, length: value === "" ? undefined : Number(value) })
          }
        />
      </label>
      <span class="commands">
        {commands.map((command) => (
          <button
            type="button"
            class="run"
            key={command}
            disabled={isRunning || isWaiting}
            onClick={() => lengthInput.current?.reportValidity() && runs.run(command)}
          >
            {command}
          </button>
        ))}
        <button type="button" disabled={isWaiting && !isRunning} onClick={isRunning ? runs.stop : runs.begin}>
          {isRunning ? "Stop" : "Step through"}
        </button>
      </span>
    </>
  );
}
