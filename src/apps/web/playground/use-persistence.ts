import { useLayoutEffect } from "preact/hooks";
import { fromLink } from "./link.ts";
import { newId } from "./new-id.ts";
import type { ProjectStore } from "./project-store.ts";
import type { Action, State } from "./state.ts";

/** Keeps the storage and the browser's history in step with the state. The address has a link only while that stands
 *  for the files, so that a reload cannot bring back older ones. */
export function usePersistence(state: State, dispatch: (action: Action) => void, store: ProjectStore): void {
  const { project, linked, storageFailure } = state;
  useLayoutEffect(() => {
    const save = (): void => dispatch({ kind: "stored", failure: store.save(project) });
    save();
    addEventListener("storage", save); // another tab may have replaced or removed an entry, or have made room
    return () => removeEventListener("storage", save);
  }, [project, store]);

  useLayoutEffect(() => {
    if (storageFailure === null) return;
    const warn = (event: Event): void => {
      if (store.hasEdits) event.preventDefault();
    };
    addEventListener("beforeunload", warn);
    return () => removeEventListener("beforeunload", warn);
  }, [storageFailure, store]);

  // each entry of the history names its project
  useLayoutEffect(() => {
    const address = linked === null ? location.href.split("#")[0] : location.href;
    if (history.state !== project.id || address !== location.href) history.replaceState(project.id, "", address);
  }, [project, linked]);

  useLayoutEffect(() => {
    const navigate = async (): Promise<void> => {
      const known = store.find(history.state);
      if (known !== undefined && known.id !== project.id) dispatch({ kind: "open", project: known });
      if (location.hash !== "" && known === undefined)
        dispatch({ kind: "open link", draft: await fromLink(location.hash.slice(1)), id: newId() });
    };
    addEventListener("popstate", navigate);
    return () => removeEventListener("popstate", navigate);
  }, [project.id, store]);
}
