import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, runProcess } from "../../run-process.ts";

/** Each version has other names and values, so none of them reuses a stored trace. Two in three have the bug. */
const specAt = (save: number): string => `---- MODULE Saves ----
EXTENDS Integers
VARIABLES stock, orders
Init == stock = 3 /\\ orders = {}
Order${save}(n) == stock > 0 /\\ orders' = orders \\union {n} /\\ UNCHANGED stock
Ship(n) == n \\in orders /\\ stock + ${save % 3} > 0 /\\ orders' = orders \\ {n} /\\ stock' = stock - 1
Next == \\E n \\in ${save}..${save + 3} : Order${save}(n) \\/ Ship(n)
Safe == stock >= 0
====
`;

/** Saves a spec after each answer of `check --watch`. Returns the resident megabytes of the watching process at each
 *  answer; the checks run in child processes. */
export async function measureSaves(talus: Command, directory: string, saves: number): Promise<readonly number[]> {
  const spec = join(directory, "Saves.tla");
  const megabytes: number[] = [];
  const save = (): void => {
    writeFileSync(`${spec}.new`, specAt(megabytes.length));
    renameSync(`${spec}.new`, spec);
  };
  mkdirSync(directory, { recursive: true });
  save();
  const { isStopped, stderr } = await runProcess([...talus, "check", spec, "--inv=Safe", "--no-deadlock", "--watch"], {
    isOver: (_, stdout, pid) => {
      const answers = stdout.match(/^ {2}\S Safe\b/gm)?.length ?? 0;
      if (answers === megabytes.length) return false;
      megabytes.push(Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024);
      save();
      return answers > saves;
    },
  });
  if (!isStopped) throw new Error(`check --watch ended early:\n${stderr}`);
  return megabytes;
}
