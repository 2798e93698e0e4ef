import { dirname, join } from "node:path";
import type { FileHost } from "../module/loaded.ts";

/** Returns a Quint spec and the files that it imports, directly or not. It only scans their texts, so it also works
 *  where the compiler rejects them; an import in a comment counts too. */
export function importedFiles(spec: string, host: FileHost): readonly string[] {
  const files = new Set([spec]);
  for (const file of files)
    for (const [, path] of (host.read(file) ?? "").matchAll(/\bfrom\s*"([^"\n]+)"/g))
      files.add(join(dirname(file), `${path}.qnt`));
  return [...files];
}
