import { directoryOf, inDirectory } from "../../base/path.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { moduleOf } from "../../api/suite/find-cases.ts";

/** The path of the module that a configuration is named after, see `moduleOf`; null where there is none beside it. */
export function specOf(config: string, host: FileHost): string | null {
  const directory = directoryOf(config);
  return moduleOf(config, new Set((host.list?.(directory) ?? []).map((name) => inDirectory(directory, name))));
}
