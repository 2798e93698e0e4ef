import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { temporaryFolder } from "../../base/temporary-folder.node.ts";
import { writeFailure } from "../../base/write-file.node.ts";
import { stopwatch } from "../../runtime/index.ts";
import { Evaluator } from "../term/evaluate.ts";
import { FALSE, TRUE, type Term, type TermTable } from "../term/term-table.ts";
import { CnfWriter } from "../cnf.ts";
import { type CommandResult, requireCommand, runCommand } from "./run-command.ts";
import type { Answer, CheckLimits, Solver } from "../solver.ts";

export type DimacsCommand = "cadical" | "kissat" | "minisat";

/** MiniSat writes its model only to a named file. The output is that file, or else what MiniSat printed. */
async function runMinisat(input: readonly string[], limits: CheckLimits): Promise<CommandResult> {
  try {
    using folder = temporaryFolder("minisat");
    const [formula, model] = [join(folder.path, "formula.cnf"), join(folder.path, "model.txt")];
    writeFileSync(formula, input.join(""));
    const result = await runCommand("minisat", ["-verb=0", formula, model], [], limits);
    return result.kind === "done" && existsSync(model) ? { ...result, output: readFileSync(model, "utf8") } : result;
  } catch (error) {
    if (!(error instanceof Error && "syscall" in error)) throw error;
    return { kind: "failed", detail: `cannot use MiniSat's files in ${tmpdir()}: ${writeFailure(error)}` };
  }
}

/** A SAT solver on PATH, started anew for each check, with assumptions as unit clauses. Its core is all assumptions.
 *  Throws `SolverUnavailable`. */
export function dimacsSolver(command: DimacsCommand, table: TermTable): Solver {
  requireCommand(command);
  return new DimacsSolver(command, table);
}

class DimacsSolver implements Solver {
  readonly name: DimacsCommand;
  readonly #table: TermTable;
  readonly #cnf: CnfWriter;
  readonly #chunks: string[] = [];
  #variables = 0;
  #clauses = 0;
  #seconds = 0;
  #checks = 0;

  constructor(command: DimacsCommand, table: TermTable) {
    this.name = command;
    this.#table = table;
    this.#cnf = new CnfWriter(table, {
      newVariable: () => ++this.#variables,
      addClause: (literals) => {
        this.#clauses++;
        this.#chunks.push(literals.length === 0 ? "0\n" : `${literals.join(" ")} 0\n`);
      },
    });
  }

  assert(t: Term): void {
    this.#cnf.assert(t);
  }

  async check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    const elapsed = stopwatch();
    const units = assumptions.filter((t) => t !== TRUE).map((t) => `${this.#cnf.assumption(t)} 0\n`);
    const header = `p cnf ${this.#variables} ${this.#clauses + units.length}\n`;
    const input = [header, ...this.#chunks, ...units];
    const result = await (this.name === "minisat"
      ? runMinisat(input, limits)
      : runCommand(this.name, ["-q"], input, limits));
    this.#checks++;
    this.#seconds += elapsed();
    if (result.kind === "failed") return { kind: "unknown", reason: "incomplete", detail: result.detail };
    if (result.kind !== "done") return { kind: "unknown", reason: result.kind };
    if (/^(s )?UNSAT/m.test(result.output)) return { kind: "unsat", core: assumptions };
    if (/^(s )?SAT/m.test(result.output)) return { kind: "sat", model: this.#model(result.output) };
    return { kind: "unknown", reason: "incomplete", detail: `${this.name} printed no answer` };
  }

  /** Reads `v 1 -2 0` lines, or MiniSat's single line `1 -2 0`. */
  #model(output: string): Evaluator {
    const values = new Uint8Array(this.#variables + 1);
    for (const line of output.split("\n")) {
      const numbers = /^(?:v )?(-?\d[-\d\s]*)$/.exec(line)?.[1];
      for (const text of numbers?.trim().split(/\s+/) ?? []) if (!text.startsWith("-")) values[Number(text)] = 1;
    }
    return new Evaluator(this.#table, {
      boolean: (node) => values[this.#cnf.variableOf(node)] === 1 && this.#cnf.variableOf(node) !== 0,
      integer: () => 0n,
    });
  }

  statistics(): Readonly<Record<string, number>> {
    return { variables: this.#variables, clauses: this.#clauses, seconds: this.#seconds, checks: this.#checks };
  }

  dispose(): void {}
}
