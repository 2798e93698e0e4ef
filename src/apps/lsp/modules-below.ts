import { entriesOf, isToolFolder } from "../../api/suite/find-files.ts";

/** The maximum number of folders to scan, since an editor may be opened at the root of a disk. */
const most = 1_000;

/** Returns the paths of the `.tla` files in these folders and their subfolders, in breadth-first order. */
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
