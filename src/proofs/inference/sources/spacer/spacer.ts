import type { Expr } from "../../../../core/ir/ir.ts";
import { tuning } from "../../../../runtime/index.ts";
import { quantifiedSolver } from "../../../../solver/index.ts";
import type { Cell } from "./cells.ts";
import { solutionConjuncts } from "./solution-conjuncts.ts";

/** Z3's options. Without inlining and slicing, the solution is a quantifier-free formula over all arguments. Global
 *  guidance (Krishnan et al., CAV'20) keeps Spacer from enumerating the values of a counter. */
const settings = ["xform.inline_linear false", "xform.inline_eager false", "xform.slice false", "spacer.global true"];

/** Solves Horn clauses with Z3's Spacer (Komuravelli, Gurfinkel, Chaki, CAV'14). `cells` are the parts of the state
 *  that the clauses' predicate takes as arguments. Returns the conjuncts of the invariant, which are not validated;
 *  null if there is none, or Spacer finds none. */
export async function spacer(
  clauses: readonly string[],
  cells: readonly Cell[],
  signal: AbortSignal,
): Promise<readonly Expr[] | null> {
  const solver = await quantifiedSolver(signal);
  try {
    const model = await solver.solveHorn(
      [...settings.map((s) => `(set-option :fp.${s})`), ...clauses],
      tuning.integerProofs.spacer,
    );
    return model === null ? null : solutionConjuncts(model, cells);
  } finally {
    solver.dispose();
  }
}
