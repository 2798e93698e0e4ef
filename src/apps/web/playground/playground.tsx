import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { Pane, Splitter } from "../pane.tsx";
import type { Engine } from "../start-engine.ts";
import { Editor } from "./editor.tsx";
import { FileTabs } from "./file-tabs.tsx";
import { useGeneratedConfig } from "./generated-config.ts";
import { toLink } from "./link.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { readFiles } from "./read-files.ts";
import { modelOf, Result, useRuns } from "./result.tsx";
import { RunControls } from "./run-controls.tsx";
import { addFiles, type Draft, editOrPaste, modulesIn, type Workspace } from "./workspace.ts";

export interface Example {
  readonly title: string;
  /** A one-line description of the example. */
  readonly description: string;
  readonly draft: Draft;
}

interface Props {
  readonly first: Draft;
  /** Shown at the start; "" for no notice. */
  readonly firstNotice: string;
  readonly examples: readonly Example[];
  /** `typing` answers queries while the user types. `running` executes commands, which can be stopped. */
  readonly typing: Engine<PlaygroundQueries>;
  readonly running: Engine<PlaygroundQueries>;
}

/** The delay between the last key press and the analysis of the text, in milliseconds. */
const debounceMilliseconds = 150;

/** The playground page, where the user edits, checks and steps through a spec. */
export function Playground({ first, firstNotice, examples, typing, running }: Props) {
  const [workspace, setWorkspace] = useState<Workspace>({ ...first, active: first.spec });
  const [notice, setNotice] = useState(firstNotice);
  const runs = useRuns(workspace, running);
  const isWaiting = useGeneratedConfig(workspace, typing, setWorkspace);
  // every edit replaces the object `files`, so its identity tells an unedited example
  const isExample = ({ files }: Draft): boolean => examples.some(({ draft }) => draft.files === files);
  const openExample = ({ draft, title }: Example): void => {
    if (!isExample(workspace) && !confirm(`Replace your files with the example ${title}?`)) return;
    setWorkspace({ ...draft, active: draft.spec });
    setNotice("");
  };
  const openFiles = async (chosen: readonly File[]): Promise<void> => {
    const { files, notices } = await readFiles(chosen);
    setNotice(notices.join(" "));
    if (Object.keys(files).length === 0) return;
    // a spec replaces an unedited example, but joins the user's own files
    setWorkspace((current) =>
      addFiles(isExample(current) && modulesIn(files).length > 0 ? { ...current, files: {} } : current, files),
    );
  };
  const isDragging = useFileDrop(openFiles);
  return (
    <div class={`playground ${isDragging ? "dragging" : ""}`}>
      <header>
        <h1>Talus</h1>
        <Examples examples={examples} onOpen={openExample} />
        <RunControls workspace={workspace} runs={runs} isWaiting={isWaiting} onChange={setWorkspace} />
        <button type="button" onClick={() => void share(workspace).then(setNotice)}>
          Copy link
        </button>
      </header>
      <About workspace={workspace} examples={examples} onChange={setWorkspace} />
      {notice !== "" && (
        <p class="notice" role="status">
          {notice}
          <button type="button" class="place" onClick={() => setNotice("")}>
            Dismiss
          </button>
        </p>
      )}
      <div class="split-row">
        <Pane title="Editor" class="editor-pane">
          <FileTabs workspace={workspace} onChange={setWorkspace} onOpen={openFiles} />
          <ActiveFile {...{ workspace, examples, typing, isWaiting }} onUpdate={setWorkspace} />
        </Pane>
        <Splitter label="Resize the editor" dimension="width" resizes="previous" />
        <div class="split-column">
          {runs.isStale && <p class="notice stale">The model has changed since this run.</p>}
          <Result found={runs.found} engine={running} />
        </div>
      </div>
    </div>
  );
}

function Examples({ examples, onOpen }: Pick<Props, "examples"> & { readonly onOpen: (example: Example) => void }) {
  return (
    <select
      aria-label="Example"
      onChange={({ currentTarget }) => {
        if (currentTarget.selectedIndex > 0) onOpen(examples[currentTarget.selectedIndex - 1]);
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

interface AboutProps extends Pick<Props, "examples"> {
  readonly workspace: Workspace;
  readonly onChange: (workspace: Workspace) => void;
}

/** Says what the example shows, or that the configuration is generated. */
function About({ workspace, examples, onChange }: AboutProps) {
  const { files, spec, config, generated, pasted } = workspace;
  if (generated !== undefined && files[config] === generated && pasted === undefined)
    return (
      <p class="about">
        {config} was generated from the spec.{" "}
        <button type="button" class="place" onClick={() => onChange({ ...workspace, active: config })}>
          Review its constants and checks
        </button>
      </p>
    );
  const example = examples.find(
    ({ draft }) => draft.spec === spec && draft.config === config && draft.files[config] === files[config],
  );
  return example === undefined ? null : <p class="about">{example.description}</p>;
}

interface ActiveFileProps extends Pick<Props, "typing" | "examples"> {
  /** True while the configuration is being generated. The files are not analysed meanwhile. */
  readonly isWaiting: boolean;
  readonly workspace: Workspace;
  readonly onUpdate: (update: (workspace: Workspace) => Workspace) => void;
}

/** The editor, above the errors of all files. */
function ActiveFile({ workspace, examples, typing, isWaiting, onUpdate }: ActiveFileProps) {
  const { files, spec, config, active } = workspace;
  const [findings, setFindings] = useState<readonly JsonDiagnostic[]>([]);
  const [revealed, setRevealed] = useState<JsonDiagnostic | null>(null);
  useEffect(() => {
    if (isWaiting) return;
    const parse = (): void => void typing.ask("findings", modelOf(workspace)).then(setFindings, () => {});
    const timer = setTimeout(parse, debounceMilliseconds);
    return () => clearTimeout(timer);
  }, [files, spec, config, typing, isWaiting]);
  const isSupplied = (text: string): boolean => examples.some(({ draft }) => draft.files[draft.config] === text);
  const reveal = (error: JsonDiagnostic): void => {
    if (!Object.hasOwn(files, error.file)) return;
    onUpdate((current) => ({ ...current, active: error.file }));
    setRevealed({ ...error }); // a copy, so that a second click on the same error moves the cursor again
  };
  return (
    <>
      <Editor
        file={active}
        text={files[active]}
        findings={findings}
        revealed={revealed}
        onChange={(text) => onUpdate((current) => editOrPaste(current, text, isSupplied))}
      />
      <ul class="errors" aria-label="Errors">
        {findings
          .filter(({ severity }) => severity === "error")
          .map((error, i) => (
            <li key={i}>
              <button type="button" onClick={() => reveal(error)}>
                <span class="fails">{error.file ? `${error.file}:${error.line}` : "error"}</span> {error.message}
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

/** Puts a link to the draft into the address bar and on the clipboard. Returns a notice. */
async function share(draft: Draft): Promise<string> {
  history.replaceState(null, "", `#${await toLink(draft)}`);
  try {
    await navigator.clipboard.writeText(location.href);
    return "Link copied.";
  } catch {
    return "Copy the link from the address bar.";
  }
}
