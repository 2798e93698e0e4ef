import { join } from "node:path";
import type { Run } from "../../case.ts";
import type { Pair } from "./suites.ts";
import { quintLine } from "./quint-line.ts";
import { readTable } from "../../read-table.ts";

/** Returns one suite of apalache-lines.tsv: command lines from the scripts, workflows and texts of Apalache's users, without
 *  their output directories. `exit` and `cpu` are Apalache's exit code and processor seconds, or `-`. A line that
 *  begins with `verify` is Quint's. */
export function apalacheLines(suite: string, root: string): readonly Pair[] {
  const rows = readTable(join(root, "bench/performance/speed/apalache-lines.tsv")).filter((row) => row.suite === suite);
  return rows.map(({ repository: source, folder, arguments: line, exit, cpu }, i) => {
    const [repository] = source.split("@");
    const [command, ...rest] = line.split(" ");
    const peerArgs = (out: string): readonly string[] => [command, `--out-dir=${out}`, ...rest];
    const common = {
      name: `${i + 1} ${repository}`,
      folder: join(repository.replace("/", "+"), folder),
      recorded: { exit: exit === "-" ? null : Number(exit), cpuSeconds: cpu === "-" ? null : Number(cpu) },
    };
    if (command === "verify") return { ...common, ...quintLine(rest) };
    return {
      ...common,
      args: (out) => ["apalache", ...peerArgs(out)],
      peerArgs,
      checkArgs: (theirs) => forCheck(rest, theirs),
    };
  });
}

/** Apalache reports a deadlock only if all behaviours end, so `check` looks for one only where Apalache has found it.
 *  `--features` affects nothing but types. */
function forCheck(options: readonly string[], theirs: Run): readonly string[] {
  return [
    ...options.filter((option) => !option.startsWith("--features=")),
    ...(options.some((option) => option.startsWith("--length=")) ? [] : ["--length=10"]),
    ...(isApalacheDeadlock(theirs) ? [] : ["--no-deadlock"]),
  ];
}

export const isApalacheDeadlock = ({ stdout }: Run): boolean => /^The outcome is: Deadlock/m.test(stdout);
