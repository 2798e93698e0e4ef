import { directoryOf, fileName } from "../../base/path.ts";
import type { FileHost } from "../module/loaded.ts";

/**
 * Returns a host that serves in-memory texts by path, such as an editor's unsaved buffers or the files of a web page.
 * Any other file is read from `others`, if given.
 */
export function memoryHost(files: Readonly<Record<string, string>>, others?: FileHost): FileHost {
  const inMemory = new Map(Object.entries(files));
  // `shared` tells another thread how to read the same files; it stays absent if `others` cannot be shared
  const { shared } = others ?? { shared: { texts: new Map<string, string>(), disk: false } };
  return {
    ...others,
    shared: shared && { ...shared, texts: new Map([...shared.texts, ...inMemory]) },
    read: (path) => inMemory.get(path) ?? others?.read(path) ?? null,
    // null makes the caller fall back to `read`
    open: async (path) => (inMemory.has(path) ? null : (others?.open?.(path) ?? null)),
    list: (directory) => {
      const inside = [...inMemory.keys()].filter((path) => directoryOf(path) === directory).map(fileName);
      return [...new Set([...inside, ...(others?.list?.(directory) ?? [])])].sort();
    },
  };
}
