import { directoryOf, inDirectory, isRelative } from "../../base/path.ts";
import { type Outside, Refusal } from "../../core/outside/outside.ts";
import type { FileHost } from "./loaded.ts";

/** What expressions of the spec in `rootPath` read. A file that a spec names is looked for where the command runs, and
 *  then beside the spec: there TLC is usually run. */
export function outsideOf(rootPath: string, host: FileHost): Outside {
  const directory = directoryOf(rootPath);
  const besides = (path: string): readonly string[] =>
    directory !== "" && isRelative(path) ? [inDirectory(directory, path)] : [];
  const first = <T>(path: string, of: (path: string) => T | null): T | null =>
    of(path) ?? besides(path).map(of)[0] ?? null;
  const refusal = (file: string): string | null => host.restriction?.file(file) ?? null;
  return {
    read: (path) => {
      const text = first(path, (file) => (refusal(file) === null ? host.read(file) : null));
      // some operators have a value for a missing file, so a refused one must not pass for missing
      const reason = text === null ? first(path, refusal) : null;
      if (reason !== null) throw new Refusal(reason);
      return text;
    },
    why: (path) => first(path, (file) => host.why?.(file) ?? null),
    environmentRefusal: host.restriction?.environment,
    write: host.write,
    environment: host.environment ?? new Map(),
  };
}
