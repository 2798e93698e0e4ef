import { useLayoutEffect, useReducer, useState } from "preact/hooks";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { Pane, Splitter } from "../pane.tsx";
import type { Engine, LocateScript } from "../start-engine.ts";
import { Editor } from "./editor.tsx";
import { FileTabs } from "./file-tabs.tsx";
import { isGenerated } from "./generated-config.ts";
import { toLink } from "./link.ts";
import { newId } from "./new-id.ts";
import type { ProjectStore } from "./project-store.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { readFiles } from "./read-files.ts";
import { Recent } from "./recent.tsx";
import { Result } from "./result.tsx";
import { RunControls } from "./run-controls.tsx";
import { type Action, exampleOf, isStale, overwrittenBy, projectOf, reduce, type State } from "./state.ts";
import { useAnalysis } from "./use-analysis.ts";
import { usePersistence } from "./use-persistence.ts";
import { type Runner, useRun } from "./use-run.ts";
import type { Draft } from "./workspace.ts";

interface Props {
  readonly first: State;
  readonly store: ProjectStore;
  readonly locateScript: LocateScript;
  /** `typing` answers queries while the user types, and `runner` executes commands. */
  readonly typing: Engine<PlaygroundQueries>;
  readonly runner: Runner;
}

interface ViewProps {
  readonly state: State;
  readonly dispatch: (action: Action) => void;
}

/** The playground page, where the user edits, checks and steps through a spec. */
export function Playground({ first, store, locateScript, typing, runner }: Props) {
  const [state, dispatch] = useReducer(reduce, first);
  const { workspace } = state.project;
  const view = { state, dispatch };
  usePersistence(state, dispatch, store);
  useAnalysis(workspace, dispatch, typing);
  useRun(state.run, dispatch, runner);
  const openFiles = async (chosen: readonly File[]): Promise<void> => {
    const { files, notices } = await readFiles(chosen);
    const overwritten = overwrittenBy(state, files);
    if (overwritten.length === 0 || confirm(`Replace your ${overwritten.join(", ")} with the opened text?`))
      dispatch({ kind: "open files", files, notices });
  };
  const isDragging = useFileDrop(openFiles);
  return (
    <div class={`playground ${isDragging ? "dragging" : ""}`}>
      <header>
        <h1>Talus</h1>
        <Examples {...view} />
        <Recent {...view} store={store} />
        <button type="button" onClick={() => void share(workspace, dispatch)}>
          Copy link
        </button>
        <RunControls {...view} />
      </header>
      <About {...view} />
      <Notices {...view} store={store} />
      <div class="split-row">
        <Pane title="Editor" class="editor-pane">
          <FileTabs workspace={workspace} dispatch={dispatch} onOpen={openFiles} />
          <ActiveFile key={state.openCount} {...view} />
        </Pane>
        <Splitter label="Resize the editor" dimension="width" resizes="previous" />
        <div class="split-column">
          <Result run={state.run} isStale={isStale(state)} locateScript={locateScript} />
        </div>
      </div>
    </div>
  );
}

function Examples({ state: { examples }, dispatch }: ViewProps) {
  return (
    <select
      aria-label="Example"
      onChange={({ currentTarget }) => {
        const example = examples[currentTarget.selectedIndex - 1];
        if (example !== undefined) dispatch({ kind: "open", project: projectOf(example.draft, newId()) });
        currentTarget.selectedIndex = 0; // the list acts as a menu, and returns to its title
      }}
    >
      <option>Examples</option>
      {examples.map(({ title, description }) => (
        <option key={title} title={description}>
          {title}
        </option>
      ))}
    </select>
  );
}

