import { useRef } from "preact/hooks";
import { searches } from "./queries.ts";
import { type Action, isRunning, type State } from "./state.ts";
import { configsIn, modulesIn, selectSpec, type Workspace } from "./workspace.ts";

interface Props {
  readonly state: State;
  readonly dispatch: (action: Action) => void;
}

/** Selects the root module, the configuration and the bound, and starts or stops a command. */
export function RunControls({ state, dispatch }: Props) {
  const { workspace } = state.project;
  const { files, spec, config, length } = workspace;
  const lengthInput = useRef<HTMLInputElement>(null);
  const onChange = (next: Workspace): void => dispatch({ kind: "change", change: () => next });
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
          onChange={(e) => onChange({ ...workspace, config: e.currentTarget.value })}
        >
          {configsIn(files).map(option)}
        </select>
      </label>
      <label title="The maximum number of steps for check and explain">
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
        {searches.map((command) => (
          <button
            type="button"
            class="run"
            key={command}
            disabled={isRunning(state)}
            onClick={() => lengthInput.current?.reportValidity() && dispatch({ kind: "start", command })}
          >
            {command}
          </button>
        ))}
        <button type="button" disabled={isRunning(state)} onClick={() => dispatch({ kind: "start", command: "step" })}>
          Step through
        </button>
        <button type="button" disabled={state.run?.phase !== "running"} onClick={() => dispatch({ kind: "stop" })}>
          Stop
        </button>
      </span>
    </>
  );
}
