import { directoryOf, inDirectory, isRelative } from "../../base/path.ts";
import { type Outside, Refusal } from "../../core/outside/outside.ts";
import type { FileHost } from "./loaded.ts";

/**
 * Returns the files and environment that the spec in `rootPath` can access. A relative path is looked up in the working
 * directory, and then next to the spec, where TLC is usually run.
 */
export function outsideOf(rootPath: string, host: FileHost, properties: readonly string[] = []): Outside {
  const directory = directoryOf(rootPath);
  const nextToSpec = (path: string): readonly string[] =>
    directory !== "" && isRelative(path) ? [inDirectory(directory, path)] : [];
  const firstFound = <T>(path: string, lookUp: (path: string) => T | null): T | null =>
    lookUp(path) ?? nextToSpec(path).map(lookUp)[0] ?? null;
  /** Returns why the spec may not read the file, or null if it may. */
  const refusal = (file: string): string | null => host.restriction?.file(file) ?? null;
  return {
    read: (path) => {
      const text = firstFound(path, (file) => (refusal(file) === null ? host.read(file) : null));
      // some operators have a value for a missing file, so a forbidden file must not look missing
      const reason = text === null ? firstFound(path, refusal) : null;
      if (reason !== null) throw new Refusal(reason);
      return text;
    },
    why: (path) => firstFound(path, (file) => host.why?.(file) ?? null),
    environmentRefusal: host.restriction?.environment,
    write: host.write,
    environment: host.environment ?? new Map(),
    properties: new Map(properties.map((text) => [text.split("=")[0], text.split("=").slice(1).join("=")])),
  };
}
