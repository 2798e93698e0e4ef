import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runProcessSync } from "../../run-process.ts";

/** The results of Talus, counted by whether an external tool confirms them. */
export interface Tally {
  confirmed: number;
  open: number;
  /** The files with a result that the tool contradicts. */
  readonly refuted: string[];
  /** The files that it cannot read. Their results count as open. */
  readonly unread: string[];
}

/** Gives cvc5 the scripts that Talus wrote to TALUS_UNSAT_FOLDER. `seconds` limits a query, and 20 times as much a script. */
export function confirmUnsat(folder: string, cvc5: string, seconds: number, only = /./): Tally {
  const tally: Tally = { confirmed: 0, open: 0, refuted: [], unread: [] };
  for (const name of readdirSync(folder).filter((name) => name.endsWith(".smt2") && only.test(name))) {
    const path = join(folder, name);
    const queries = readFileSync(path, "utf8").split("(check-sat)").length - 1;
    const mode = name.startsWith("incremental") ? "--incremental" : "--full-saturate-quant";
    const command = [cvc5, "--quiet", mode, `--tlimit-per=${Math.ceil(seconds * 1000)}`, path];
    const { stdout, exit, error } = runProcessSync(command, { seconds: seconds * Math.min(queries + 1, 20) });
    const answers = stdout.split("\n");
    const confirmed = answers.filter((answer) => answer === "unsat").length;
    tally.confirmed += confirmed;
    tally.open += queries - confirmed - answers.filter((answer) => answer === "sat").length;
    if (answers.includes("sat")) tally.refuted.push(path);
    if (stdout.includes("(error") || (exit === null && error?.message.includes("ENOENT"))) tally.unread.push(path);
  }
  return tally;
}
