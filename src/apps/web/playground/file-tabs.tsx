import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isGenerated } from "./generated-config.ts";
import { newId } from "./new-id.ts";
import type { Action } from "./state.ts";
import { createFile, deleteFile, modulesIn, nameError, renameFile, type Workspace } from "./workspace.ts";

interface Props {
  readonly workspace: Workspace;
  readonly dispatch: (action: Action) => void;
  readonly onOpen: (files: readonly File[]) => void;
}

/** A tab for each file, under the buttons that open, create, rename, delete and generate files. */
export function FileTabs({ workspace, dispatch, onOpen }: Props) {
  const { files, active, spec, config } = workspace;
  const onChange = (change: (current: Workspace) => Workspace): void => dispatch({ kind: "change", change });
  const [naming, setNaming] = useState<"new" | "rename" | null>(null);
  const picker = useRef<HTMLInputElement>(null);
  const isOnlyModule = active === spec && modulesIn(files).every((file) => file === spec);
  const onName = (name: string | null): void => {
    if (name !== null) onChange((current) => (naming === "new" ? createFile : renameFile)(current, name));
    setNaming(null);
  };
  return (
    <div class="files">
      {naming === null ? (
        <div class="tools">
          <button type="button" onClick={() => picker.current?.click()}>
            Open files…
          </button>
          <button type="button" onClick={() => setNaming("new")}>
            New file
          </button>
          <button type="button" onClick={() => setNaming("rename")}>
            Rename
          </button>
          <button
            type="button"
            disabled={isOnlyModule}
            onClick={() => confirm(`Delete ${active}?`) && onChange(deleteFile)}
          >
            Delete
          </button>
          <button
            type="button"
            title={`Replace ${config} by a configuration that follows the spec`}
            disabled={isGenerated(workspace, config) || !config.endsWith(".cfg")}
            onClick={() => dispatch({ kind: "generate again", id: newId() })}
          >
            Generate config
          </button>
        </div>
      ) : (
        <NameForm key={active} files={files} renamed={naming === "new" ? null : active} onName={onName} />
      )}
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          onOpen([...(currentTarget.files ?? [])]);
          currentTarget.value = ""; // so that the same file can be opened again
        }}
      />
      <div role="tablist">
        {Object.keys(files).map((name) => (
          <button
            type="button"
            role="tab"
            key={name}
            aria-selected={name === active}
            onClick={() => onChange((current) => ({ ...current, active: name }))}
          >
            {name}
          </button>
        ))}
      </div>
    </div>
  );
}

interface NameProps extends Pick<Workspace, "files"> {
  /** The file that is being renamed; null for a new file. */
  readonly renamed: string | null;
  /** Called with a valid name, or with null to cancel. */
  readonly onName: (name: string | null) => void;
}

function NameForm({ files, renamed, onName }: NameProps) {
  const input = useRef<HTMLInputElement>(null);
  const [error, setError] = useState("");
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);
  const submit = (event: Event): void => {
    event.preventDefault();
    const name = input.current?.value.trim() ?? "";
    const message = nameError(files, name, renamed);
    if (message === "") onName(name);
    else setError(message);
  };
  return (
    <form class="tools" onSubmit={submit} onKeyDown={({ key }) => key === "Escape" && onName(null)}>
      <input ref={input} aria-label="File name" placeholder="Name.tla or Name.cfg" defaultValue={renamed ?? ""} />
      <button type="submit">{renamed === null ? "Create" : "Rename"}</button>
      <button type="button" onClick={() => onName(null)}>
        Cancel
      </button>
      <span class="fails" role="alert">
        {error}
      </span>
    </form>
  );
}
