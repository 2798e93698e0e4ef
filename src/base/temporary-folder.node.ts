import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Leftover, noteLeftover } from "./leftover.ts";

/** Creates a folder for a `using` declaration. It is also removed if this thread is terminated. Throws on failure. */
export function temporaryFolder(purpose: string): { readonly path: string } & Disposable {
  const { path, remove } = mkdtempDisposableSync(join(tmpdir(), `talus-${purpose}-`));
  const leftover: Leftover = { kind: "directory", path };
  noteLeftover(leftover, true);
  return {
    path,
    [Symbol.dispose]: () => {
      remove();
      noteLeftover(leftover, false);
    },
  };
}
