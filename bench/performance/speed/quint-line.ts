import { join } from "node:path";
import type { Pair } from "./suites.ts";

const compileAndCheck = 'file=$1; flags=$2; shift 2; quint compile $flags > "$file" && exec "$@" "$file"';

/** Returns the commands for the arguments of `quint verify`. Apalache gets the output of `quint compile`, whose time
 *  counts. It is not run for TLC's backend, or for an induction, which is several queries. */
export function quintLine(words: readonly string[]): Omit<Pair, "name" | "folder"> {
  const valueOf = (flag: string): string | undefined =>
    words.find((word) => word.startsWith(`--${flag}=`))?.split("=")[1];
  const flags = words
    .filter((word) => !/^--(max-steps|verbosity)=/.test(word))
    .join(" ")
    .replace(/--invariants (.*)/, (_, names: string) => `--invariant=${names.replaceAll(" ", ",")}`);
  const entries = ["--init=q::init", "--next=q::step", "--inv=q::inv", `--length=${valueOf("max-steps") ?? 10}`];
  return {
    args: () => ["quint", "verify", ...words],
    peerPrefix: (out) => ["sh", "-c", compileAndCheck, "sh", join(out, "spec.qnt.json"), flags],
    peerArgs: (out) => ["check", `--out-dir=${join(out, "runs")}`, ...entries],
    lacksPeer: valueOf("backend") === "tlc" || valueOf("inductive-invariant") !== undefined,
    exitOf: ({ exit, stdout }) => (exit === 1 && stdout.includes("[violation]") ? 12 : exit),
  };
}
