import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** Returns the `.tla` files below a folder, skipping hidden folders. The path of a file is returned as it is. */
export function modulesOf(path: string): readonly string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return entry.name.startsWith(".") ? [] : modulesOf(join(path, entry.name));
    return entry.name.endsWith(".tla") ? [join(path, entry.name)] : [];
  });
}
