// Drop-in replacements: `talus tlc`, `talus apalache` and `talus quint` imitate the command lines of those tools.
import type { Supervisor } from "../../runtime/serve-supervisor.node.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";

/** Runs another tool's command line and returns that tool's exit code. It may call `talus` to delegate to an ordinary
 *  Talus command. */
export type DropInMain = (
  args: readonly string[],
  terminal: Terminal,
  signals: Signals,
  talus: (args: readonly string[]) => Promise<number>,
) => Promise<number>;

/** The link from a drop-in's child process to its supervisor, which prints each emitted string. */
export type Session = Supervisor<string>;

interface DropIn {
  readonly name: string;
  readonly summary: string;
  readonly load: () => Promise<{ readonly main: DropInMain }>;
}

/** The commands that take another tool's arguments in place of our options. */
export const dropIns: readonly DropIn[] = [
  {
    name: "tlc",
    summary: "run a TLC command line, with its output and exit codes",
    load: () => import("../tlc/main.ts"),
  },
  {
    name: "apalache",
    summary: "run an Apalache command line, with its output and exit codes",
    load: () => import("../apalache/main.ts"),
  },
  {
    name: "quint",
    summary: "run a Quint command line, with its output and exit codes",
    load: () => import("../quint/main.ts"),
  },
];
