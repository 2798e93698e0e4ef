import { Worker, type WorkerOptions } from "node:worker_threads";
import type { TermTable } from "../term/term-table.ts";
import { heapForHelper } from "../runtime/memory.node.ts";
import type { SatOptions } from "./sat-solver.ts";
import type { Solver } from "./solver.ts";
import type { SatStart, Z3Start } from "./thread-protocol.ts";
import { type SolverThread, ThreadSolver } from "./thread-solver.ts";
import { workerFile } from "../runtime/worker-file.ts";
import { z3Module } from "./z3-module.ts";

export interface Z3Options {
  /** Limit of Z3's memory; default 1800. */
  readonly megabytes?: number;
  /** The program of the thread, where another than ours is wanted. */
  readonly worker?: URL;
}

/** Beyond this size a WebAssembly memory of 2 GiB is about to end. */
export const defaultMegabytes = 1800;

/** Z3 compiled to WebAssembly, in a thread of its own. */
export async function z3Solver(table: TermTable, options: Z3Options = {}): Promise<Solver> {
  const start: Z3Start = { module: await z3Module(), megabytes: options.megabytes ?? defaultMegabytes };
  return new ThreadSolver("z3-wasm", table, () => startThread(options.worker ?? workerFile("z3-worker"), start));
}

/** Our own propositional core, in a thread of its own. */
export function satThread(table: TermTable, { lemmas, isProving = false }: SatOptions = {}): Solver {
  const resourceLimits = { maxOldGenerationSizeMb: heapForHelper() };
  return new ThreadSolver(
    "talus-sat",
    table,
    () => startThread(workerFile("sat-worker"), { isProving }, { resourceLimits }),
    lemmas,
  );
}

function startThread(
  file: URL,
  workerData: Z3Start | SatStart,
  limits: Pick<WorkerOptions, "resourceLimits"> = {},
): SolverThread {
  return new Worker(file, { ...limits, workerData, stdout: true, stderr: true, execArgv: [] });
}