/** Says what an unedited example shows, or whether the configuration follows the spec. */
function About({ state, dispatch }: ViewProps) {
  const { workspace } = state.project;
  const { config } = workspace;
  const example = exampleOf(state);
  if (example !== undefined) return <p class="about">{example.description}</p>;
  return (
    <p class="about">
      {isGenerated(workspace, config)
        ? `${config} is generated, and follows the spec until you edit it.`
        : `A run checks only what ${config} lists.`}{" "}
      <button
        type="button"
        class="place"
        onClick={() => dispatch({ kind: "change", change: (current) => ({ ...current, active: config }) })}
      >
        Review its constants and checks
      </button>
    </p>
  );
}

function Notices({ state: { notice, findings, storageFailure }, dispatch, store }: ViewProps & Pick<Props, "store">) {
  const back = notice?.back;
  return (
    <>
      {storageFailure !== null && (
        <p class="notice failure" role="alert">
          {storageFailure}, so your edits are lost when you leave this page. Copy link keeps them.
        </p>
      )}
      {typeof findings === "string" && (
        <p class="notice failure" role="alert">
          {findings} Trying again…
        </p>
      )}
      {notice !== null && (
        <p class="notice" role="status">
          {notice.text}
          {back !== undefined && (
            <button
              type="button"
              class="place"
              onClick={() => dispatch({ kind: "open", project: store.find(back.id) ?? back })}
            >
              Back to your files
            </button>
          )}
          <button type="button" class="place" onClick={() => dispatch({ kind: "notice", text: null })}>
            Dismiss
          </button>
        </p>
      )}
    </>
  );
}

const noFindings: readonly JsonDiagnostic[] = [];

/** The editor, above the errors of all files. */
function ActiveFile({ state, dispatch }: ViewProps) {
  const { workspace } = state.project;
  const { files, active } = workspace;
  const findings = typeof state.findings === "string" ? noFindings : state.findings;
  const [revealed, setRevealed] = useState<JsonDiagnostic | null>(null);
  const reveal = (error: JsonDiagnostic): void => {
    if (!Object.hasOwn(files, error.file)) return;
    dispatch({ kind: "change", change: (current) => ({ ...current, active: error.file }) });
    setRevealed({ ...error }); // a copy, so that a second click on the same error moves the cursor again
  };
  return (
    <>
      <Editor
        files={files}
        file={active}
        isGenerated={isGenerated(workspace, active)}
        findings={findings}
        revealed={revealed}
        onChange={(text) => dispatch({ kind: "edit", text })}
      />
      <ul class="errors" aria-label="Errors">
        {findings
          .filter(({ severity }) => severity === "error")
          .map((error, i) => (
            <li key={i}>
              <button type="button" onClick={() => reveal(error)}>
                <span class="fails">{error.file ? `${error.file}:${error.line}` : "error"}</span> {error.message}
                {error.hint !== null && <span class="note">; {error.hint}</span>}
              </button>
            </li>
          ))}
      </ul>
    </>
  );
}

/** Accepts files that are dropped anywhere in the window. Returns whether files are being dragged over it. */
function useFileDrop(onDrop: (files: readonly File[]) => void): boolean {
  const [isDragging, setDragging] = useState(false);
  useLayoutEffect(() => {
    const listener = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      event.stopPropagation(); // the editor would insert their text
      setDragging(event.type === "dragover");
      if (event.type === "drop") onDrop([...event.dataTransfer.files]);
    };
    const listening = new AbortController();
    for (const type of ["dragover", "dragleave", "drop"] as const)
      addEventListener(type, listener, { capture: true, signal: listening.signal });
    return () => listening.abort();
  });
  return isDragging;
}

/** Puts a link to the draft into the address bar and on the clipboard. */
async function share(draft: Draft, dispatch: ViewProps["dispatch"]): Promise<void> {
  history.replaceState(history.state, "", `#${await toLink(draft)}`);
  const link = location.href;
  dispatch({ kind: "share", draft });
  try {
    await navigator.clipboard.writeText(link);
    dispatch({ kind: "notice", text: "Link copied." });
  } catch {
    dispatch({ kind: "notice", text: "Copy the link from the address bar." });
  }
}
