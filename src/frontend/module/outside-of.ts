import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Outside } from "../../core/outside/outside.ts";
import type { FileHost } from "./loaded.ts";

/** What expressions of the spec in `rootPath` read. A file that a spec names is looked for where the command runs, and
 *  then beside the spec: there TLC is usually run. */
export function outsideOf(rootPath: string, host: FileHost): Outside {
  const directory = directoryOf(rootPath);
  const isRelative = (path: string): boolean => !/^(?:[\\/]|[A-Za-z]:)/.test(path);
  const besides = (path: string): readonly string[] =>
    directory !== "" && isRelative(path) ? [inDirectory(directory, path)] : [];
  const first = <T>(path: string, of: (path: string) => T | null): T | null =>
    of(path) ?? besides(path).map(of)[0] ?? null;
  return {
    read: (path) => first(path, (file) => host.read(file)),
    why: (path) => first(path, (file) => host.why?.(file) ?? null),
    environment: host.environment ?? new Map(),
  };
}
