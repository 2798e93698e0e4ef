import { tuning } from "../../../runtime/tuning.ts";
import { UsageError } from "../../cli/usage-error.ts";
import { parseCount } from "../arguments.ts";

/** The command line of `talus apalache server`. */
export interface ServerSettings {
  /** 0: any free port. */
  readonly port: number;
  /** Null: loopback. */
  readonly host: string | null;
  /** The limit of each call. */
  readonly timeoutSeconds: number;
  /** The limit of each loaded spec. */
  readonly megabytes: number;
  readonly maxSpecs: number;
}

const ownOptions = ["server-type", "port", "host", "timeout", "memory", "max-specs"];

/** Apalache's options for all commands. The server writes no file. */
const ignored = ["out-dir", "run-dir", "debug", "smtprof", "profiling", "write-intermediate", "features"];

/** Throws `UsageError`. */
export function readServerSettings(given: ReadonlyMap<string, string>, env: NodeJS.ProcessEnv): ServerSettings {
  const stranger = [...given.keys()].find((name) => !ownOptions.includes(name) && !ignored.includes(name));
  if (stranger !== undefined)
    throw new UsageError(`server has no option --${stranger}`, "talus apalache help lists the options");
  const type = given.get("server-type") ?? "checker";
  if (type === "checker")
    throw new UsageError(
      "Talus does not serve gRPC",
      "talus quint verify checks a Quint spec without a server, and --server-type=explorer serves JSON-RPC",
    );
  if (type !== "explorer") throw new UsageError(`--server-type takes explorer, not '${type}'`);
  const portName = given.has("port") ? "--port" : "PORT";
  const port = parseCount(portName, given.get("port") ?? (env.PORT || undefined), 0) ?? 8822;
  if (port > 65535) throw new UsageError(`${portName} takes an integer of at most 65535, not '${port}'`);
  const defaults = tuning.supervisor.explorer;
  return {
    port,
    host: given.get("host") ?? null,
    timeoutSeconds: parseCount("--timeout", given.get("timeout"), 1) ?? defaults.timeoutSeconds,
    megabytes: parseCount("--memory", given.get("memory"), 256) ?? defaults.specMegabytes,
    maxSpecs: parseCount("--max-specs", given.get("max-specs"), 1) ?? defaults.maxSpecs,
  };
}
