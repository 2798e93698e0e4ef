import { directoryOf, inDirectory } from "../../base/path.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { isThere } from "../../frontend/module/loaded.ts";
import { UsageError } from "./usage-error.ts";

/** Returns the spec of a configuration that is given in its place: the module of the same name, or else the one that
 *  `talus test` would infer, which it announces through `tell`. Throws `UsageError` if there is none. */
export async function specOfConfig(request: ModelRequest, tell: (text: string) => void): Promise<string> {
  const { spec: config, libraries, pluscal } = request;
  const host = diskHost();
  if (!isThere(config, host)) throw new UsageError(`there is no file '${config}'`);
  const namesake = config.replace(/\.cfg$/, ".tla");
  if (isThere(namesake, host)) return namesake;
  const folder = directoryOf(config);
  const files = (host.list?.(folder) ?? []).map((file) => inDirectory(folder, file));
  const { inferModule } = await import("../../commands/suite/infer-module.ts");
  const inferred = inferModule(config, files, host, { libraries, pluscal });
  const hint = `name the spec too: SPEC.tla ${config}`;
  if (inferred === null) throw new UsageError(`cannot tell which spec '${config}' belongs to`, hint);
  if (inferred.reason !== null)
    throw new UsageError(`'${config}' does not load with '${inferred.spec}': ${inferred.reason}`, hint);
  tell(`Using the spec ${inferred.spec}.\n`);
  return inferred.spec;
}
