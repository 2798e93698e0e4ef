import { entriesOf, isToolFolder } from "../../api/suite/find-files.ts";

/** Folders that are looked at; an editor may have been opened in one with a whole disk below it. */
const most = 1_000;

/** The paths of the `.tla` files in these folders and below them, those further up first. */
export function modulesBelow(folders: readonly string[]): readonly string[] {
  const waiting = [...folders];
  const found: string[] = [];
  for (let i = 0; i < Math.min(waiting.length, most); i++) {
    for (const entry of entriesOf(waiting[i])) {
      const path = `${waiting[i]}/${entry.name}`;
      if (entry.isDirectory() && !isToolFolder(entry.name)) waiting.push(path);
      else if (entry.name.endsWith(".tla")) found.push(path);
    }
  }
  return found;
}
