import type { Budget } from "../runtime/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import { isUnsupported } from "../../encodings/tla/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { SolverUnavailable } from "../solver/index.ts";
import { InvariantSearch } from "./inference/houdini/invariant-search.ts";
import { proofModule } from "./inference/proof-module.ts";

/**
 * Returns Horn clauses in SMT-LIB that are satisfiable exactly if the problem has no error. Their relation has one
 * argument for each cell, which is an integer or Boolean part of the state. If the clauses would not be exact, it
 * returns a string with the reason instead.
 */
export async function exportIntegers(
  model: Model,
  problem: Problem,
  budget: Budget,
): Promise<{ readonly text: string; readonly cells: number } | string> {
  const module = proofModule(model, problem);
  const search = new InvariantSearch(module, budget);
  try {
    const found = await search.houdini("types");
    if (found === null) return "no inductive type invariant was found";
    if (found.queries.typed.system.omitsDeadlock)
      return "deadlock depends on a choice from an infinite or very large set; export with --no-deadlock";
    const { cells, omitted, clauses } = search.hornClauses(found);
    if (omitted.length > 0)
      return `${module.textOf(omitted[0])} may have too many elements for a fixed number of cells`;
    const legend = cells.map(({ expr }, i) => `; argument ${i}: ${module.textOf(expr)}`);
    return { text: [...legend, ...clauses, "(check-sat)", ""].join("\n"), cells: cells.length };
  } catch (error) {
    if (isUnsupported(error) || error instanceof SolverUnavailable) return error.message;
    throw error;
  } finally {
    search.dispose();
  }
}
