import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { uncounted } from "../../runtime/index.ts";
import { SmtLibText } from "../smtlib-text.ts";
import type { Solver } from "../solver.ts";
import { FALSE, type Term, type TermTable } from "../term/term-table.ts";

// For developers: with TALUS_UNSAT_FOLDER, each query that Z3 refutes is written there in standard SMT-LIB, so that
// another solver can confirm it. Every check-sat in these files must answer unsat.

const header = "(set-logic ALL)\n";

/** Whether refuted queries are written to a folder. */
export const isRecording = (): boolean => (process.env.TALUS_UNSAT_FOLDER ?? "") !== "";

/** Returns the path of a script; null if nothing is recorded. */
function pathOf(name: () => string): string | null {
  if (!isRecording()) return null;
  const folder = process.env.TALUS_UNSAT_FOLDER ?? "";
  mkdirSync(folder, { recursive: true });
  return join(folder, `${name()}.smt2`);
}

/** Records that these lines are unsatisfiable, omitting Z3's options. Equal queries share a file. */
export function recordRefuted(lines: readonly string[], kind: "quantified" | "ground" = "quantified"): void {
  const text = (): string => `${header}${lines.join("\n").replaceAll(/^\(set-option .*\n/gm, "")}\n(check-sat)\n`;
  const path = pathOf(() => `${kind}-${sha256(text()).slice(0, 24)}`);
  if (path !== null) writeFileSync(path, text());
}

/** Wraps a solver so that its unsat cores are recorded in one incremental script. */
export function recordingUnsat(solver: Solver, table: TermTable): Solver {
  const path = pathOf(() => `incremental-${crypto.randomUUID()}`);
  if (path === null) return solver;
  const text = new SmtLibText(table);
  // the assertions since the last recorded query
  const unwritten: Term[] = [];
  // the number of definition lines that are written; null before the header is
  let writtenLines: number | null = null;
  const record = (core: readonly Term[]): void => {
    const [asserted, assumed] = [unwritten.splice(0), core].map((terms) =>
      terms.map((term) => `(assert ${text.term(term)})\n`).join(""),
    );
    const defined = `${writtenLines === null ? header : ""}${text.lines.slice(writtenLines ?? 0).join("")}`;
    writtenLines = text.lines.length;
    appendFileSync(path, `${defined}${asserted}(push 1)\n${assumed}(check-sat)\n(pop 1)\n`);
  };
  return {
    name: solver.name,
    assert(term) {
      unwritten.push(term);
      solver.assert(term);
    },
    async check(assumptions, limits) {
      const answer = await solver.check(assumptions, limits);
      // a false assumption does not reach Z3
      if (answer.kind === "unsat" && !answer.core.includes(FALSE)) uncounted(() => record(answer.core));
      return answer;
    },
    statistics: () => solver.statistics(),
    dispose: () => solver.dispose(),
  };
}

/** Loads node:crypto on first use: most runs record nothing. */
function sha256(text: string): string {
  return process.getBuiltinModule("node:crypto").createHash("sha256").update(text).digest("hex");
}
