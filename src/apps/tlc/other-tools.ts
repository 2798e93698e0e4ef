import { javaArguments } from "../cli/java-arguments.ts";
import { UsageError } from "../cli/usage-error.ts";

/** A tool of tla2tools.jar other than TLC. */
interface Tool {
  /** The Talus command that replaces it. */
  readonly command: string;
  /** Flags that change neither the verdict nor the meaning of the output. */
  readonly ignored: readonly string[];
  /** Shown when any other flag is rejected. */
  readonly hint: string | null;
}

const tools: Readonly<Record<string, Tool>> = {
  "tla2sany.SANY": { command: "parse", ignored: ["-error-codes"], hint: null },
  "pcal.trans": {
    command: "translate",
    ignored: ["-nocfg", "-unixEOL"],
    hint: "write translator options into the module: (* PlusCal options (-wf) *)",
  },
};

/** The Talus commands that replace a command line of SANY or the PlusCal translator. */
export interface Replacement {
  /** One for each file. */
  readonly commands: readonly (readonly string[])[];
  /** The module search path, which the commands have as options. */
  readonly libraries: readonly string[];
  /** Names requested output that is not produced. */
  readonly note: string | null;
}

/** Translates a Java command line of SANY or the PlusCal translator; returns null for any other. Throws `UsageError`
 *  for an unsupported flag. */
export function replaceTool(args: readonly string[], environment: NodeJS.ProcessEnv): Replacement | null {
  const mainClass = args.find((word) => Object.hasOwn(tools, word));
  if (mainClass === undefined || args.includes("tlc2.TLC")) return null;
  const { command, ignored, hint } = tools[mainClass];
  const { rest, libraries } = javaArguments(args, mainClass, environment);
  const files = rest.filter((word) => !ignored.includes(word));
  const flag = files.find((word) => word.startsWith("-"));
  if (flag !== undefined) throw new UsageError(`${mainClass} ${flag} is not supported`, hint);
  if (files.length === 0) throw new UsageError("Missing input TLA+ module");
  // pcal.trans always replaces the translation, and keeps the old file
  const force = command === "translate" ? ["--force"] : [];
  const options = [...force, ...libraries.flatMap((folder) => ["--library", folder])];
  const skipsConfig = command === "translate" && !rest.includes("-nocfg");
  return {
    commands: files.map((file) => [command, file.endsWith(".tla") ? file : `${file}.tla`, ...options]),
    libraries,
    note: skipsConfig ? "pcal.trans: no configuration is written; talus init writes one." : null,
  };
}
