import { useState } from "preact/hooks";
import type { Entry, ProjectStore } from "./project-store.ts";
import type { Action, State } from "./state.ts";

interface Props {
  readonly state: State;
  readonly dispatch: (action: Action) => void;
  readonly store: ProjectStore;
}

const timeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });

/** A button that lists the edited files of all tabs, except those on the screen. */
export function Recent({ state: { project }, dispatch, store }: Props) {
  const [entries, setEntries] = useState<readonly Entry[]>([]);
  const refresh = (): void => setEntries(store.list().filter((entry) => entry.project.id !== project.id));
  const namesOf = (entry: Entry): string => Object.keys(entry.project.workspace.files).join(", ");
  const remove = (entry: Entry): void => {
    if (!confirm(`Remove ${namesOf(entry)} from this browser?`)) return;
    store.remove(entry);
    dispatch({ kind: "stored", failure: store.save(project) }); // there may be room now
    refresh();
  };
  return (
    <>
      <button type="button" popovertarget="recent" onClick={refresh}>
        Recent
      </button>
      <section id="recent" popover="auto" aria-label="Recent files">
        <h2>Your edited files in this browser</h2>
        {entries.length === 0 && <p class="note">There are no others.</p>}
        <ul>
          {entries.map((entry) => (
            <li key={entry.key}>
              <button
                type="button"
                class="place"
                popovertarget="recent"
                onClick={() => dispatch({ kind: "open", project: entry.project })}
              >
                {namesOf(entry)}
              </button>
              <span class="note">{timeFormat.format(entry.time)}</span>
              <button type="button" onClick={() => remove(entry)}>
                Remove
              </button>
            </li>
          ))}
        </ul>
      </section>
    </>
  );
}
